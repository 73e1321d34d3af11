package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.history.History;
import dev.ordeal.results.run.internal.JudgedPart;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Aborts a trial after a machine that hosts nodes has become unreachable. The loss is a failure
 * neither of the system under test nor of the harness. Only the history up to the machine's last
 * response is checked.
 */
final class MachineLost extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long lastContact;

  private MachineLost(String message, long lastContact) {
    super(message);
    this.lastContact = lastContact;
  }

  /**
   * Creates the exception for a lost machine.
   *
   * @param nodes the nodes that ran on the machine
   * @param began the start of the trial, as a {@link System#nanoTime} value
   */
  static MachineLost of(Machines.Lost lost, Set<String> nodes, long began) {
    long lastContact = Math.max(0, lost.heard() - began);
    var text =
        "machine %s was lost %.1f s into the trial, with %s on it: %s"
            .formatted(
                lost.machine(),
                lastContact / (double) TimeUnit.SECONDS.toNanos(1),
                nodes.isEmpty() ? "no node" : String.join(" and ", nodes),
                lost.why());
    return new MachineLost(text, lastContact);
  }

  /** Returns the part of the history before the machine was lost. */
  JudgedPart trusted() {
    return new JudgedPart(lastContact);
  }

  /** Returns why the run is incomplete. */
  Gap finding(History history) {
    String text = "%s; only the %,d operations before that were checked. Run the trial again";
    return new Gap(
        Gap.Cause.INTERRUPTED,
        text.formatted(getMessage(), trusted().in(history).operations().count()));
  }
}
