package dev.ordeal.harness.cluster.running;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.running.internal.Addresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RunningBackendTest {
  @TempDir private Path folder;

  private Site site() throws IOException {
    return new Site(1, folder, Files.createDirectories(folder.resolve("data")));
  }

  private static ServerSocket server() throws IOException {
    return new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
  }

  @Test
  void a_lazily_supplied_port_is_resolved_when_the_trial_runs() throws Exception {
    var port = new AtomicInteger();
    var backend = RunningBackend.at(() -> "127.0.0.1:" + port);
    assertThatThrownBy(() -> backend.open(site()))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("the port of n1 is 0, so the node is not running yet");
    try (var server = server()) {
      port.set(server.getLocalPort());
      var site = site();
      try (var cluster = backend.open(site)) {
        var node = cluster.nodes().get(0);
        assertThat(node.address().getPort()).isNotEqualTo(port.get());
        new Socket(node.address().getAddress(), node.address().getPort()).close();
      }
      assertThat(site.data()).doesNotExist();
    }
  }

  @Test
  void a_node_that_is_not_running_is_reported_with_its_address() throws Exception {
    int port;
    try (var server = server()) {
      port = server.getLocalPort();
    }
    var backend = RunningBackend.at("127.0.0.1:" + port).startTimeout(Duration.ofMillis(50));
    assertThatThrownBy(() -> backend.open(site()))
        .isInstanceOf(SetupFailure.class)
        .hasMessage(
            "n1 was not ready within 0.05 s: its port 127.0.0.1:%d does not accept connections;"
                + " start the node before the trial, or correct its address",
            port);
  }

  @Test
  void a_start_action_that_throws_is_retried() throws Exception {
    var starts = new AtomicInteger();
    var backend =
        RunningBackend.inThisJvm(1)
            .kills(
                node -> {},
                node -> {
                  if (starts.incrementAndGet() < 3) {
                    throw new IOException("its dependency is down");
                  }
                });
    try (var cluster = backend.open(site())) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      var node = cluster.nodes().get(0);
      processes.kill(node);
      processes.start(node);
      assertThat(processes.alive(node)).isTrue();
      assertThat(starts).hasValue(3);
    }
  }

  @Test
  void requesting_the_address_of_a_library_fails_with_a_hint() throws Exception {
    try (var cluster = RunningBackend.inThisJvm(3).open(site())) {
      assertThat(cluster.nodes()).extracting(Object::toString).containsExactly("n1", "n2", "n3");
      assertThatThrownBy(() -> cluster.nodes().get(2).address())
          .hasMessageContaining("n3 is in the test's JVM")
          .hasMessageContaining("call the library directly from the client");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:80, localhost:80",
    "http://localhost:8080/, localhost:8080",
    "http://[::1]:8080/path?x=1:2, [::1]:8080",
    "jdbc:postgresql://localhost:5432/test?loggerLevel=OFF, localhost:5432",
    "redis://user:secret@127.0.0.1:6379, 127.0.0.1:6379"
  })
  void an_address_is_parsed_from_common_connection_strings(String text, String address) {
    assertThat(Addresses.parse("n1", text)).hasToString(address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "localhost", "http://localhost/", "localhost:99999", "a b:1", "null"})
  void a_malformed_address_is_rejected(String text) {
    assertThatThrownBy(() -> Addresses.parse("n2", text))
        .isInstanceOf(SetupFailure.class)
        .hasMessage(
            "'%s' is not a valid address for n2: expected HOST:PORT, as in 127.0.0.1:5432", text);
  }
}
