package dev.ordeal.systems.commit;

/**
 * Correct two-phase commit with a single coordinator: the first node, which keeps a decision log on
 * its disk. Transactions are strictly serializable, and commit on all shards or on none.
 *
 * <p>The protocol is blocking. A participant that voted yes keeps its locks until it can reach the
 * coordinator or another participant that knows the outcome. Meanwhile it lists the transaction as
 * in doubt when a client sends the {@code doubts} request, and rejects transactions that need the
 * same keys. Nothing new commits while the first node is down. Skeen showed that every two-phase
 * commit with a single coordinator can block in this way (Nonblocking Commit Protocols, 1981).
 */
public class DurableCommit extends CommitNode {

  DurableCommit(Timings timings) {
    super(timings);
  }

  @Override
  DecisionLog decisions(NodeContext context) {
    return new LocalDecisionLog(context.storage());
  }

  @Override
  Coordinator coordinator(NodeContext context, Shards shards) {
    return new Coordinator(context, shards, decisions(context));
  }

  @Override
  Participant participant(NodeContext context) {
    return new Participant(context, termination(context));
  }

  Termination termination(NodeContext context) {
    return new CooperativeTermination(context);
  }
}
