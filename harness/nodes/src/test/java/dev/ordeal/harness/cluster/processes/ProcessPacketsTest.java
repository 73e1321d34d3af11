package dev.ordeal.harness.cluster.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.PacketConformance;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.processes.internal.NodeNetwork;
import dev.ordeal.harness.cluster.processes.internal.PacketSupport;
import dev.ordeal.harness.internal.packets.PacketNetwork;
import dev.ordeal.harness.internal.packets.ShellProbe;
import dev.ordeal.harness.internal.platform.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the packet filter conformance tests on child processes that each have their own network
 * address.
 */
@Tag("ci")
class ProcessPacketsTest extends PacketConformance {
  private static final ReusedCluster STANDING =
      new ReusedCluster(ProcessBackend.of(3, TestNodes.command()).packets());

  @BeforeAll
  static void require() {
    var problem = PacketSupport.problem();
    if ("required".equals(System.getProperty("ordeal.containers"))) {
      assertThat(problem).as("what keeps nodes from having addresses").isEmpty();
    }
    assumeTrue(problem.isEmpty(), problem::orElseThrow);
  }

  @Override
  protected ReusedCluster standing() {
    return STANDING;
  }

  @ParameterizedTest
  @EnumSource(Cut.class)
  void a_cut_stops_udp(Cut style) {
    try (var own = NodeNetwork.open(List.of("n1", "n2"), Platform.current())) {
      var network = new PacketNetwork(new NoClientLinks(), own.namespaces());
      var cut = network.impose(Set.of(new Link("n1", "n2")), new Disturbance.Severed(style));
      assertThat(datagramsDeliveredAfterSending(own)).isZero();
      cut.lift();
      assertThat(datagramsDeliveredAfterSending(own)).isPositive();
    }
  }

  /** No socket is bound, so the receiver counts each datagram that passes its filter as NoPorts. */
  private static long datagramsDeliveredAfterSending(NodeNetwork own) {
    var send = "echo > /dev/udp/" + own.address("n2") + "/9";
    assertThat(own.namespaces().get("n1").shell().run(send).code()).isZero();
    var counters = own.namespaces().get("n2").shell().run("grep '^Udp: [0-9]' /proc/net/snmp");
    return Long.parseLong(counters.output().split(" ", -1)[2]);
  }

  @Test
  void a_probe_that_cannot_run_is_no_evidence_of_a_fault() {
    var own = NodeNetwork.open(List.of("n1"), Platform.current());
    var shell = own.namespaces().get("n1").shell();
    var closedPort = new HostPort(own.address("n1"), 9);
    try (own) {
      assertThat(ShellProbe.send(shell, closedPort, Question.ours(), Duration.ofSeconds(10)))
          .hasValueSatisfying(reply -> assertThat(reply.answer()).isEqualTo(Answer.REFUSED));

      var noAddress = new HostPort("", 9);
      assertThat(ShellProbe.send(shell, noAddress, Question.ours(), Duration.ofSeconds(10)))
          .isEmpty();
    }
    await().until(() -> shell.ending().isPresent());
    assertThatIllegalStateException()
        .isThrownBy(() -> ShellProbe.send(shell, closedPort, Question.ours(), Duration.ZERO))
        .withMessageContaining("namespace of n1 has exited");
  }

  private static final class NoClientLinks implements Network {
    @Override
    public Imposed impose(Set<Link> links, Disturbance disturbance) {
      throw new AssertionError("no client link is cut");
    }

    @Override
    public void heal() {}
  }

  @AfterAll
  static void close() {
    STANDING.close();
  }
}
