package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.ProcessSet;

/** Copies a context for a generator that wraps another. */
public final class Contexts {
  private Contexts() {}

  /** Returns a context with other free processes. */
  public static Context withFree(Context context, ProcessSet free) {
    return with(context, context.time(), context.processes(), free);
  }

  /** Returns a context with another time and other processes. */
  public static Context with(Context context, long time, ProcessSet processes, ProcessSet free) {
    return new Context(
        time,
        processes,
        free,
        context.seed(),
        context.disturbed(),
        context.finalPhase(),
        context.load());
  }
}
