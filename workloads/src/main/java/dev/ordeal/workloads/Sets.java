package dev.ordeal.workloads;

import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;

/**
 * A workload for grow-only sets, such as tags, members or orders. Clients add unique integers and
 * read the whole set.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code add}</td><td>an element</td><td></td><td></td></tr>
 * <tr><td>{@code read}</td><td></td><td>{@code [element, ...]}, in any order</td><td></td></tr>
 * </table>
 *
 * <p>A read returns null if the set does not exist.
 *
 * <p>There are two guarantees to choose from. {@link #durable} requires that, after the final heal,
 * every acknowledged element is present exactly once, and that no read returns an element that was
 * never added. {@link #linearizable} also requires that every read contains all elements
 * acknowledged before it began.
 */
public final class Sets {
  private Sets() {}

  /**
   * Returns a workload that checks that no element is lost or duplicated, and that no read returns
   * an element that was never added.
   */
  public static Workload durable(Client.Connector connector) {
    return new Workload(
        "set",
        connector,
        Growing.by("add"),
        Growing.finalPhase("add", "read"),
        "set-durable",
        ServiceCheckers.durableSet());
  }

  /**
   * Returns a workload that checks the guarantees of {@link #durable}, and that every read contains
   * all elements acknowledged before it began.
   */
  public static Workload linearizable(Client.Connector connector) {
    return new Workload(
        "set",
        connector,
        Growing.by("add"),
        Growing.finalPhase("add", "read"),
        "set-linearizable",
        ServiceCheckers.linearizableSet());
  }
}
