package dev.ordeal.systems.commit;

import org.jspecify.annotations.Nullable;

/**
 * Buggy two-phase commit in which a participant releases its locks as soon as it has voted, so that
 * no transaction waits for a decision.
 *
 * <p><b>Bug:</b> isolation is violated even without faults. Transactions read undecided writes that
 * may later abort (dirty reads). Two transactions on one key may be decided in a different order
 * than they voted in, and each writes the value that it computed when it voted, so the later update
 * is lost. A read of several shards may see a transaction on one shard but not yet on another.
 */
public final class UnlockedCommit extends DurableCommit {

  UnlockedCommit(Timings timings) {
    super(timings);
  }

  @Override
  Participant participant(NodeContext context) {
    return new Unlocked(context, termination(context));
  }

  private static final class Unlocked extends Participant {

    Unlocked(NodeContext context, Termination termination) {
      super(context, termination);
    }

    @Override
    void voted(Branch branch) {
      unlock(branch);
    }

    /**
     * Returns the uncommitted value of the last open branch that writes the key, or else the
     * committed value.
     */
    @Override
    @Nullable Object view(Object key) {
      Object value = super.view(key);
      for (Branch branch : open()) {
        if (branch.writes.containsKey(key)) {
          value = branch.writes.get(key);
        }
      }
      return value;
    }
  }
}
