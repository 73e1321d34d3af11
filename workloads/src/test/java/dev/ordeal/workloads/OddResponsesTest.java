package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Defect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what a verdict says about the responses to lost actions. The simulated clock makes the
 * number of requests independent of the machine.
 */
class OddResponsesTest {
  private static final String USUAL = "{\"id\":%d,\"total\":5}";
  private static final int ODD_REQUEST = 20;

  private final List<List<Long>> rows = new CopyOnWriteArrayList<>();
  @TempDir private Path store;
  private HttpServer server;
  private volatile int oddStatus;
  private volatile String oddBody = "";
  private volatile long lostRequest = ODD_REQUEST;
  private long requests;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      long id = ++requests;
      if (id != lostRequest) {
        rows.add(List.of(id, Long.valueOf(exchange.getRequestURI().getPath().substring(1))));
      }
      byte[] body = (id == ODD_REQUEST ? oddBody : USUAL).formatted(id).getBytes(UTF_8);
      exchange.sendResponseHeaders(
          id == ODD_REQUEST ? oddStatus : 201, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static Actions order() {
    return Actions.of("order", Http.within(ofSeconds(60)), (http, n) -> http.post("/" + n));
  }

  private Actions generating() {
    return order().generatesId("id").matchedBy(node -> List.copyOf(rows));
  }

  private Run run(Actions actions, int status, String body) {
    oddStatus = status;
    oddBody = body;
    record Proxy(String name, InetSocketAddress address) implements Node {
      @Override
      public Rpc rpc() {
        throw new UnsupportedOperationException();
      }
    }
    Workload plain = actions.quietPeriod(ofMillis(200)).workload();
    Client.Connector connector =
        node -> plain.connector().connect(new Proxy(node.name(), server.getAddress()));
    return Trial.named("orders")
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(1, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(
            new Workload(
                plain.name(),
                connector,
                plain.generator(),
                plain.finalGenerator(),
                plain.checkerName(),
                plain.checker()))
        .time(ofSeconds(1))
        .recovery(ofSeconds(4))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }

  private static String loss(Run run) {
    return run.assertAnomaly("lost-effect").text().replaceAll("\\s+", " ");
  }

  @Test
  void an_empty_success_replaces_the_usual_causes() {
    assertThat(loss(run(generating(), 200, "")))
        .contains(
            "hint: the damaged action got status 200, no body, no id and no total, but ",
            "acknowledgements of order had status 201, a body, the field id and the field total",
            "usual cause: an error that is reported as success")
        .doesNotContain("dual write");
  }

  @Test
  void an_action_without_a_generated_id_is_compared_too() {
    var ids = exactlyOnce("orders", () -> rows.stream().map(row -> row.get(1)).toList());

    assertThat(loss(run(order().eventually(ids), 202, USUAL)))
        .contains("got status 202, but ", "had status 201");
  }

  @Test
  void an_unusual_response_keeps_its_id() {
    assertThat(loss(run(generating(), 201, "{\"id\":%d,\"total\":null}")))
        .contains("(id " + ODD_REQUEST + ") was acknowledged", "got status 201 and no total, but");
  }

  @Test
  void an_unusual_response_to_another_action_is_no_hint() {
    lostRequest = ODD_REQUEST + 1;

    assertThat(loss(run(generating(), 200, ""))).contains("dual write").doesNotContain("hint:");
  }
}
