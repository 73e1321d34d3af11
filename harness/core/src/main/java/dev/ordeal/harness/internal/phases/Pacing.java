package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Load;

/** Slows down the rates of a generator for one poll. */
public final class Pacing {
  private static final double LOWEST_PACE = 0.001;

  private Pacing() {}

  /** Returns a context whose pace is a fraction of that of another. */
  public static Context slowed(Context context, double fraction) {
    var load =
        new Load(
            Math.max(LOWEST_PACE, context.load().pace() * fraction), context.load().contention());
    return new Context(
        context.time(),
        context.processes(),
        context.free(),
        context.seed(),
        context.disturbed(),
        context.finalPhase(),
        load);
  }
}
