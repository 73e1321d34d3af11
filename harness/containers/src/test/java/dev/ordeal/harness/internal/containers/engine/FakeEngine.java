package dev.ordeal.harness.internal.containers.engine;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * A fake container engine that runs on arm64, and serves only image inspection and pulls. Pulls can
 * be made to fail.
 */
final class FakeEngine implements AutoCloseable {
  /** The images that the engine has. */
  final Set<String> images = ConcurrentHashMap.newKeySet();

  /** The images that clients tried to pull. */
  final List<String> pulls = new CopyOnWriteArrayList<>();

  private final boolean canPull;
  private final HttpServer server;

  FakeEngine(boolean canPull) throws IOException {
    this.canPull = canPull;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  private void respond(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath().replaceFirst("^/v[\\d.]+", "");
    if (path.equals("/images/create")) {
      var query = exchange.getRequestURI().getQuery();
      var image = query.replaceAll(".*fromImage=([^&]*)&tag=([^&]*).*", "$1:$2");
      pulls.add(image);
      if (canPull) {
        images.add(image);
        reply(exchange, 200, "{\"status\":\"Status: Downloaded newer image\"}\n");
        return;
      }
    } else if (path.equals("/info")) {
      reply(exchange, 200, "{\"OSType\":\"linux\",\"Architecture\":\"aarch64\"}");
      return;
    } else if (images.contains(path.replaceAll("^/images/|/json$", ""))) {
      reply(exchange, 200, "{}");
      return;
    }
    reply(exchange, 404, "{\"message\":\"no such thing\"}");
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    var bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getRequestBody().readAllBytes();
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  /** Returns a {@link Engine} that is connected to this fake. */
  Engine found() {
    var host = URI.create("tcp://127.0.0.1:" + server.getAddress().getPort());
    var client =
        DockerClientProviderStrategy.getClientForConfig(
            TransportConfig.builder().dockerHost(host).build());
    return new Engine(client, new EngineApi(host, null), "127.0.0.1");
  }

  /**
   * Skips the test if there is no real engine. For an image name without a registry, Testcontainers
   * requests the default registry from that engine in order to find credentials.
   */
  static void assumeDefaultRegistry() {
    try {
      DockerClientFactory.instance().getInfo();
    } catch (IllegalStateException noEngine) {
      Assumptions.abort("pulls need a container engine, which names the default registry");
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
