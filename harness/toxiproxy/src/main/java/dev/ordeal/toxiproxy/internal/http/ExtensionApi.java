package dev.ordeal.toxiproxy.internal.http;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ordeal.toxiproxy.internal.certificates.TlsIdentity;
import dev.ordeal.toxiproxy.internal.model.ConnectionFault;
import dev.ordeal.toxiproxy.internal.model.LastUse;
import dev.ordeal.toxiproxy.internal.model.Obstacle;
import dev.ordeal.toxiproxy.internal.proxy.Proxies;
import dev.ordeal.toxiproxy.model.ConnectFault;
import dev.ordeal.toxiproxy.model.ConnectionView;
import dev.ordeal.toxiproxy.model.Event;
import dev.ordeal.toxiproxy.model.Fields;
import dev.ordeal.toxiproxy.model.FullProxyView;
import dev.ordeal.toxiproxy.model.Refusal;
import dev.ordeal.toxiproxy.proxy.ListenAddress;
import dev.ordeal.toxiproxy.proxy.ProxyChange;
import dev.ordeal.toxiproxy.proxy.internal.requests.FaultScope;
import dev.ordeal.toxiproxy.proxy.internal.tls.TlsContexts;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Implements Ordeal's extensions of the Toxiproxy API, all under {@code /ordeal/}.
 *
 * <ul>
 *   <li>{@code GET /ordeal/proxies} lists the proxies with their connect fault, keep_ends setting
 *       and number of open connections.
 *   <li>{@code POST /ordeal/change} atomically applies an array of proxy changes with the fields
 *       name, listen, upstream, enabled, toxics (the complete list), connect, delay and keep_ends.
 *   <li>{@code GET /ordeal/connections} and {@code GET /ordeal/proxies/{p}/connections} list the
 *       open connections, with the bytes received, sent and buffered in each direction.
 *   <li>{@code GET /ordeal/recent} also lists the last connections that ended, but no probes.
 *   <li>{@code POST /ordeal/proxies/{p}/reset} resets all connections of a proxy (RST).
 *   <li>{@code POST /ordeal/tls} gives proxies a certificate with which they decrypt TLS.
 *   <li>{@code GET /ordeal/obstacles} returns which proxies carried HTTP, and why faults missed it.
 *   <li>{@code GET /ordeal/traffic} returns the current time, and when each proxy was last used in
 *       each direction.
 *   <li>{@code POST /ordeal/arrivals} returns each use of some proxies since the previous call.
 *   <li>{@code POST /ordeal/probes} sets the source ports from which Ordeal's own probes connect.
 *       Those connections do not count as use of a proxy.
 *   <li>{@code GET /ordeal/events?since=N} lists the events after event N.
 * </ul>
 */
final class ExtensionApi {
  private final Calls calls;
  private final Proxies proxies;

  ExtensionApi(Calls calls, Proxies proxies) {
    this.calls = calls;
    this.proxies = proxies;
  }

  void addTo(Api api) {
    new RequestsApi(calls, proxies).addTo(api);
    api.on("GET", "/ordeal/proxies", (request, names) -> list());
    api.on("POST", "/ordeal/change", (request, names) -> change(request));
    api.on("GET", "/ordeal/connections", (request, names) -> connections());
    api.on("GET", "/ordeal/proxies/*/connections", (request, names) -> connections(names.get(0)));
    api.on("GET", "/ordeal/recent", (request, names) -> recent());
    api.on("POST", "/ordeal/proxies/*/reset", (request, names) -> reset(names.get(0)));
    api.on("POST", "/ordeal/faults/*", (request, names) -> addFault(names.get(0), request));
    api.on(
        "GET",
        "/ordeal/faults/*",
        (request, names) -> counts(() -> proxies.affectedBy(names.get(0))));
    api.on(
        "DELETE",
        "/ordeal/faults/*",
        (request, names) -> counts(() -> proxies.removeFault(names.get(0))));
    api.on("GET", "/ordeal/faults/*/passed", (request, names) -> passed(names.get(0)));
    api.on("POST", "/ordeal/tls", (request, names) -> terminateTls(request));
    api.on("GET", "/ordeal/obstacles", (request, names) -> obstacles());
    api.on("GET", "/ordeal/traffic", (request, names) -> traffic());
    api.on("POST", "/ordeal/arrivals", (request, names) -> arrivals(request));
    api.on("POST", "/ordeal/probes", (request, names) -> probes(request));
    api.on("GET", "/ordeal/events", (request, names) -> events(request));
  }

