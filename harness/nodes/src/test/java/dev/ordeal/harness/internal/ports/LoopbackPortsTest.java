package dev.ordeal.harness.internal.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.ordeal.testing.ProcessStarts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class LoopbackPortsTest {

  @Test
  void ports_are_free_different_and_below_the_ephemeral_ones() throws Exception {
    var seen = new HashSet<Integer>();
    try (var ours = new LoopbackPorts();
        var theirs = new LoopbackPorts()) {
      for (int i = 0; i < 50; i++) {
        assertThat(seen.add(ours.take().port())).isTrue();
        assertThat(seen.add(theirs.take().port())).isTrue();
      }
      for (int port : seen) {
        assertThat(port).isBetween(1_024, 32_767);
        new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1")).close();
      }
    }
  }

  @Test
  void a_port_in_use_is_skipped() throws Exception {
    int next;
    try (var ports = new LoopbackPorts()) {
      next = ports.take().port() + 1;
    }
    try (var taken = new ServerSocket(next, 1, InetAddress.getByName("127.0.0.1"));
        var ports = new LoopbackPorts()) {
      assertThat(ports.take().port()).isNotEqualTo(taken.getLocalPort());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void a_port_is_free_although_processes_start_meanwhile() throws Throwable {
    ProcessStarts.repeatMeanwhile(() -> {
      try (var ports = new LoopbackPorts();
          var server = SocketChannel.open()) {
        server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        var address = new InetSocketAddress(LoopbackPorts.HOST, ports.take().port());
        assertThatNoException().isThrownBy(() -> server.bind(address));
      }
    });
  }

  /** Two allocators in one JVM look the same to the kernel as allocators in two JVMs. */
  @Test
  void concurrent_callers_get_different_ports() throws Exception {
    var seen = new HashSet<Integer>();
    try (var ours = new PortBlocks();
        var theirs = new PortBlocks()) {
      for (int i = 0; i < PortBlocks.BLOCK + 100; i++) {
        assertThat(seen.add(next(ours, seen))).isTrue();
        assertThat(next(theirs, Set.of())).isNotIn(seen);
      }
    }
  }

  private static int next(PortBlocks blocks, Set<Integer> taken) {
    return blocks.next(port -> !taken.contains(port)).orElseThrow();
  }
}
