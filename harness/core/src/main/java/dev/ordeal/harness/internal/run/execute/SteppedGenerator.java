package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;

/** Holds a generator, and advances it as the interpreter would. This class is mutable. */
final class SteppedGenerator {
  private Generator generator;

  SteppedGenerator(Generator generator) {
    this.generator = generator;
  }

  /** Returns what comes next. An op counts as invoked only if it is due. */
  Generator.Next next(Context context) {
    Generator.Next next = generator.next(context);
    if (next instanceof Generator.Emit emit && emit.op().time() <= context.time()) {
      generator = emit.rest();
    } else if (next instanceof Generator.Pending pending) {
      generator = pending.rest();
    }
    return next;
  }

  void update(Context context, Op event) {
    generator = generator.update(context, event);
  }
}
