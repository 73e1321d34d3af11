package dev.ordeal.workloads.internal.actions;

import dev.ordeal.harness.generator.Context;
import java.util.Set;

/**
 * The ids of a run's actions. They are consecutive, except that ids that already exist are skipped.
 *
 * <p>The first id is random, so that a system that outlives a run does not meet the same ids again,
 * even if no observer can see the old ones. It fits a 32-bit column, and is too large to be
 * confused with a generated key.
 */
record IdSequence(long next, Set<Object> existing) {
  private static final long BLOCK = 100_000;
  private static final int FIRST_BLOCK = 1_000;
  private static final int BLOCKS = 20_000;

  /** The time is reproducible in a simulation, and differs between real runs with one seed. */
  static IdSequence random(Context context, Set<Object> existing) {
    long block = context.random(context.time()).nextInt(FIRST_BLOCK, BLOCKS);
    return after(block * BLOCK, existing);
  }

  static IdSequence after(long id, Set<Object> existing) {
    long next = id + 1;
    while (existing.contains(next)) {
      next++;
    }
    return new IdSequence(next, existing);
  }

  IdSequence rest() {
    return after(next, existing);
  }
}
