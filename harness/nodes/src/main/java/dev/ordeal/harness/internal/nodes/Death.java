package dev.ordeal.harness.internal.nodes;

import dev.ordeal.harness.cluster.internal.capabilities.LastWords;
import dev.ordeal.results.internal.secrets.Secrets;
import java.time.Instant;
import java.util.List;

/**
 * A record of a node that exited unexpectedly after it had become ready.
 *
 * @param how describes the exit, as the rest of a sentence that begins with the node's name
 * @param log the last lines of the node's log
 */
public record Death(String node, Instant at, String how, List<String> log) {
  /** Copies the log, without credentials. */
  public Death {
    log = log.stream().map(Secrets::redact).toList();
  }

  /** Returns one line for the user. */
  public String text() {
    return LastWords.of(node, how, log);
  }
}
