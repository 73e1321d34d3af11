package dev.ordeal.bench.histories;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of operations that run strictly one after another amid the random ones, to produce a
 * violation. Any free client invokes the next step once the previous step has completed.
 */
final class Script {
  private final List<Consumer<Running>> steps;
  private int next;
  private @Nullable Running open;
  private long lastEnd = -1;

  Script(List<Consumer<Running>> steps) {
    this.steps = steps;
  }

  /** Invokes the next step on this client if possible, and returns whether it did. */
  boolean begins(Running op) {
    if (next == steps.size() || open != null || op.fate.crashes() || op.call <= lastEnd) {
      return false;
    }
    steps.get(next++).accept(op);
    open = op;
    return true;
  }

  /** Returns whether this operation is the last step, which must return an impossible result. */
  boolean isLast(Running op) {
    return op == open && next == steps.size();
  }

  void ended(Running op) {
    if (op == open) {
      open = null;
      lastEnd = op.end;
    }
  }

  boolean isOver() {
    return next == steps.size() && open == null;
  }
}
