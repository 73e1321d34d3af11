package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/**
 * The check for a workload whose final phase can be repeated: that phase, with its usual deadline.
 * If the system does not pass it, the history already has everything that the checker needs.
 */
final class TentativeFinalPhase implements RecoveryCheck {
  private final FinalDeadline deadline;
  private final SteppedGenerator generator;
  private boolean wasServed;

  TentativeFinalPhase(FinalDeadline deadline, Generator finalGenerator) {
    this.deadline = deadline;
    this.generator = new SteppedGenerator(deadline.limit(finalGenerator).onClients());
  }

  @Override
  public Generator.Next next(Context context) {
    return generator.next(context);
  }

  @Override
  public Context update(Context context, Op event) {
    generator.update(context, event);
    wasServed |= event.type() == Op.Type.OK;
    return deadline.inPhase(context);
  }

  @Override
  public boolean needsLoad() {
    return false;
  }

  @Override
  public boolean hasPassed() {
    return deadline.hasPassed();
  }

  /** Returns whether it has seen all that it waits for, even if there is a violation. */
  boolean isReached() {
    return deadline.isReached();
  }

  /** Returns whether any of its operations has succeeded. */
  boolean wasServed() {
    return wasServed;
  }

  FinalWindow window() {
    return deadline.window();
  }
}
