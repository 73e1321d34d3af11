package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.LastWords;
import java.time.Instant;
import java.util.List;

/**
 * An unrequested exit of a node that had been ready.
 *
 * @param how completes a sentence that begins with the node's name
 * @param log the end of its log
 */
public record Death(String node, Instant at, String how, List<String> log) {
  /** Copies the log. */
  public Death {
    log = List.copyOf(log);
  }

  /** Returns one line for the user. */
  public String text() {
    return LastWords.of(node, how, log);
  }
}
