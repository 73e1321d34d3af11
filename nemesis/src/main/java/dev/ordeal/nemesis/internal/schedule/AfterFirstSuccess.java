package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/** A generator that delays a schedule of faults until the first client operation has succeeded. */
public record AfterFirstSuccess(Generator schedule) implements Generator {
  @Override
  public Next next(Context context) {
    return new Pending(Long.MAX_VALUE, this);
  }

  @Override
  public Generator update(Context context, Op event) {
    return event.type() == Op.Type.OK ? schedule : this;
  }
}