  private Response addFault(String name, Request request) {
    Fields fields = Fields.of("a fault", Json.firstValue(request.body()));
    fields.allowOnly(
        "a fault", List.of("type", "proxies", "probability", "status", "request", "count"));
    ConnectionFault fault = ConnectionFault.of(fields);
    List<String> on = proxyNames(fields);
    FaultScope scope = FaultScope.of(fields, fault);
    calls.run(() -> proxies.addFault(name, on, fault, scope));
    return Response.empty(204);
  }

  private static List<String> proxyNames(Fields fields) {
    List<String> names = fields.texts("proxies");
    if (names.isEmpty()) {
      throw Refusal.badRequest("missing required field: proxies");
    }
    return names;
  }

  private Response terminateTls(Request request) {
    Fields fields = Fields.of("the TLS settings", Json.firstValue(request.body()));
    fields.allowOnly("the TLS settings", List.of("proxies", "certificate", "key"));
    List<String> on = proxyNames(fields);
    TlsContexts contexts =
        contexts(fields.text("certificate").orElse(""), fields.text("key").orElse(""));
    calls.run(() -> proxies.terminateTls(on, contexts));
    return Response.empty(204);
  }

  private static TlsContexts contexts(String certificate, String key) {
    try {
      return new TlsContexts(TlsIdentity.ofPem(certificate, key));
    } catch (IllegalArgumentException unusable) {
      throw Refusal.badRequest(String.valueOf(unusable.getMessage()));
    }
  }

  private Response passed(String fault) {
    JsonObject object = new JsonObject();
    calls
        .call(() -> proxies.passedBy(fault))
        .forEach((proxy, one) -> object.addProperty(proxy, one.name().toLowerCase(Locale.ROOT)));
    return Response.json(200, object);
  }

  private Response obstacles() {
    JsonObject object = new JsonObject();
    calls.call(proxies::obstacles).forEach((proxy, one) -> object.add(proxy, encode(one)));
    return Response.json(200, object);
  }

  private static JsonObject encode(Obstacle obstacle) {
    JsonObject object = new JsonObject();
    object.addProperty("kind", obstacle.kind().name().toLowerCase(Locale.ROOT));
    object.addProperty("error", obstacle.error());
    object.addProperty("http", obstacle.hasHttp());
    return object;
  }

  private Response counts(Supplier<Map<String, Long>> byProxy) {
    JsonObject object = new JsonObject();
    calls.call(byProxy::get).forEach(object::addProperty);
    return Response.json(200, object);
  }

  private Response list() {
    return array(calls.call(proxies::listFully), ExtensionApi::encode);
  }

  private Response change(Request request) {
    List<ProxyChange> changes =
        Fields.objects("a proxy", Json.firstValue(request.body())).stream()
            .map(ExtensionApi::change)
            .toList();
    return array(calls.call(() -> proxies.change(changes)), ExtensionApi::encode);
  }

  private static ProxyChange change(Fields fields) {
    String name = fields.text("name").orElse("");
    if (name.isEmpty()) {
      throw Refusal.badRequest("missing required field: name");
    }
    Optional<Duration> delay = fields.whole("delay").map(ExtensionApi::millis);
    return new ProxyChange(
        name,
        fields.text("listen").map(ListenAddress::resolve),
        fields.text("upstream"),
        fields.flag("enabled"),
        fields.objects("toxics").map(list -> list.stream().map(Json::toxic).toList()),
        fields.text("connect").map(kind -> ConnectFault.of(kind, delay.orElse(Duration.ZERO))),
        fields.flag("keep_ends"));
  }

  private static Duration millis(long value) {
    if (value > Duration.ofDays(365).toMillis()) {
      throw Refusal.badRequest("delay must be at most one year, in milliseconds, but was " + value);
    }
    return Duration.ofMillis(value);
  }

  private Response connections() {
    return array(calls.call(() -> proxies.connections()), ExtensionApi::encode);
  }

  private Response connections(String proxy) {
    return array(calls.call(() -> proxies.connections(proxy)), ExtensionApi::encode);
  }

