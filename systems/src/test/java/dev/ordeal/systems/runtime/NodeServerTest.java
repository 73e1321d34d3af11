package dev.ordeal.systems.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import org.assertj.core.api.Assertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@link NodeServer} with nodes that run in this JVM and communicate over loopback sockets.
 */
@Tag("ci")
class NodeServerTest {
  @TempDir private Path folder;
  private final Map<Integer, NodeServer> running = new TreeMap<>();
  private final List<Integer> ports = new ArrayList<>();

  @AfterEach
  void stop_all() {
    running.values().forEach(NodeServer::close);
  }

  private void cluster(String system, int nodes) throws IOException {
    for (int i = 0; i < nodes; i++) {
      try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        ports.add(free.getLocalPort());
      }
    }
    for (int i = 1; i <= nodes; i++) {
      start(system, i);
    }
  }

  private void start(String system, int node) throws IOException {
    var peers = new TreeMap<String, Address>();
    for (int i = 1; i <= ports.size(); i++) {
      if (i != node) {
        peers.put("n" + i, new Address("127.0.0.1", ports.get(i - 1)));
      }
    }
    var place =
        new NodeServer.Place(
            "n" + node,
            new Address("127.0.0.1", ports.get(node - 1)),
            peers,
            folder.resolve("n" + node));
    var quiet = new PrintStream(java.io.OutputStream.nullOutputStream());
    running.put(
        node,
        new NodeServer(
            place,
            Systems.named(system, Map.of()).get(),
            quiet,
            why -> {
              throw new AssertionError("the disk failed", why);
            }));
  }

  private LineClient client(String name, int node) throws IOException {
    return new LineClient(name, ports.get(node - 1));
  }

  private static Map<String, @Nullable Object> retryUntilServed(
      LineClient client, @Nullable Object... request) throws IOException {
    while (true) {
      Map<String, @Nullable Object> response = client.request(request);
      if (!Long.valueOf(11).equals(response.get("code"))) {
        return response;
      }
    }
  }

  @Test
  void a_cluster_grants_the_lock_and_keeps_the_resource() throws IOException {
    cluster("lock-fenced", 3);
    try (LineClient one = client("c1", 1);
        LineClient two = client("c2", 2)) {
      assertThat(retryUntilServed(one, "type", "acquire", "owner", "p1"))
          .containsEntry("type", "acquire_ok")
          .containsEntry("token", 1L);
      assertThat(retryUntilServed(two, "type", "acquire", "owner", "p2"))
          .containsEntry("code", 22L);
      assertThat(one.request("type", "write", "owner", "p1", "token", 1L, "value", "x"))
          .containsEntry("type", "write_ok");
      assertThat(two.request("type", "read"))
          .containsEntry("token", 1L)
          .containsEntry("value", "x");
      assertThat(two.request("type", "role")).containsEntry("role", "follower");
    }
  }

  @Test
  void restarted_nodes_keep_their_acknowledged_state() throws IOException {
    cluster("lock-fenced", 3);
    try (LineClient one = client("c1", 1)) {
      retryUntilServed(one, "type", "acquire", "owner", "p1");
      one.request("type", "write", "owner", "p1", "token", 1L, "value", 5L);
    }
    for (int node = 1; node <= 3; node++) {
      running.remove(node).close();
    }
    for (int node = 1; node <= 3; node++) {
      start("lock-fenced", node);
    }
    try (LineClient three = client("c3", 3)) {
      assertThat(retryUntilServed(three, "type", "read")).containsEntry("value", 5L);
    }
  }

  @Test
  void a_peer_that_comes_back_is_reached_again() throws IOException {
    cluster("lock-lease", 2);
    try (LineClient two = client("c1", 2)) {
      assertThat(two.request("type", "read")).containsEntry("type", "read_ok");
      running.remove(1).close();
      assertThat(two.request("type", "read"))
          .containsEntry("type", "error")
          .containsEntry("code", 0L);
      start("lock-lease", 1);
      Map<String, @Nullable Object> response;
      do {
        response = two.request("type", "read");
      } while (Long.valueOf(0).equals(response.get("code")));
      assertThat(response).containsEntry("type", "read_ok");
    }
  }

  @Test
  void a_client_with_the_wrong_protocol_gets_an_error_and_disturbs_no_other() throws IOException {
    cluster("lock-fenced", 1);
    try (LineClient badClient = client("c1", 1);
        LineClient guest = client("c2", 1)) {
      for (String line :
          List.of("hello", "", "{}", "{\"src\":1,\"body\":{}}", "{\"src\":\"x\",\"body\":[]}")) {
        badClient.send(line);
        Map<String, @Nullable Object> response =
            Bodies.fields(Json.read(badClient.line(), 100), "body");
        assertThat(response).as("answer to '%s'", line).containsEntry("code", 12L);
      }
      assertThat(badClient.request("type", 7L)).containsEntry("code", 12L);
      assertThat(badClient.request("type", "sing")).containsEntry("code", 10L);
      assertThat(badClient.request("type", "acquire", "owner", 7L)).containsEntry("code", 12L);
      badClient.send("{\"src\":\"n1\",\"body\":{\"type\":\"prepare\"}}");
      assertThat(guest.request("type", "ping")).containsEntry("type", "ping_ok");
    }
  }

  @Test
  void an_endless_line_closes_the_connection() throws IOException {
    cluster("lock-fenced", 1);
    try (LineClient badClient = client("c1", 1);
        LineClient guest = client("c2", 1)) {
      assertThatThrownBy(
              () -> {
                badClient.send("x".repeat(2 * LineSocket.LONGEST_LINE));
                badClient.line();
              })
          .isInstanceOf(IOException.class);
      assertThat(guest.request("type", "ping")).containsEntry("type", "ping_ok");
    }
  }

  @Test
  void a_complete_line_that_is_one_byte_too_long_is_rejected() throws IOException {
    cluster("lock-fenced", 1);
    try (LineClient badClient = client("c1", 1)) {
      assertThatThrownBy(
              () -> {
                badClient.send("x".repeat(LineSocket.LONGEST_LINE + 1));
                badClient.line();
              })
          .isInstanceOf(IOException.class);
    }
  }

  @Test
  void only_an_array_that_can_restore_its_data_starts_with_a_corrupt_log() throws Exception {
    Path data = folder.resolve("n1");
    try (var storage = new FileStorage(data, Runnable::run, Assertions::fail)) {
      for (long number = 1; number <= 4; number++) {
        var synced = new CountDownLatch(1);
        storage.write("k", Bodies.of("number", number));
        storage.sync(synced::countDown);
        synced.await();
      }
    }
    byte[] damaged = Files.readAllBytes(data.resolve(RecordLog.FILE));
    damaged[0] ^= 1;
    Files.write(data.resolve(RecordLog.FILE), damaged);

    assertThatThrownBy(() -> cluster("storage-mirrored", 3)).hasMessageContaining("is corrupt");
    start("storage-verified", 1);

    try (LineClient client = client("c1", 1)) {
      assertThat(client.request("type", "ping")).containsEntry("type", "ping_ok");
    }
  }

  @Test
  void an_occupied_port_is_named() throws IOException {
    cluster("lock-fenced", 1);
    assertThatThrownBy(() -> start("lock-fenced", 1))
        .hasMessageContaining("cannot listen on 127.0.0.1:" + ports.get(0));
  }
}
