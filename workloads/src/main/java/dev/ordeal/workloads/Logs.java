package dev.ordeal.workloads;

import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;

/**
 * A workload for append-only logs, such as event streams or audit trails. Clients append unique
 * integers and read the whole log. For consumers that poll from an offset, use {@link OffsetLogs}.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code append}</td><td>an entry</td><td></td><td></td></tr>
 * <tr><td>{@code read}</td><td></td><td>{@code [entry, ...]}, oldest first</td><td></td></tr>
 * </table>
 *
 * <p>A read returns null if the log does not exist.
 *
 * <p>There are two guarantees to choose from. {@link #durable} requires that, after the final heal,
 * every acknowledged entry is present exactly once; that entries are in the order in which they
 * were appended; and that all reads agree on the order. {@link #linearizable} also requires that
 * every read contains all entries acknowledged before it began.
 */
public final class Logs {
  private Logs() {}

  /** Returns a workload that checks that no entry is lost, duplicated or reordered. */
  public static Workload durable(Client.Connector connector) {
    return new Workload(
        "log",
        connector,
        Growing.by("append"),
        Growing.finalPhase("append", "read"),
        "log-durable",
        ServiceCheckers.durableLog());
  }

  /**
   * Returns a workload that checks that no entry is lost, duplicated or reordered, and that every
   * read contains all entries acknowledged before it began.
   */
  public static Workload linearizable(Client.Connector connector) {
    return new Workload(
        "log",
        connector,
        Growing.by("append"),
        Growing.finalPhase("append", "read"),
        "log-linearizable",
        ServiceCheckers.linearizableLog());
  }
}
