package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent.Hit;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the generator for one part of a fault plan, to keep that part's operations in order while
 * the nemesis runs all parts concurrently. A heal is held back until the matching injection has
 * completed. The part ends only when all its operations have completed. The wrapped generator does
 * not see the completions of other parts.
 *
 * @param open the function of each op that has not completed, by its id
 */
public record OwnOps(Generator part, Map<InjectionId, String> open) implements Generator {
  /** Returns the part with its ops in order. */
  public static Generator of(Generator part) {
    return new OwnOps(part, Map.of());
  }

  @Override
  public Next next(Context context) {
    Next next = part.next(context);
    if (next instanceof Emit emit) {
      InjectionId id = EventCodec.id(emit.op());
      if (open.containsKey(id)) {
        return new Pending(Long.MAX_VALUE, this);
      }
      var more = new HashMap<>(open);
      if (!id.isEmpty()) {
        more.put(id, emit.op().f());
      }
      return new Emit(emit.op(), new OwnOps(emit.rest(), more));
    }
    if (next instanceof Pending pending) {
      return new Pending(pending.wake(), with(pending.rest()));
    }
    return open.isEmpty() ? next : new Pending(Long.MAX_VALUE, this);
  }

  @Override
  public Generator update(Context context, Op event) {
    if (!event.isNemesis() || !event.type().completes()) {
      return with(part.update(context, event));
    }
    InjectionId id = completed(open, event);
    if (id == null) {
      return EventCodec.is(event, Hit.class) ? with(part.update(context, event)) : this;
    }
    var rest = new HashMap<>(open);
    rest.remove(id);
    return new OwnOps(part.update(context, event), rest);
  }

  /** A completion lacks the id only if the nemesis runs one op at a time. */
  public static @Nullable InjectionId completed(Map<InjectionId, String> open, Op event) {
    InjectionId id = EventCodec.id(event);
    return open.entrySet().stream()
        .filter(
            one -> one.getValue().equals(event.f()) && (id.isEmpty() || id.equals(one.getKey())))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  private OwnOps with(Generator changed) {
    return changed == part ? this : new OwnOps(changed, open);
  }
}
