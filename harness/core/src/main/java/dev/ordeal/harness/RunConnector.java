package dev.ordeal.harness;

import dev.ordeal.harness.client.Client;
import java.util.Optional;
import java.util.Set;

/**
 * A connector whose clients share state that must be new for each run, such as a database table. A
 * trial calls {@link #forRun} at the start of every run.
 */
public interface RunConnector extends Client.Connector {

  /** Returns a connector that opens the clients of one run. */
  Client.Connector forRun();

  /**
   * Returns the lower-case words of the SQL queries of this run's observers, if it has observers.
   */
  default Optional<Set<String>> queriedWords() {
    return Optional.empty();
  }

  /**
   * Returns whether a run is checked correctly on a system that has the data of earlier runs. An
   * exploration then reuses its cluster. The default is false.
   */
  default boolean toleratesOldData() {
    return false;
  }

  /** Notifies the connector of one run that a fault begins or ends. */
  default void onFault() {}

  /** Returns whether a limit may have cut off an observer's latest result in this run. */
  default boolean mayBeCutOff(String observer) {
    return false;
  }
}
