package dev.ordeal.harness.generator.internal;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/**
 * A final generator that observes the recovery time by itself, and may have one more step to take
 * after it. The deprecated {@code Interpreter.runFinalPhase} allows it twice the recovery time,
 * unless it is nested in another generator.
 */
public record Overtime(Generator generator) implements Generator {

  @Override
  public Next next(Context context) {
    return generator.next(context);
  }

  @Override
  public Generator update(Context context, Op event) {
    return generator.update(context, event);
  }

  @Override
  public Generator onClients() {
    return new Overtime(generator.onClients());
  }
}
