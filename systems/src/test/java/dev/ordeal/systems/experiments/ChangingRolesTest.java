package dev.ordeal.systems.experiments;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.history.FailureCause;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.port.Host;
import dev.ordeal.systems.port.Message;
import dev.ordeal.systems.port.NodeProgram;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Stores;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the list accuses no node whose role changes legally. The store is in the test. */
@Tag("ci")
class ChangingRolesTest {
  private static final String PREFERRED = "n2";
  private static final long SILENCE = ofMillis(500).toNanos();

  @TempDir private Path folder;
  private final Map<Long, Long> store = new HashMap<>();
  private String leader = "n1";

  /** The preferred node takes over when it returns, and gives way when it is cut off. */
  private final class Member implements NodeProgram {
    private String name = "";
    private Runnable onMessage = () -> {};
    private long heard;

    @Override
    public void start(Host host) {
      name = host.name();
      leader = "n1";
      store.clear();
      onMessage =
          () -> {
            leader = name.equals(PREFERRED) && host.now() - heard > SILENCE ? name : leader;
            heard = host.now();
          };
      beat(host);
    }

    private void beat(Host host) {
      leader = leads() && host.now() - heard > SILENCE ? "n3" : leader;
      host.nodes().stream()
          .filter(peer -> !peer.equals(name))
          .forEach(peer -> host.send(peer, Map.of("type", "heartbeat")));
      host.after(ofMillis(100), () -> beat(host));
    }

    @Override
    public void receive(Message message) {
      onMessage.run();
    }

    @Override
    public boolean leads() {
      return name.equals(leader);
    }
  }

  private Client client(Node node, Predicate<String> serves) {
    Client own = Clients.store(store::get, store::put);
    return op -> serves.test(node.name()) ? own.invoke(op) : op.fail(FailureCause.ERROR, "standby");
  }

  private Trial list(Predicate<String> serves) {
    return Trial.named("roles")
        .seed(1)
        .store(RunStore.at(folder).withoutReports())
        .quiet()
        .on(Clusters.simulated(3, Member::new))
        .workload(Stores.of(node -> client(node, serves)).pace(50, 10).linearizable())
        .reactionTime(ofSeconds(1))
        .allExperiments();
  }

  private void assertPasses(String experiment, Trial list) {
    Run run = ExperimentSelection.only("cluster: " + experiment, list::run).assertValid();

    assertThat(run.details()).containsPattern("passed .*" + experiment);
    assertThat(leader).isEqualTo(PREFERRED);
  }

  @Test
  void a_flapping_follower_may_be_the_preferred_leader() {
    assertPasses("flap the links of a follower", list(any -> true).survivesLossOf(1));
  }

  @Test
  void a_former_leader_may_return_errors() {
    assertPasses("isolate a follower", list(node -> node.equals(leader)));
  }

  @Test
  void a_declared_standby_may_stop_serving() {
    Trial list = list(node -> !node.equals("n3") || !leader.equals(PREFERRED));

    assertPasses("isolate a follower", list.standbys("n3"));
  }
}
