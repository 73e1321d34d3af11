package dev.ordeal.harness.generator;

import dev.ordeal.harness.internal.PartFunctions;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A generator that runs several generators concurrently, and emits whichever of their operations
 * has the earliest scheduled time. Ties are broken at random. Operations that had to wait for a
 * busy process are therefore still emitted in their scheduled order.
 */
record Any(List<Generator> parts, PartFunctions functions, long count) implements Generator {

  static Any of(List<Generator> parts) {
    return new Any(parts, PartFunctions.none(parts.size()), 0);
  }

  @Override
  public Next next(Context context) {
    var poll = new Poll(context);
    for (Generator part : parts) {
      poll.poll(part);
    }
    return poll.result();
  }

  @Override
  public Generator update(Context context, Op event) {
    List<Generator> after = null;
    for (int i = 0; i < parts.size(); i++) {
      Generator updated = parts.get(i).update(context.salted(i), event);
      if (updated != parts.get(i)) {
        after = after == null ? new ArrayList<>(parts) : after;
        after.set(i, updated);
      }
    }
    return after == null ? this : new Any(after, functions, count);
  }

  /** One round of polling all parts. */
  private final class Poll {
    private final Context context;
    private final List<Generator> after = new ArrayList<>(parts.size());
    private @Nullable Emit chosen;
    private int chosenAt;
    private int due;
    private long wake = Long.MAX_VALUE;
    private boolean over = true;

    Poll(Context context) {
      this.context = context;
    }

    void poll(Generator part) {
      int at = after.size();
      Next next = part.next(context.salted(at));
      over &= next instanceof Exhausted;
      if (next instanceof Pending pending) {
        after.add(pending.rest());
        wake = Math.min(wake, pending.wake());
      } else if (next instanceof Emit emit) {
        after.add(part);
        consider(emit, at);
      } else {
        after.add(Nothing.INSTANCE);
      }
    }

    private void consider(Emit emit, int at) {
      if (emit.op().time() > context.time()) {
        wake = Math.min(wake, emit.op().time());
        return;
      }
      if (chosen != null && emit.op().time() > chosen.op().time()) {
        return;
      }
      due = chosen != null && emit.op().time() == chosen.op().time() ? due + 1 : 1;
      // Reservoir sampling: the n-th of the tied operations wins with probability 1/n.
      if (due == 1 || Draws.below(Draws.draw(context.draw(count), at), due) == 0) {
        chosen = emit;
        chosenAt = at;
      }
    }

    Next result() {
      if (over) {
        return Nothing.EXHAUSTED;
      }
      for (int at = 0; at < after.size(); at++) {
        if (after.get(at) == Nothing.INSTANCE) {
          functions.reportEnded(at);
        }
      }
      if (chosen == null) {
        return new Pending(wake, new Any(after, functions, count));
      }
      after.set(chosenAt, chosen.rest());
      return new Emit(
          chosen.op(), new Any(after, functions.with(chosenAt, chosen.op().f()), count + 1));
    }
  }
}
