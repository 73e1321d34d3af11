package dev.ordeal.bench.histories;

import dev.ordeal.history.Op;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a compare-and-set register with five possible values, initially null. The operations
 * {@code read}, {@code write v} and {@code cas [from to]} are equally likely. In the injected
 * violation, a cas succeeds although its expected value, which is written only once, was
 * overwritten before the cas began.
 */
final class CasRegisters implements SimulatedObject {
  private static final int VALUES = 5;
  private static final int NONE = -1;

  private final SplittableRandom random;
  private final boolean casReturnsResult;
  private int held = NONE;
  private @Nullable Script script;

  CasRegisters(Shape shape, SplittableRandom random) {
    this.random = random;
    this.casReturnsResult = shape.casReturnsResult();
  }

  @Override
  public void choose(Running op) {
    if (script != null && script.begins(op)) {
      return;
    }
    int kind = op.fate.crashes() ? 1 + random.nextInt(2) : random.nextInt(3);
    switch (kind) {
      case 0 -> op.begin("read", null);
      case 1 -> write(op, random.nextInt(VALUES));
      default -> cas(op, random.nextInt(VALUES), random.nextInt(VALUES));
    }
  }

  private static void write(Running op, int value) {
    op.value = value;
    op.begin("write", (long) value);
  }

  private static void cas(Running op, int from, int to) {
    op.key = from;
    op.value = to;
    op.begin("cas", Registers.pair(from, to));
  }

  @Override
  public boolean takeEffect(Running op) {
    switch (op.f) {
      case "read" -> op.setOutput(held == NONE ? null : (Long) (long) held);
      case "write" -> held = op.value;
      default -> swap(op, script != null && script.isLast(op));
    }
    return true;
  }

  private void swap(Running op, boolean wrongly) {
    boolean matches = held == op.key || wrongly;
    if (matches) {
      held = op.value;
    } else if (!casReturnsResult) {
      op.outcome = Op.Type.FAIL;
    }
    if (casReturnsResult) {
      op.setOutput(matches);
    }
  }

  @Override
  public void ended(Running op) {
    if (script != null) {
      script.ended(op);
    }
  }

  @Override
  public void misbehave() {
    script =
        new Script(List.of(op -> write(op, VALUES), op -> write(op, 0), op -> cas(op, VALUES, 1)));
  }

  @Override
  public boolean misbehaved() {
    return script != null && script.isOver();
  }
}
