package dev.ordeal.systems.experiments;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a check gives a replica time to catch up. The set is in the test. */
class CatchingUpTest {
  @TempDir private Path folder;
  private final List<Long> elements = new ArrayList<>();
  private int laggingReads;

  /** The last node returns one stale read, fails for a while, and then has caught up. */
  private List<Long> read(Node node) throws ConnectException {
    if (!node.name().equals("n3") || elements.isEmpty() || ++laggingReads > 4) {
      return elements;
    } else if (laggingReads == 1) {
      return List.of();
    }
    throw new ConnectException("it is rebuilding its data");
  }

  @Test
  void a_read_before_the_check_does_not_decide() {
    var site = new Site(1, folder, folder.resolve("data"));
    try (Cluster open = Clusters.simulated(3, Systems.named("raft", Map.of())).open(site)) {
      Run run =
          Trial.named("lag")
              .seed(1)
              .store(RunStore.at(folder.resolve("runs")).withoutReports())
              .quiet()
              .on(open)
              .workload(Sets.durable(node -> Clients.set(elements::add, () -> read(node))))
              .allExperiments()
              .exclude("*", "only the baseline")
              .run();

      assertThat(laggingReads).isGreaterThan(4);
      assertThat(run.verdict().anomalies()).isEmpty();
    }
  }
}
