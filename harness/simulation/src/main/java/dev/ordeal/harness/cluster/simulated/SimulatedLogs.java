package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import java.util.Optional;
import java.util.function.Consumer;

/** The logs of the simulated nodes. A listener receives each line at once, so it misses none. */
record SimulatedLogs(SimulatedCluster cluster) implements WholeLogs {
  @Override
  public Following follow(Node node, Consumer<String> line) {
    return cluster.member(node).follow(line);
  }

  @Override
  public Reading read(Node node, boolean fromStart, Consumer<String> line) {
    Following following = cluster.member(node).read(fromStart, line);
    return new Reading() {
      @Override
      public void catchUp() {}

      @Override
      public Optional<String> finish() {
        close();
        return Optional.empty();
      }

      @Override
      public void close() {
        following.close();
      }
    };
  }
}
