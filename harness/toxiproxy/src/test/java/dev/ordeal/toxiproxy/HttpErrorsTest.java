package dev.ordeal.toxiproxy;

import static dev.ordeal.toxiproxy.ConnectionFaultsTest.add;
import static dev.ordeal.toxiproxy.ConnectionFaultsTest.remove;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests injected HTTP errors against the JDK's server, which records what it processed. */
@Tag("ci")
class HttpErrorsTest {
  private final List<String> processed = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private Rig rig;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::echo);
    server.start();
    rig = Rig.echo();
    rig.proxy.setUpstream("127.0.0.1:" + server.getAddress().getPort());
    rig.wire().post("/ordeal/change", "[{\"name\":\"p\",\"keep_ends\":true}]");
  }

  @AfterEach
  void stop() throws IOException {
    rig.close();
    server.stop(0);
  }

  private void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      String path = exchange.getRequestURI().getPath();
      processed.add(path);
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().add("Content-Length", "12");
        exchange.sendResponseHeaders(200, -1);
      } else if (body.length == 0) {
        exchange.sendResponseHeaders(204, -1);
      } else {
        exchange.sendResponseHeaders(200, path.endsWith("0") ? 0 : body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"http_before", "http_after"})
  void requests_of_every_framing_fail_or_pass_unharmed(String type) throws Exception {
    long seed = System.nanoTime();
    System.out.println("seed " + seed);
    var random = new SplittableRandom(seed);
    var client = HttpClient.newHttpClient();
    int failed = 0;
    for (int i = 0; i < 60; i++) {
      if (i == 5) {
        add(rig, type, ",\"status\":429,\"probability\":0.5");
      }
      // The body looks like HTTP, and spans several reads.
      String body = i % 5 < 2 ? "" : "GET / HTTP/1.1\r\n\r\n".repeat(1 + random.nextInt(20_000));
      var response = client.send(request(i, body), BodyHandlers.ofString());
      boolean isError = response.statusCode() == 429;
      failed += isError ? 1 : 0;
      String error = i % 5 == 0 ? "" : "Too Many Requests (injected by Ordeal)\n";
      assertThat(response.body().equals(isError ? error : body)).as("body " + i).isTrue();
      assertThat(processed.contains("/" + i + i % 3))
          .as("request " + i)
          .isEqualTo(!isError || type.equals("http_after"));
    }
    assertThat(failed).isBetween(5, 50);
    assertThat(remove(rig)).isEqualTo("{\"p\":" + failed + "}");
  }

  private HttpRequest request(int i, String body) {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + rig.port() + "/" + i + i % 3))
            .timeout(Duration.ofSeconds(20));
    var chunked =
        BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body.getBytes(ISO_8859_1)));
    return (switch (i % 5) {
          case 0 -> request.method("HEAD", BodyPublishers.noBody());
          case 1 -> request.GET();
          case 2 -> request.POST(BodyPublishers.ofString(body));
          case 3 -> request.POST(chunked);
          default -> request.expectContinue(true).PUT(BodyPublishers.ofString(body));
        })
        .build();
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(ISO_8859_1));
  }

  private static String post(String path) {
    return "POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nhi";
  }

  @ParameterizedTest
  @ValueSource(strings = {"http_before", "http_after"})
  void a_connection_from_before_the_fault_survives_it(String type) throws Exception {
    Socket socket = rig.connect();
    send(socket, post("/a"));
    Wire.read(socket.getInputStream()).is(200, "hi");
    add(rig, type, "");
    send(socket, post("/b") + post("/c"));
    assertThat(Wire.read(socket.getInputStream()).status()).isEqualTo(503);
    assertThat(Wire.read(socket.getInputStream()).status()).isEqualTo(503);
    assertThat(remove(rig)).isEqualTo("{\"p\":2}");
    send(socket, post("/d"));
    Wire.read(socket.getInputStream()).is(200, "hi");
    assertThat(String.join("", processed))
        .isEqualTo(type.equals("http_after") ? "/a/b/c/d" : "/a/d");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http_before", "http_after"})
  void an_error_ends_normally_if_the_client_reads_to_the_end(String type) throws Exception {
    add(rig, type, ",\"status\":500");
    Socket socket = rig.connect();
    send(socket, "GET /a HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
    assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
        .startsWith("HTTP/1.1 500 Internal Server Error\r\n")
        .endsWith("(injected by Ordeal)\n");
  }

  @Test
  void other_protocols_pass_unchanged() throws Exception {
    rig.proxy.setUpstream(rig.upstream.address());
    for (String type : List.of("http_before", "http_after")) {
      add(rig, type, "");
      for (String text :
          List.of(
              "PING",
              "GET key\r\n",
              "*1\r\n$4\r\nPING\r\n",
              "\u0016\u0003\u0001",
              "GET / HTTP/1.0\r\n\r\n",
              "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")) {
        Socket socket = rig.connect();
        for (String sent : List.of(text, post("/a"))) {
          send(socket, sent);
          assertThat(socket.getInputStream().readNBytes(sent.length()))
              .isEqualTo(sent.getBytes(ISO_8859_1));
        }
      }
      assertThat(remove(rig)).isEqualTo("{\"p\":0}");
    }
  }
}
