package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance;
import dev.ordeal.harness.cluster.Probes.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Conformance tests for backends whose nodes connect directly to each other and whose links are cut
 * by a packet filter.
 */
public abstract class PacketConformance {
  private Cluster cluster;
  private ClusterDriver on;
  private Node n1;
  private Node n2;
  private Node n3;

  @BeforeEach
  void open() throws Exception {
    cluster = standing().take();
    on = standing().driver();
    n1 = on.node(1);
    n2 = on.node(2);
    n3 = on.node(3);
  }

  @AfterEach
  void giveBack() throws Exception {
    standing().giveBack();
  }

  /** Returns the cluster of three test nodes that all tests share. */
  protected abstract ReusedCluster standing();

  private Network network() {
    return cluster.capability(Network.class).orElseThrow();
  }

  private static Grudge apart() {
    return Grudge.between(List.of(List.of("n1"), List.of("n2", "n3")));
  }

  @ParameterizedTest
  @EnumSource(Cut.class)
  void an_isolated_node_receives_from_no_peer_but_still_responds_to_clients(Cut style)
      throws Exception {
    on.sendUntilReceived(n1, n2, "before");
    var cut = network().cut(apart(), style);
    for (int round = 0; round < 5; round++) {
      on.sendMessage(n1, n2, "out");
      on.sendMessage(n2, n1, "in");
      on.sendUntilReceived(n2, n3, "within " + round);
    }
    assertThat(on.received(n1)).doesNotContain("in");
    assertThat(on.received(n2)).doesNotContain("out");
    cut.lift();
    on.sendUntilReceived(n2, n1, "in again");
    on.sendUntilReceived(n1, n2, "out again");
  }

  @Test
  void a_probe_sees_a_cut_link_from_the_node_that_it_begins_at() {
    var probes = cluster.capability(Probes.class).orElseThrow();
    var links = List.of(new Link("n1", "n2"), new Link("n2", "n3"), new Link("clients", "n1"));
    var generous = Duration.ofSeconds(20);
    assertThat(probes.links(links, 1, generous).values())
        .hasSize(3)
        .allMatch(reply -> reply.answer() == Answer.ANSWERED);
    network().cut(apart(), Cut.BLACKHOLE);
    assertThat(probes.links(links, 1).get(links.get(0)).answer()).isEqualTo(Answer.SILENT);
    assertThat(probes.links(links.subList(1, 2), 1, generous).get(links.get(1)).answer())
        .isEqualTo(Answer.ANSWERED);
    network().heal();
    network().cut(apart(), Cut.REFUSE);
    assertThat(probes.links(links, 1, generous).get(links.get(0)).answer())
        .isEqualTo(Answer.REFUSED);
  }

  @Test
  void a_cut_outlasts_a_restart_of_the_node_that_it_silences() throws Exception {
    network().cut(apart(), Cut.BLACKHOLE);
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(n1);
    processes.start(n1);
    for (int round = 0; round < 5; round++) {
      on.sendMessage(n2, n1, "in");
      on.sendUntilReceived(n2, n3, "within " + round);
    }
    assertThat(on.received(n1)).isEmpty();
    network().heal();
    on.sendUntilReceived(n2, n1, "in again");
  }

  /** Probes both directions throughout each restart. A refused probe ends at once. */
  @Test
  void a_partition_has_no_gap_while_either_end_restarts() throws Exception {
    var probes = cluster.capability(Probes.class).orElseThrow();
    var processes = cluster.capability(Processes.class).orElseThrow();
    var links = List.of(new Link("n1", "n2"), new Link("n2", "n1"));
    for (var node : List.of(n1, n2)) {
      network().cut(apart(), Cut.REFUSE);
      processes.kill(node);
      var start = CompletableFuture.runAsync(() -> processes.start(node));
      for (boolean isUp = false; !isUp; ) {
        isUp = start.isDone();
        assertThat(probes.links(links, 1).values())
            .hasSize(2)
            .noneMatch(reply -> reply.answer() == Answer.ANSWERED);
      }
      start.join();
      network().heal();
      on.eventually(
          "both ends respond after the restart of " + node.name(),
          () -> probes.links(links, 1).values().stream().filter(this::isResponse).count() == 2);
    }
  }

  private boolean isResponse(Probes.Reply reply) {
    return reply.answer() == Answer.ANSWERED;
  }

  @Test
  void a_killed_node_refuses_and_a_paused_node_is_silent() throws Exception {
    var probes = cluster.capability(Probes.class).orElseThrow();
    var processes = cluster.capability(Processes.class).orElseThrow();
    on.eventually("n1 responds", () -> isResponse(probes.node(n1)));

    processes.pause(n1);
    assertThat(probes.node(n1).answer()).isEqualTo(Answer.SILENT);

    processes.resume(n1);
    processes.kill(n1);
    assertThat(probes.node(n1).answer()).isNotEqualTo(Answer.ANSWERED);
    assertThat(probes.links(List.of(new Link("n2", "n1")), 1, Duration.ofSeconds(20)).values())
        .extracting(Probes.Reply::answer)
        .containsExactly(Answer.REFUSED);
  }

  @Test
  void traffic_is_observed_even_if_it_is_dropped() throws Exception {
    var traffic = cluster.capability(Traffic.class).orElseThrow();
    network().cut(apart(), Cut.BLACKHOLE);
    var monitor = traffic.since(Duration.ZERO);
    on.sendMessage(n2, n1, "in");
    on.eventually("it is heard", () -> monitor.heard().contains(new Link("n2", "n1")));
    assertThat(monitor.heard()).doesNotContain(new Link("n3", "n2"));
    assertThat(traffic.ever()).contains(new Link("n2", "n1"));
  }

  @Test
  void unsupported_link_faults_are_reported() {
    assertThat(network().objection(new Disturbance.Severed(Cut.REFUSE))).isEmpty();
    assertThat(network().objection(new Disturbance.Slowed(Duration.ofMillis(1), Duration.ZERO)))
        .hasValueSatisfying(why -> assertThat(why).contains("packet filter", "without packets()"));
  }

  @Test
  void client_links_support_faults_other_than_partitions() {
    var link = new Link(Network.CLIENTS, "n1");
    var reset = new Disturbance.Resetting();
    var probes = cluster.capability(Probes.class).orElseThrow();
    var timeout = Duration.ofSeconds(20);
    assertThat(network().objection(Set.of(link, new Link("n1", "n2")), reset)).isPresent();
    assertThat(network().objection(Set.of(link), reset)).isEmpty();

    var fault = network().impose(Set.of(link), reset);
    assertThat(probes.links(List.of(link), 1, timeout).get(link).answer()).isEqualTo(Answer.RESET);
    fault.lift();
    assertThat(probes.links(List.of(link), 1, timeout).get(link)).matches(this::isResponse);
  }
}
