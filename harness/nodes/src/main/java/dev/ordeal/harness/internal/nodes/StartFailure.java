package dev.ordeal.harness.internal.nodes;

import dev.ordeal.results.internal.secrets.Secrets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a node did not start.
 *
 * @param reason describes the failure, as the rest of a sentence that begins with the node's name
 * @param explanation the text that follows the reason in the message: hints, the node's log and its
 *     command line
 * @param thrown the exception from the backend, if one caused the failure
 */
record StartFailure(
    String node,
    Kind kind,
    String reason,
    String explanation,
    List<String> log,
    @Nullable Throwable thrown) {

  /** The kinds of failure, the most likely root cause first. */
  enum Kind {
    /** The harness or the machine is at fault, and nothing is known of the system. */
    HARNESS,
    /** The node ended by itself. */
    EXITED,
    /** The node runs, but is not ready. */
    NOT_READY
  }

  static StartFailure ofHarness(String node, String reason, @Nullable Throwable thrown) {
    return new StartFailure(node, Kind.HARNESS, "cannot start: " + reason, "", List.of(), thrown);
  }

  String message() {
    return Secrets.redact(node + " " + reason + explanation);
  }

  /** Returns the failures for which the harness or the machine is to blame. */
  static List<StartFailure> ofHarness(List<StartFailure> failures) {
    return failures.stream().filter(failure -> failure.kind() == Kind.HARNESS).toList();
  }
}
