package dev.ordeal.harness.internal.containers.nodes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.nodes.ReadyQuestion;
import dev.ordeal.results.internal.secrets.CommandText;
import java.time.Duration;
import java.util.List;

/**
 * A command that succeeds in a container that is ready.
 *
 * @param timeout the time after which one attempt counts as failed
 */
public record HealthCheck(List<String> command, Duration timeout) {
  private static final Duration POLL = Duration.ofMillis(200);

  /** Makes one attempt, and throws {@link ReadyQuestion.NotYet} if it fails. */
  void require(Node node, NodeContainer container) {
    long deadline = System.nanoTime() + timeout.toNanos();
    var attempt =
        new ReadyQuestion(
            node, any -> container.tryExec(command.toArray(String[]::new)).isPresent());
    boolean hasPassed = attempt.passes(deadline, () -> false);
    boolean isLate = System.nanoTime() - deadline >= 0;
    if (!hasPassed || isLate) {
      Waiting.pause(POLL);
      throw new ReadyQuestion.NotYet(
          "its health check "
              + CommandText.of(command)
              + (isLate ? " exceeds its timeout of " + timeout.toMillis() + " ms" : " fails"));
    }
  }
}
