package dev.ordeal.harness.cluster.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.LinkConformance;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Network.Disturbance.Resetting;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodeConformance;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.ReusedCluster;
import dev.ordeal.harness.cluster.SimultaneousKillConformance;
import dev.ordeal.harness.cluster.Traffic;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/**
 * Runs the link and node conformance tests on containers. Subclasses choose where the containers
 * run.
 */
abstract class ContainersConformance {

  /** Returns the backend under test, with this number of test nodes. */
  abstract Backend backend(int nodes);

  /** Returns the three-node cluster that most tests share. */
  abstract ReusedCluster standing();

  /** Tests what a port mapper between this JVM and the containers could distort. */
  @Nested
  class Connections {
    private Cluster cluster;
    private Node n1;

    @BeforeEach
    void take() throws IOException {
      cluster = standing().take();
      n1 = cluster.nodes().get(0);
    }

    @AfterEach
    void giveBack() throws Exception {
      standing().giveBack();
    }

    private void assertRefused() {
      var address = n1.address();
      assertThatThrownBy(() -> new Socket(address.getAddress(), address.getPort()).close())
          .isInstanceOf(ConnectException.class);
    }

    @Test
    void a_killed_node_refuses_clients_and_does_not_respond_to_probes() {
      var probes = cluster.capability(Probes.class).orElseThrow();
      assertThat(probes.reachesDirectly(n1)).isTrue();

      cluster.capability(Processes.class).orElseThrow().kill(n1);

      assertRefused();
      assertThat(probes.node(n1).answer()).isIn(Answer.REFUSED, Answer.RESET);
    }

    @Test
    void a_refusing_client_link_refuses_connections() throws Exception {
      var link = Set.of(new Link(Network.CLIENTS, "n1"));
      var network = cluster.capability(Network.class).orElseThrow();

      var cut = network.impose(link, new Severed(Cut.REFUSE));
      assertRefused();

      cut.lift();
      assertThat(standing().driver().call(n1, Map.of("type", "ping"))).isNotEmpty();
    }

    @Test
    void a_probe_sees_a_resetting_link() {
      var link = new Link("n1", "n2");
      cluster.capability(Network.class).orElseThrow().impose(Set.of(link), new Resetting());

      assertThat(probe(link)).isEqualTo(Answer.RESET);
    }

    @Test
    void a_probe_is_not_counted_as_traffic() throws Exception {
      var link = new Link(Network.CLIENTS, "n1");
      var traffic = cluster.capability(Traffic.class).orElseThrow().since(Duration.ZERO);

      assertThat(probe(link)).isEqualTo(Answer.ANSWERED);
      assertThat(traffic.heard()).doesNotContain(link);

      standing().driver().call(n1, Map.of("type", "ping"));
      assertThat(traffic.heard()).contains(link);
    }

    private Answer probe(Link link) {
      var probes = cluster.capability(Probes.class).orElseThrow();
      var replies = probes.links(List.of(link), 1, Duration.ofSeconds(30));
      return Objects.requireNonNull(replies.get(link)).answer();
    }
  }

  @Nested
  class Links extends LinkConformance {
    @Override
    protected Backend backend(int nodes) {
      return ContainersConformance.this.backend(nodes);
    }

    @Override
    protected Optional<ReusedCluster> standing() {
      return Optional.of(ContainersConformance.this.standing());
    }
  }

  @Nested
  class Kills extends SimultaneousKillConformance {
    @Override
    protected Backend backend(int nodes) {
      return ContainersConformance.this.backend(nodes);
    }

    @Override
    protected Optional<ReusedCluster> standing() {
      return Optional.of(ContainersConformance.this.standing());
    }
  }

  @Nested
  class Nodes extends NodeConformance {
    @Override
    protected Backend backend(int nodes) {
      return ContainersConformance.this.backend(nodes);
    }

    @Override
    protected Optional<ReusedCluster> standing() {
      return Optional.of(ContainersConformance.this.standing());
    }
  }
}
