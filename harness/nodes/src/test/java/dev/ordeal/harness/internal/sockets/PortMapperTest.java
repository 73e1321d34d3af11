package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.platform.Platform;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the connections of an engine's port mapper to a container are no bypass. */
class PortMapperTest {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String ENGINE = "192.0.2.1";
  private static final String CONTAINER = "192.0.2.3";

  private final LocalSockets local = new LocalSockets(Platform.current());
  private final DirectTraffic traffic = new DirectTraffic((client, server) -> false);
  private final List<DirectUse> uses = new ArrayList<>();
  private final SocketSample beforeRestart = publishedAt(1);
  private final SocketSample afterRestart = publishedAt(2);

  /** A port on which this machine listens would make a report that of a server. */
  private int clientPort = 10;

  private SocketSample publishedAt(int port) {
    var addresses =
        List.of(new InetSocketAddress(CONTAINER, 0), new InetSocketAddress(LOOPBACK, port));
    var db = NodeSockets.unread(NodeSockets.View.HIDDEN).at(addresses);
    return new SocketSample(local, Map.of("db", db), any -> false);
  }

  private void close(String client, InetSocketAddress server) {
    var time = new Interval(0, 1);
    var from = new InetSocketAddress(client, clientPort++);
    var report = new SocketReport(true, true, from, server, 9, time, time);
    traffic.in(report, beforeRestart).forEach(uses::add);
  }

  private void useDirectly() {
    close(ENGINE, new InetSocketAddress(CONTAINER, 5432));
  }

  private void usePublishedPort(int port) {
    close(LOOPBACK, new InetSocketAddress(LOOPBACK, port));
    useDirectly();
  }

  @Test
  void a_port_that_is_published_between_two_samples_explains_its_connections() {
    usePublishedPort(1);
    usePublishedPort(2);
    usePublishedPort(2);
    uses.addAll(traffic.atNewAddresses(afterRestart));

    assertThat(uses)
        .filteredOn(use -> use.kind() == DirectUse.Kind.SHORT)
        .map(DirectUse::target)
        .containsExactly("port 1", "port 2", "port 2");
    assertThat(traffic.beyondPortMapper("db")).isZero();
  }

  @Test
  void it_explains_each_connection_once_and_no_other() {
    usePublishedPort(2);
    close(LOOPBACK, new InetSocketAddress(LOOPBACK, 3));
    useDirectly();

    assertThat(traffic.atNewAddresses(afterRestart)).hasSize(1);
    assertThat(traffic.atNewAddresses(afterRestart)).isEmpty();
    assertThat(traffic.beyondPortMapper("db")).isOne();
  }
}
