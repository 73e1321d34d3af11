package dev.ordeal.workloads;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.json.ExactJson;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An ordinary REST API with generated ids, deletes, pages and a login, whose state a test can
 * damage.
 */
final class NotesServer implements AutoCloseable {
  static final String PASSWORD = "correct-horse-7";

  final NavigableMap<Long, Map<String, Object>> notes = new ConcurrentSkipListMap<>();
  final NavigableMap<Long, Map<String, Object>> deleted = new ConcurrentSkipListMap<>();
  final Set<String> tokens = ConcurrentHashMap.newKeySet();
  volatile int pageSize = Integer.MAX_VALUE;
  volatile int firstPage;
  volatile boolean hasErrors = true;
  volatile boolean hasLinks;
  volatile boolean hasMoreAfterEmptyPage;
  volatile boolean isNewestFirst;
  volatile boolean reusesIds;

  /**
   * The status without a valid login, or 0 if none is needed. With 200, lists are empty, and writes
   * get 401.
   */
  volatile int anonymous;

  /** Whether a write redirects to its note. */
  volatile boolean isForm;

  /** The number of further writes that are redirected to a login page instead. */
  final AtomicInteger signedOutWrites = new AtomicInteger();

  volatile Runnable afterPage = () -> {};
  private final HttpServer server;
  private long lastId;
  private int writes;

  NotesServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  /** Returns a node whose addresses all lead to this server. */
  Node node() {
    return new Node() {
      @Override
      public String name() {
        return "app";
      }

      @Override
      public InetSocketAddress address() {
        return server.getAddress();
      }

      @Override
      public HostPort direct(String service, String port) {
        return hostPort();
      }

      @Override
      public Rpc rpc() {
        throw new UnsupportedOperationException();
      }
    };
  }

  synchronized long add(Map<?, ?> fields) {
    lastId = 1 + (reusesIds && !notes.isEmpty() ? notes.lastKey() : lastId);
    var note = new ConcurrentHashMap<String, Object>(Map.of("id", lastId));
    fields.forEach((name, value) -> note.put((String) name, value));
    notes.put(lastId, note);
    return lastId;
  }

  private record Response(int status, Object body) {}

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response =
          respond(
              exchange,
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      byte[] body = ExactJson.write(response.body).getBytes(StandardCharsets.UTF_8);
      // Otherwise the body waits for a delayed TCP acknowledgement.
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(response.status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Response respond(HttpExchange exchange, String body) {
    String[] path = exchange.getRequestURI().getPath().split("/", -1);
    boolean isRead = exchange.getRequestMethod().equals("GET");
    var headers = exchange.getRequestHeaders();
    String shown = headers.getFirst("Authorization") + " " + headers.getFirst("Cookie");
    if (path[1].equals("login")) {
      return body.contains(PASSWORD) ? logIn(exchange) : new Response(401, "wrong password");
    } else if (anonymous > 0 && tokens.stream().noneMatch(shown::contains)) {
      exchange.getResponseHeaders().add("Location", "/login?next=notes");
      return new Response(anonymous == 200 && !isRead ? 401 : anonymous, Map.of());
    } else if (isRead && path.length == 2) {
      return list(exchange);
    } else if (isRead) {
      var note = notes.get(Long.valueOf(path[2]));
      return new Response(note == null ? 404 : 200, note);
    }
    if (isForm) {
      String page =
          signedOutWrites.getAndDecrement() > 0
              ? "/signin"
              : "/notes/" + add((Map<?, ?>) ExactJson.read(body).orElseThrow().value());
      exchange.getResponseHeaders().add("Location", page);
      return new Response(302, "");
    }
    // Some writes end in an error that echoes the credentials, before or after they take effect.
    var error = new Response(500, "failed for " + shown + " " + PASSWORD);
    if (++writes % 7 == 0 && hasErrors) {
      return error;
    }
    Response done =
        path.length == 2
            ? new Response(
                201, Map.of("id", add((Map<?, ?>) ExactJson.read(body).orElseThrow().value())))
            : delete(Long.parseLong(path[2]));
    return writes % 5 == 0 && hasErrors ? error : done;
  }

  private Response logIn(HttpExchange exchange) {
    String token = "t" + UUID.randomUUID();
    tokens.add(token);
    if (exchange.getRequestURI().getQuery() == null) {
      return new Response(200, Map.of("data", Map.of("jwt", token)));
    }
    exchange.getResponseHeaders().add("Set-Cookie", "sid=" + token + "; Secure; HttpOnly");
    return new Response(302, "");
  }

  private Response delete(long id) {
    var note = notes.remove(id);
    if (note != null) {
      deleted.put(id, note);
    }
    return new Response(note == null ? 404 : 200, "");
  }

  private Response list(HttpExchange exchange) {
    String[] query = Objects.toString(exchange.getRequestURI().getQuery(), "skip=0").split("=", -1);
    long number = Long.parseLong(query[1]);
    var all = isNewestFirst ? notes.descendingMap() : notes;
    long skip =
        switch (query[0]) {
          case "skip" -> number;
          case "page" -> (number - firstPage) * pageSize;
          case "after" -> all.headMap(number, true).size();
          case "from" -> all.headMap(number, false).size();
          case "clamped" -> Math.min(number, (all.size() - 1) / pageSize) * pageSize;
          case "strict" -> number;
          default -> 0;
        };
    var page = all.values().stream().skip(skip).limit(pageSize).toList();
    var body =
        new HashMap<String, Object>(
            page.isEmpty() ? Map.of("kind", "list") : Map.of("notes", page));
    if (skip + page.size() < all.size()) {
      body.put("marker", page.get(page.size() - 1).get("id"));
      if (hasLinks) {
        exchange
            .getResponseHeaders()
            .add(
                "Link",
                "</notes>; rel=\"first\", <https://notes.invalid/notes?skip="
                    + (skip + pageSize)
                    + ">; rel=\"next\"");
      }
    }
    if (page.isEmpty() && hasMoreAfterEmptyPage) {
      body.putAll(Map.of("notes", page, "has_more", true));
    }
    afterPage.run();
    return new Response(page.isEmpty() && query[0].equals("strict") ? 400 : 200, body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
