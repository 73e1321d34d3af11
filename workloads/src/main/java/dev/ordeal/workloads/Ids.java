package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.invoke;

import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.UniqueIds;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import java.time.Duration;
import java.util.List;

/**
 * A workload for generators of unique ids, such as order numbers, sequences or keys.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code generate}</td><td></td><td>an id</td><td></td></tr>
 * </table>
 */
public final class Ids {
  private static final Duration PACE = Duration.ofMillis(3);

  private Ids() {}

  /** Returns a workload that checks that no id is issued twice. */
  public static Workload unique(Client.Connector connector) {

    return new Workload(
        "ids",
        connector,
        invoke("generate").repeat().stagger(PACE),
        Polling.repeatable(any -> List.of(FinalRead.of(Op.invoke("generate")))),
        "linearizable-unique-ids",
        Linearizable.of(new UniqueIds()));
  }
}
