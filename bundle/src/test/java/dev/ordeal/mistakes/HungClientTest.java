package dev.ordeal.mistakes;

import static dev.ordeal.mistakes.Verdicts.assertFinding;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import com.sun.net.httpserver.HttpServer;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.FinalPolls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls that time out after a kill are blamed on the server only if they have reached it. */
@Tag("ci")
@ExtendWith(OrdealExtension.class)
class HungClientTest {
  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void closeClient() {
    http.shutdownNow();
  }

  /** Serves pings. The arguments are a host, a port, and whether pings hang after a restart. */
  public static void main(String[] arguments) throws IOException {
    Path started = Path.of("started");
    boolean hangs = Boolean.parseBoolean(arguments[2]) && Files.exists(started);
    Files.writeString(started, "");
    var address = new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1]));
    var server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          if (!hangs || exchange.getRequestURI().getPath().equals("/ready")) {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
          }
        });
    server.start();
  }

  /** Returns a trial whose clients share a pool, which loses a permit at each exception. */
  private Trial pings(Trial trial, int permits, boolean doesServerHang) {
    var pool = new Semaphore(permits);
    Client.Connector connector =
        node ->
            Client.does(
                "ping",
                _ -> {
                  pool.acquire();
                  var uri = URI.create("http://127.0.0.1:" + node.address().getPort() + "/ping");
                  http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding());
                  pool.release();
                });
    var workload =
        new Workload(
            "pings",
            Outcomes.standard().within(ofMillis(500)).connector(connector),
            Generators.invoke("ping").repeat().rate(50),
            FinalPolls.of(Op.invoke("ping")),
            "none",
            _ -> Verdict.valid());
    Service server =
        Service.java("server", HungClientTest.class)
            .arguments("${host}", "${port}", "" + doesServerHang)
            .readyAt("/ready");
    return trial
        .on(Stack.of(server))
        .workload(workload)
        .faults(Plan.parse("kill one, once for 1 s after 1 s"))
        .time(ofSeconds(4))
        .recovery(ofSeconds(4));
  }

  @Test
  void calls_that_wait_for_a_leaked_permit_are_a_finding_about_the_client(Trial trial) {
    assertFinding(pings(trial, 2, false).run(), "client-hung:server", "hung inside the client");
  }

  @Test
  void calls_that_the_server_never_answers_are_a_violation(Trial trial) {
    pings(trial, Integer.MAX_VALUE, true).run().assertAnomaly("no-progress");
  }
}
