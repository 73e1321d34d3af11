package dev.ordeal.harness.internal.phases;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/**
 * A final generator that only tests whether the system makes progress. The load already observes
 * all that the checker needs, so a check under load is complete.
 *
 * @param windDown lets the load's operations end that are blocked by other clients
 */
public record LivenessProbe(Generator probe, Generator windDown) implements Generator {
  @Override
  public Next next(Context context) {
    return probe.next(context);
  }

  @Override
  public Generator update(Context context, Op event) {
    return probe.update(context, event);
  }
}
