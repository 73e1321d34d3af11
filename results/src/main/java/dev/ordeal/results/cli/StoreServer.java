package dev.ordeal.results.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.StorePage;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.Conclusion;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read-only HTTP server on loopback that renders the index and the HTML reports of a store on
 * demand, and serves nothing else. To keep other websites from reading the reports, it rejects
 * requests with a foreign {@code Host} header (DNS rebinding) or a foreign {@code Origin}.
 */
final class StoreServer implements AutoCloseable {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ALLOWED = 405;
  private static final int MESSAGE = 500;

  private final RunStore store;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(4);

  private static final Pattern PART = Pattern.compile("from=(\\d{1,15})&to=(\\d{1,15})");

  /** The most recently served run. */
  private final AtomicReference<@Nullable Last> shown = new AtomicReference<>();

  private record Last(Path folder, Conclusion end, Function<PagePart, String> pages) {}

  private record Response(int status, String type, String text) {}

  /**
   * Starts the server.
   *
   * @param port the port, or 0 for any free port
   */
  StoreServer(RunStore store, int port) throws IOException {
    this.store = store;
    this.server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.setExecutor(threads);
    server.createContext("/", this::handle);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      byte[] bytes = response.text.getBytes(StandardCharsets.UTF_8);
      var headers = exchange.getResponseHeaders();
      headers.set("Content-Type", response.type + "; charset=utf-8");
      headers.set("Cache-Control", "no-store");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Cross-Origin-Resource-Policy", "same-origin");
      exchange.sendResponseHeaders(response.status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  private Response respond(HttpExchange exchange) {
    if (!isFromHere(exchange)) {
      return refused(
          FORBIDDEN,
          "forbidden: the Host and Origin headers must name this server on 127.0.0.1 or localhost");
    }
    if (!exchange.getRequestMethod().equals("GET")) {
      return refused(NOT_ALLOWED, "only GET is supported");
    }
    String path = exchange.getRequestURI().getPath();
    try {
      if (path.equals("/")) {
        return new Response(200, "text/html", StorePage.render(store.summaries()));
      }
      return page(exchange, path);
    } catch (NoSuchRunException gone) {
      return refused(NOT_FOUND, "the run no longer exists: " + path);
    } catch (RuntimeException broken) {
      return refused(MESSAGE, "the HTML report cannot be rendered: " + broken.getMessage());
    }
  }

  /** Renders a report. That of a running trial reloads itself every two seconds. */
  private Response page(HttpExchange exchange, String path) {
    Optional<Path> folder =
        store.runs().stream()
            .filter(run -> path.contains(String.valueOf(run.getFileName())))
            .flatMap(run -> Stream.concat(Stream.of(run), SessionFolders.in(run).stream()))
            .filter(run -> path.equals(pageOf(run)))
            .findFirst();
    if (folder.isEmpty()) {
      return refused(NOT_FOUND, "no such page: " + path);
    }
    StoredRun run = StoredRun.open(folder.get());
    PagePart part = part(exchange.getRequestURI().getQuery());
    Optional<Conclusion> end =
        SessionFolders.runOf(folder.get()).map(StoredRun::open).orElse(run).conclusion();
    if (end.isEmpty()) {
      exchange.getResponseHeaders().set("Refresh", "2");
      return new Response(200, "text/html", run.pages().apply(part));
    }
    return new Response(200, "text/html", pagesOf(run, end.get()).apply(part));
  }

  /** Caches the last run, because a browser requests many time ranges of a long run in turn. */
  private Function<PagePart, String> pagesOf(StoredRun run, Conclusion end) {
    Last last = shown.get();
    if (last == null || !last.folder.equals(run.directory()) || !last.end.equals(end)) {
      shown.set(null);
      last = new Last(run.directory(), end, run.pages());
      shown.set(last);
    }
    return last.pages;
  }

  private static PagePart part(@Nullable String query) {
    var parsed = PART.matcher(query == null ? "" : query);
    return parsed.matches()
        ? new PagePart(Long.parseLong(parsed.group(1)), Long.parseLong(parsed.group(2)))
        : PagePart.BEST;
  }

  /** Returns the URL path of a run's report. Directory names in a store need no escaping. */
  private String pageOf(Path run) {
    Path page = store.root().relativize(run).resolve(ReportPage.FILE);
    return "/" + page.toString().replace(File.separatorChar, '/');
  }

  private static Response refused(int status, String why) {
    return new Response(status, "text/plain", ValueText.escape(why, MESSAGE) + "\n");
  }

  private boolean isFromHere(HttpExchange exchange) {
    var hosts = Set.of("127.0.0.1:" + port(), "localhost:" + port());
    String host = exchange.getRequestHeaders().getFirst("Host");
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    return host != null
        && hosts.contains(host)
        && (origin == null || hosts.contains(origin.replace("http://", "")));
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