  private Response reset(String proxy) {
    JsonObject object = new JsonObject();
    object.addProperty("reset", calls.call(() -> proxies.resetConnections(proxy)));
    return Response.json(200, object);
  }

  private Response recent() {
    return array(calls.call(proxies::recentConnections), ExtensionApi::encode);
  }

  private Response traffic() {
    return calls.call(() -> {
      JsonArray uses = new JsonArray();
      proxies.lastUses().forEach(use -> uses.add(encode(use)));
      JsonObject object = new JsonObject();
      object.addProperty("now", proxies.now().toString());
      object.add("proxies", uses);
      return Response.json(200, object);
    });
  }

  private Response arrivals(Request request) {
    Fields fields = Fields.of("the query", Json.firstValue(request.body()));
    fields.allowOnly("the query", List.of("proxies"));
    JsonArray all = new JsonArray();
    for (String name : fields.texts("proxies")) {
      JsonArray times = new JsonArray();
      LongStream.of(calls.call(() -> proxies.takeArrivals(name))).forEach(times::add);
      JsonObject one = new JsonObject();
      one.addProperty("proxy", name);
      one.add("times", times);
      one.addProperty("full", times.size() == Proxies.MOST_ARRIVALS);
      all.add(one);
    }
    JsonObject object = new JsonObject();
    object.addProperty("now", System.nanoTime());
    object.add("proxies", all);
    return Response.json(200, object);
  }

  private Response probes(Request request) {
    Set<Integer> ports = new HashSet<>();
    for (long port : Fields.wholes("the probe ports", Json.firstValue(request.body()))) {
      if (port < 1 || port > 65_535) {
        throw Refusal.badRequest("a probe port must be from 1 to 65535, but was " + port);
      }
      ports.add((int) port);
    }
    calls.run(() -> proxies.probesComeFrom(ports));
    return Response.empty(204);
  }

  private Response events(Request request) {
    long since = request.parameter("since").map(ExtensionApi::number).orElse(0L);
    return array(calls.call(() -> proxies.eventsSince(since)), ExtensionApi::encode);
  }

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw Refusal.badRequest("since must be the sequence number of an event, but was " + text);
    }
  }

  private static <T> Response array(List<T> views, Function<T, JsonObject> encode) {
    JsonArray array = new JsonArray();
    views.forEach(view -> array.add(encode.apply(view)));
    return Response.json(200, array);
  }

  private static JsonObject encode(FullProxyView view) {
    JsonObject object = Json.encode(view.proxy());
    object.addProperty("connect", view.connect().kind().word());
    object.addProperty("delay", view.connect().delay().toMillis());
    object.addProperty("keep_ends", view.keepEnds());
    object.addProperty("connections", view.connections());
    return object;
  }

  private static JsonObject encode(LastUse use) {
    JsonObject object = new JsonObject();
    object.addProperty("proxy", use.proxy());
    object.addProperty("upstream", use.upstream().map(Instant::toString).orElse(null));
    object.addProperty("downstream", use.downstream().map(Instant::toString).orElse(null));
    JsonArray pending = new JsonArray();
    use.unanswered().forEach(since -> pending.add(since.toString()));
    object.add("unanswered", pending);
    object.addProperty("requests", use.requests());
    object.addProperty("undetectable", use.undetectable());
    return object;
  }

  private static JsonObject encode(ConnectionView view) {
    JsonObject object = new JsonObject();
    object.addProperty("proxy", view.proxy());
    object.addProperty("id", view.id());
    object.addProperty("client", view.client());
    object.addProperty("server", view.server());
    object.addProperty("opened", view.opened().toString());
    object.add("upstream", encode(view.upstream()));
    object.add("downstream", encode(view.downstream()));
    object.addProperty("state", view.state());
    return object;
  }

  private static JsonObject encode(ConnectionView.Bytes bytes) {
    JsonObject object = new JsonObject();
    object.addProperty("received", bytes.received());
    object.addProperty("sent", bytes.sent());
    object.addProperty("held", bytes.held());
    return object;
  }

  private static JsonObject encode(Event event) {
    JsonObject object = new JsonObject();
    object.addProperty("seq", event.seq());
    object.addProperty("at", event.at().toString());
    object.addProperty("what", event.what());
    object.addProperty("proxy", event.proxy());
    object.addProperty("detail", event.detail());
    return object;
  }
}
