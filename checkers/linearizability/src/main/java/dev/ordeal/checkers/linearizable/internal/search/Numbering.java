package dev.ordeal.checkers.linearizable.internal.search;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Assigns consecutive numbers from 0 to objects in order of first appearance. Equal objects share a
 * number.
 */
public final class Numbering<T> {
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final List<T> things = new ArrayList<>();

  /** A map's own hash is a sum, which nearly all balances with the same total share. */
  private record MapKey(Map<?, ?> map) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof MapKey key && map.equals(key.map);
    }

    @Override
    public int hashCode() {
      long sum = 0;
      for (var entry : map.entrySet()) {
        long hash =
            (((long) Objects.hashCode(entry.getKey()) << Integer.SIZE)
                    + Objects.hashCode(entry.getValue()))
                * 0x9E3779B97F4A7C15L;
        sum += hash * (hash >>> Integer.SIZE);
      }
      return Long.hashCode(sum);
    }
  }

  /** The generated methods of a record use method handles, which are slow in a cold JVM. */
  private record CallKey(Call call) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof CallKey key
          && call.process() == key.call.process()
          && call.seen() == key.call.seen()
          && call.f().equals(key.call.f())
          && Objects.equals(call.input(), key.call.input())
          && Objects.equals(call.output(), key.call.output());
    }

    @Override
    public int hashCode() {
      int hash = 31 * (call.f().hashCode() + call.process()) + Objects.hashCode(call.input());
      return 0x9E3779B9 * hash + Objects.hashCode(call.output());
    }
  }

  private static Object key(Object thing) {
    if (thing instanceof Call call) {
      return new CallKey(call);
    }
    return thing instanceof Map<?, ?> map ? new MapKey(map) : thing;
  }

  /** Returns the number of an object, assigning a new one if necessary. */
  public int of(T thing) {
    Integer known = numbers.putIfAbsent(key(thing), things.size());
    if (known != null) {
      return known;
    }
    things.add(thing);
    return things.size() - 1;
  }

  /**
   * Reserves the next number. {@link #of} never returns it, and {@link #at} maps it to {@code
   * shown}.
   */
  void skip(T shown) {
    things.add(shown);
  }

  public T at(int number) {
    return things.get(number);
  }

  int size() {
    return things.size();
  }

  /**
   * Returns the call without its process if the model ignores processes, so that equivalent calls
   * are equal.
   */
  public static Call normalizedFor(Model<?> model, Call call) {
    if (model instanceof ContinuedClients<?> continued) {
      return continued.own(call);
    }
    return model.isAnonymous()
        ? new Call(0, call.f(), call.input(), call.seen(), call.output())
        : call;
  }
}
