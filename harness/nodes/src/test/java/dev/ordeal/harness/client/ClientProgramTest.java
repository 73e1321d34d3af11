package dev.ordeal.harness.client;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Lease;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("ci")
class ClientProgramTest {
  @TempDir private Path folder;

  /** Runs a client program that offers a lock and echoes values. */
  public static void main(String[] arguments) throws IOException {
    var lock = new ReentrantLock();
    ClientProgram.serve(
        arguments[0],
        Client.on("held", op -> op.ok((long) lock.getHoldCount()))
            .on("echo", op -> op.ok(op.value()))
            .on("refuse", op -> op.fail("no"))
            .does("acquire", op -> lock.lock())
            .does("release", op -> lock.unlock())
            .does("wait", op -> awaitClose(((Long) op.value()).intValue()))
            .does(
                "break",
                op -> {
                  throw new IllegalStateException("broken");
                }));
  }

  private static void awaitClose(int port) throws IOException {
    try (var test = new Socket(InetAddress.getLoopbackAddress(), port)) {
      test.getInputStream().readAllBytes();
    }
  }

  private Cluster open() throws IOException {
    var program = JavaCommand.of(ClientProgramTest.class).archived(false).arguments("${address}");
    var logs = Files.createDirectory(folder.resolve("logs"));
    var site = new Site(1, logs, Files.createDirectory(folder.resolve("data")));
    return ProcessBackend.of(1, program).open(site);
  }

  @Test
  void a_queued_request_is_skipped_if_its_sender_has_gone() throws Exception {
    try (var cluster = open();
        var gate = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var client = ClientProgram.connector(ofSeconds(60)).connect(cluster.nodes().get(0));
        var gone = new Socket()) {
      var _ = ((AsyncClient) client).begin(Op.invoke("wait", (long) gate.getLocalPort()));
      Socket waiting = gate.accept();
      gone.connect(cluster.nodes().get(0).address());
      gone.getOutputStream()
          .write(
              WireJson.encode(
                  Map.of("body", Map.of("type", "acquire", "process", 1L, "msg_id", 1L))));
      gone.shutdownOutput();
      assertThat(gone.getInputStream().readAllBytes()).isEmpty();
      waiting.close();

      var held = ((AsyncClient) client).begin(Op.invoke("held")).toCompletableFuture().get();

      assertThat(held.value()).isEqualTo(0L);
    }
  }

  @Test
  void a_grant_names_the_node_that_holds_it() throws Exception {
    try (var cluster = open();
        var client = ClientProgram.connector(ofSeconds(60)).connect(cluster.nodes().get(0))) {
      var grant = ((AsyncClient) client).begin(Op.invoke("acquire")).toCompletableFuture().get();

      assertThat(grant.value()).isEqualTo(Map.of(Lease.HOLDER_NODE, "n1"));
    }
  }

  private static Op.Type outcome(Client client, String f) throws Exception {
    try {
      return ((AsyncClient) client).begin(Op.invoke(f)).toCompletableFuture().get().type();
    } catch (java.util.concurrent.ExecutionException failure) {
      return Outcomes.standard().isFail(failure) ? Op.Type.FAIL : Op.Type.INFO;
    }
  }

  @Test
  void the_state_of_a_program_is_shared_by_all_its_callers() throws Exception {
    try (var cluster = open()) {
      var node = cluster.nodes().get(0);
      var connector = ClientProgram.connector(ofSeconds(10));
      try (var one = connector.connect(node);
          var other = connector.connect(node);
          var probe = node.rpc()) {
        assertThat(outcome(one, "release")).isEqualTo(Op.Type.FAIL);
        assertThat(outcome(one, "acquire")).isEqualTo(Op.Type.OK);
        assertThat(outcome(one, "refuse")).isEqualTo(Op.Type.FAIL);
        assertThat(outcome(one, "break")).isEqualTo(Op.Type.INFO);
        assertThat(probe.call(Map.of("type", "ping"), ofSeconds(10)).toCompletableFuture())
            .failsWithin(ofSeconds(10));
        var held = ((AsyncClient) other).begin(Op.invoke("held")).toCompletableFuture().get();
        assertThat(held.value()).isEqualTo(1L);
        var value = Map.of("a", 1L);
        var echo = ((AsyncClient) other).begin(Op.invoke("echo", value)).toCompletableFuture();
        assertThat(echo.get().value()).isEqualTo(value);
        assertThat(outcome(other, "release")).isEqualTo(Op.Type.OK);
      }
    }
  }
}
