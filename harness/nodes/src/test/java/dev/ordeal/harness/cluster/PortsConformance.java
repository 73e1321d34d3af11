package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.testnode.TwoPortsMain;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Conformance tests for nodes that have one port for clients and another for peers. */
public abstract class PortsConformance {
  private final Map<String, NodePlace> places = new ConcurrentHashMap<>();

  /** Returns a backend with two nodes whose command lines come from {@link #arguments}. */
  protected abstract Backend backend();

  /** Records the node's {@link NodePlace} and returns its command-line arguments. */
  protected final List<String> arguments(NodePlace place) {
    places.put(place.name(), place);
    return TwoPortsMain.arguments(place);
  }

  /** Returns the response that n1 gets from the peer port of n2. */
  private String received(Cluster cluster) throws Exception {
    var address = cluster.nodes().get(0).address();
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      TwoPortsMain.sendLine(socket, places.get("n1").peers("peer").get("n2").toString());
      return String.valueOf(TwoPortsMain.reader(socket).readLine());
    }
  }

  private static String text(InetSocketAddress address) {
    return address.getHostString() + ":" + address.getPort();
  }

  @Test
  void links_end_streams_as_tcp_does(@TempDir Path folder) throws Exception {
    try (var cluster = backend().open(new Site(1, folder, folder.resolve("data")))) {
      var n1 = text(cluster.nodes().get(0).address());
      var viaN1 = TwoPortsMain.VIA + " " + places.get("n1").peers("peer").get("n2") + " ";
      for (var route : List.of("", viaN1)) {
        assertThat(TwoPortsMain.exchange(n1, route + TwoPortsMain.ABORT)).isEqualTo("reset");
        assertThat(TwoPortsMain.exchange(n1, route + TwoPortsMain.AFTER_EOF)).isEqualTo("complete");
      }
      for (var style : Cut.values()) {
        assertCutStreamIsReset(cluster, style);
      }
    }
  }

  private static void assertCutStreamIsReset(Cluster cluster, Cut style) throws Exception {
    var address = cluster.nodes().get(0).address();
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(20_000);
      TwoPortsMain.sendLine(socket, TwoPortsMain.STREAM);
      var response = TwoPortsMain.reader(socket);
      assertThat(response.readLine()).isEqualTo("partial");

      var network = cluster.capability(Network.class).orElseThrow();
      network.cut(Grudge.between(List.of(List.of("n1"), List.of(Network.CLIENTS))), style).lift();

      assertThatThrownBy(response::readLine, "after %s", style).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void each_port_is_reached_and_is_cut_with_the_others(@TempDir Path folder) throws Exception {
    try (var cluster = backend().open(new Site(1, folder, folder.resolve("data")))) {
      assertThat(received(cluster)).isEqualTo("n2");
      var n2 = cluster.nodes().get(1);
      assertThat(TwoPortsMain.request(text(n2.address("peer")))).isEqualTo("n2");
      assertThatThrownBy(() -> n2.address("pear")).hasMessageContaining("no port named pear");

      var network = cluster.capability(Network.class).orElseThrow();
      var parted = Grudge.between(List.of(List.of("n1"), List.of("n2")));
      network.cut(parted, Cut.REFUSE);
      assertThat(received(cluster)).isEqualTo("nobody");
      network.heal();
      assertThat(received(cluster)).isEqualTo("n2");

      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(n2);
      assertThat(TwoPortsMain.request(text(n2.address("peer")))).isEqualTo("nobody");
      processes.start(n2);
      assertThat(n2.address("peer")).isNotEqualTo(n2.address());
    }
  }
}
