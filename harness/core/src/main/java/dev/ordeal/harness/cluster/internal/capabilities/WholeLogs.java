package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Logs that can be read without missing a line, as a proof of a line's absence requires. */
public interface WholeLogs extends Logs {
  /**
   * Begins a marker of the harness in a log file, after its time, that reports lost lines. The
   * reason follows.
   */
  String LOSS = "lines were lost: ";

  /**
   * The hook of a {@link Site} that tells a backend whose logs will be searched.
   *
   * @param selections the names of nodes or services for each pattern; an empty list selects all
   */
  record Searched(List<List<String>> selections) {
    /** Returns whether the log of a node of a service will be searched. */
    public boolean includes(String service, String node) {
      return selections.stream()
          .anyMatch(names -> names.isEmpty() || names.contains(service) || names.contains(node));
    }
  }

  /** A subscription that knows whether it is complete. */
  interface Reading extends Following {
    /** Returns when the listener has received all complete lines so far. */
    void catchUp();

    /**
     * Passes on the rest, even a line without its line break, and ends the subscription.
     *
     * @return why the listener may have missed lines, as a clause
     */
    Optional<String> finish();
  }

  /**
   * Subscribes as {@link #follow} does.
   *
   * @param fromStart whether the listener first receives the lines since the cluster was opened
   */
  Reading read(Node node, boolean fromStart, Consumer<String> line);
}
