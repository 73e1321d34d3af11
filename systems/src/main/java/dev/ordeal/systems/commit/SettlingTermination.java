package dev.ordeal.systems.commit;

import dev.ordeal.systems.port.Bodies;
import java.util.HashSet;
import java.util.Set;

/**
 * A termination protocol for two-phase commit, by which a participant that is in doubt obtains a
 * decision even if the coordinator is down. The participant queries the coordinator first. If the
 * voting period has passed without a decision, the participant proposes abort to the replicated
 * register that stores the transaction's decision. The value that the register then holds is the
 * decision for all participants.
 */
final class SettlingTermination implements Termination {
  private final NodeContext context;
  private final RegisterDecisionLog decisions;
  private final Set<TxnId> settling = new HashSet<>();

  SettlingTermination(NodeContext context, RegisterDecisionLog decisions) {
    this.context = context;
    this.decisions = decisions;
  }

  @Override
  public void resolve(Branch branch, Decision decision) {
    TxnId txn = branch.txn();
    boolean hadTime = context.host().now() - branch.since >= context.timings().votes().toNanos();
    if (!hadTime) {
      context.send(txn.coordinator(), Bodies.of("type", "inquire", "txn", txn.toString()));
    } else if (settling.add(txn)) {
      decisions.settle(
          txn,
          branch.request.slot(),
          fate -> {
            settling.remove(txn);
            if (fate != DecisionLog.Fate.UNKNOWN) {
              decision.is(fate == DecisionLog.Fate.COMMITTED);
            }
          });
    }
  }
}
