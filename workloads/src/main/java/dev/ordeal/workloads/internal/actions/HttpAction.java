package dev.ordeal.workloads.internal.actions;

import dev.ordeal.checkers.actions.internal.ResponseShape;
import dev.ordeal.harness.RunConnector;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.client.http.HttpAnswer;
import dev.ordeal.harness.client.http.HttpCall;
import dev.ordeal.harness.client.http.HttpSession;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.secrets.Secrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Opens the clients of an action that is one HTTP request. */
public final class HttpAction implements RunConnector {
  /** Creates the request for an action's input. */
  @FunctionalInterface
  public interface Call {
    /** Returns the request, without sending it. */
    HttpCall create(HttpSession http, Object id) throws Exception;
  }

  private static final int MOST_FIELDS = 40;

  private final Http http;
  private final Call call;
  private final Optional<String> idField;

  /** Keeps the idempotency keys of runs apart, whose servers may generate the same ids. */
  private final UUID run = UUID.randomUUID();

  private final Payloads payloads = new Payloads();
  private final Map<String, ResponseShape> firstShapes = new ConcurrentHashMap<>();

  /** Creates the connector of an action whose response is ignored. */
  public HttpAction(Http http, Call call) {
    this(http, call, Optional.empty());
  }

  private HttpAction(Http http, Call call, Optional<String> idField) {
    this.http = Objects.requireNonNull(http, "http");
    this.call = call;
    this.idField = idField;
  }

  /** Returns a copy whose clients return the id in a field or a header of the response. */
  public HttpAction readingId(String field) {
    return new HttpAction(http, call, Optional.of(field));
  }

  @Override
  public Client.Connector forRun() {
    return new HttpAction(http, call, idField);
  }

  @Override
  public Client connect(Node node) throws Exception {
    return http.connector(session -> op -> send(session, op)).connect(node);
  }

  Payloads payloads() {
    return payloads;
  }

  private Op send(HttpSession session, Op op) throws Exception {
    Object id = Objects.requireNonNull(op.value());
    // Even a GET may have effects here, so its timeout must be indeterminate.
    HttpCall request =
        call.create(session, id).changing().identifiedAs(run + " " + op.f() + " " + id);
    payloads.add(op.f(), id, request.payload());
    return request.complete(op, response -> acknowledgement(op, response, request.wasRetried()));
  }

  /** Without the expected id, the result has the response, which shows why there is none. */
  private Op acknowledgement(Op op, HttpAnswer response, boolean wasRetried) {
    Object body = response.value();
    Optional<Object> id = idField.flatMap(field -> id(response, body, field));
    ResponseShape shape = shape(response.status(), body, id.isPresent());
    ResponseShape first = firstShapes.computeIfAbsent(op.f(), any -> shape);
    var result = new LinkedHashMap<String, Object>();
    if (idField.isPresent() && id.isEmpty()) {
      result.put("response", Secrets.redact(response.toString()));
    }
    if (!shape.equals(first)) {
      result.putAll(shape.result(first, id));
    }
    if (wasRetried && id.isPresent()) {
      result.putAll(ResponseShape.ofRetry(id.get()));
    }
    return result.isEmpty() ? id.map(op::ok).orElseGet(op::ok) : op.ok(result);
  }

  private ResponseShape shape(int status, @Nullable Object body, boolean hasId) {
    var fields = new TreeSet<String>();
    if (body instanceof Map<?, ?> object) {
      object.entrySet().stream()
          .filter(field -> field.getValue() != null)
          .forEach(field -> fields.add(String.valueOf(field.getKey())));
    }
    // The id may also be nested, or in a header.
    idField.filter(name -> hasId && !name.isEmpty()).ifPresent(fields::add);
    return new ResponseShape(status, body != null, fields.stream().limit(MOST_FIELDS).toList());
  }

  private static Optional<Object> id(HttpAnswer response, @Nullable Object body, String field) {
    return Optional.<Object>ofNullable(JsonFields.value(body, field))
        .or(() ->
            response
                .header(field)
                .map(url -> url.replaceFirst("/*([?#].*)?$", "").replaceFirst(".*/", "")))
        .filter(id -> id instanceof Long || id instanceof String);
  }
}
