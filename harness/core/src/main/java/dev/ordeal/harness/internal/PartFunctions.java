package dev.ordeal.harness.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The functions that each of the concurrent parts of a generator has invoked, so that a trial can
 * see which of them have ended. Generators are nested, and their results cannot carry that.
 */
public record PartFunctions(List<List<String>> byPart) {
  private static final ScopedValue<Consumer<String>> LISTENER = ScopedValue.newInstance();

  /** Returns those of a number of parts that have not begun. */
  public static PartFunctions none(int parts) {
    return new PartFunctions(Collections.nCopies(parts, List.of()));
  }

  /** Polls a generator, and passes the functions of its ended parts to a listener. */
  public static <T> T watching(Consumer<String> listener, Supplier<T> poll) {
    return ScopedValue.where(LISTENER, listener).call(poll::get);
  }

  /** Returns the functions after a part has invoked one. */
  public PartFunctions with(int part, String f) {
    if (byPart.get(part).contains(f)) {
      return this;
    }
    var copy = new ArrayList<>(byPart);
    copy.set(part, Stream.concat(byPart.get(part).stream(), Stream.of(f)).toList());
    return new PartFunctions(copy);
  }

  /** Reports that the generator that is being polled continues without a part. */
  public void reportEnded(int part) {
    if (LISTENER.isBound()) {
      byPart.get(part).forEach(LISTENER.get());
    }
  }
}
