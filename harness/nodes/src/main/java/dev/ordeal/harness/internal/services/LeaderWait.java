package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.time.RunClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Waits for the leader of a service.
 *
 * @param nodes the nodes of the service
 */
record LeaderWait(ServiceHost host, List<Node> nodes, Leadership leadership) {
  private static final Duration POLL = Duration.ofMillis(100);

  /** Polls for the service's start timeout. A query that throws counts as finding no leader. */
  Node await() throws InterruptedException {
    long began = RunClock.nanoTime();
    while (true) {
      RuntimeException failure = null;
      try {
        Optional<Node> leader = leadership.leader();
        if (leader.isPresent()) {
          return leader.get();
        }
      } catch (RuntimeException notYet) {
        failure = notYet;
      }
      if (RunClock.nanoTime() - began > host.startTimeout().toNanos()) {
        throw failure == null
            ? new SetupFailure(noLeader())
            : new SetupFailure(noLeader(), failure);
      }
      Waiting.pause(POLL);
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for a leader");
      }
    }
  }

  private String noLeader() {
    return "no leader among %s after %d ms: see their logs, or raise .startTimeout(...)"
            .formatted(nodes, host.startTimeout().toMillis())
        + nodes.stream()
            .flatMap(node ->
                host.lastLeaderResponse(node).map(last -> "\n  " + node + ": " + last).stream())
            .collect(Collectors.joining());
  }
}
