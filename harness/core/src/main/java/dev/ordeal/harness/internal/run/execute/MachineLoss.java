package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.internal.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Ends a run, once, when a machine of its cluster is lost. */
final class MachineLoss {
  private static final Duration LOOK = Duration.ofMillis(200);

  private final Optional<Machines> machines;
  private long began;
  private boolean isReported;

  MachineLoss(Cluster cluster) {
    this.machines = cluster.capability(Machines.class);
  }

  /** Marks the instant from which the times of the history count. */
  void begin() {
    began = System.nanoTime();
  }

  boolean hasHappened() {
    return machines.flatMap(Machines::lost).isPresent();
  }

  /** Throws {@link MachineLost} if a machine has been lost, unless that was thrown before. */
  void check() {
    if (!isReported) {
      var lost = machines.flatMap(Machines::lost);
      isReported = lost.isPresent();
      if (lost.isPresent()) {
        throw lost(lost.get());
      }
    }
  }

  /**
   * Returns a {@link MachineLost} if a lost machine explains the failure, or else the failure
   * itself. Losing a machine causes other errors before the loss is confirmed, so this method waits
   * until every machine either responds or is declared lost.
   */
  Throwable explained(Throwable failure) {
    var all = machines.orElse(null);
    if (all == null || isReported) {
      return failure;
    }
    while (!all.areAllThere() && all.lost().isEmpty()) {
      Waiting.pause(LOOK);
    }
    return all.lost().<Throwable>map(this::lost).orElse(failure);
  }

  private MachineLost lost(Machines.Lost lost) {
    var nodes = machines.orElseThrow().nodes().getOrDefault(lost.machine(), Set.of());
    return MachineLost.of(lost, nodes, began);
  }
}
