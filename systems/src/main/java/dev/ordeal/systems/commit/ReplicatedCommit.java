package dev.ordeal.systems.commit;

import dev.ordeal.systems.consensus.CasPaxos;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Correct two-phase commit with replicated decisions. Every node owns a shard and coordinates its
 * own clients' transactions. Transactions are strictly serializable, and commit on all shards or on
 * none.
 *
 * <p>The decision is the first value chosen in a register that is replicated on a majority of the
 * nodes. Only the coordinator proposes commit, and only when all participants have voted yes. Any
 * participant that is in doubt may propose abort. The failure of a single node therefore never
 * leaves the others in doubt. This follows Paxos Commit (Gray and Lamport, Consensus on Transaction
 * Commit, 2006), although Paxos Commit has a register per vote and so saves one message delay. A
 * transaction that needs an unavailable shard must still wait for that shard.
 */
public final class ReplicatedCommit extends CommitNode {
  private @Nullable RegisterDecisionLog registers;

  ReplicatedCommit(Timings timings) {
    super(timings);
  }

  @Override
  boolean everyNodeCoordinates() {
    return true;
  }

  @Override
  void prepareSite(NodeContext context) {
    registers =
        new RegisterDecisionLog(
            context,
            new CasPaxos(
                context.host(),
                context.storage(),
                context.timings().votes(),
                context.timings().retry()));
  }

  @Override
  RegisterDecisionLog decisions(NodeContext context) {
    return started(registers);
  }

  @Override
  Coordinator coordinator(NodeContext context, Shards shards) {
    return new Coordinator(context, shards, decisions(context));
  }

  @Override
  Participant participant(NodeContext context) {
    return new Participant(context, new SettlingTermination(context, decisions(context)));
  }

  @Override
  void receiveOther(String src, Map<String, @Nullable Object> body) {
    started(registers).receive(src, body);
  }
}
