package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * A generator that waits until the nemesis has healed all faults, before the final phase starts.
 * Overdue client operations are abandoned, but a slow heal, such as a node restart, must be
 * awaited. Otherwise, the final phase would start while the fault is still active.
 *
 * <p>{@code Trial.stepTimeout} limits each operation of the nemesis.
 */
record Healing() implements Generator {
  /** The nemesis function that heals all faults. Operations after it are the final phase. */
  static final String HEAL = "heal";

  static Generator whole() {
    return whole(null);
  }

  /** Heals everything, and records {@code input} with the invocation. */
  static Generator whole(@Nullable Object input) {
    return Generators.sequence(Generators.invoke(HEAL, input).onNemesis(), new Healing());
  }

  @Override
  public Next next(Context context) {
    return context.free().contains(Op.NEMESIS)
        ? new Exhausted()
        : new Pending(Long.MAX_VALUE, this);
  }
}
