package dev.ordeal.workloads;

import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.Written;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * A workload for consensus on single values, such as the leader of a term, the next configuration,
 * or the outcome of a transaction. There are many independent slots. A client proposes a value for
 * a slot and learns the value that was decided.
 *
 * <p>A client must implement this operation:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code decide}</td><td>{@code [slot proposal]}</td>
 * <td>{@code [slot decision]}; the decision may be another client's proposal</td>
 * <td>the proposal was not and will never be decided</td></tr>
 * </table>
 *
 * <p>Most proposals are for new slots, so that several clients propose concurrently. The others
 * revisit a slot that was decided earlier. After the final heal, every node is polled for every
 * slot.
 */
public final class Decisions {
  private static final double PER_SECOND = 200;

  /** Each slot is hot for 120 ms, and receives about 16 proposals in that time. */
  private static final MovingKeys SLOTS = MovingKeys.allHot(25, 3);

  private static final double REPEAT_PROBABILITY = 0.3;

  private Decisions() {}

  /**
   * Returns a workload that checks agreement and validity: all clients learn the same decision for
   * a slot, and that decision was proposed by a client.
   */
  public static Workload of(Client.Connector connector) {
    return new Workload(
        "decisions",
        connector,
        Numbered.ops(Decisions::proposal).rate(PER_SECOND),
        Polling.of(Decisions::finalReads),
        "decisions",
        ServiceCheckers.decisions());
  }

  private static Op proposal(RandomGenerator random, long number, Context context) {
    long slot =
        random.nextDouble() < REPEAT_PROBABILITY
            ? SLOTS.any(context, random)
            : SLOTS.anyHot(context, random);
    return Op.invoke("decide", List.of(slot, number));
  }

  /** A client learns a decision by proposing; -1 is a value that was not proposed before. */
  private static List<FinalRead> finalReads(Written written) {
    return SLOTS
        .all(written.time())
        .filter(written::mayHold)
        .map(slot ->
            FinalRead.until(
                Op.invoke("decide", List.of(slot, -1L)), pair -> Written.part(pair, 1) != null))
        .toList();
  }
}
