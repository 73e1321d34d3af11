package dev.ordeal.checkers.internal.audit;

import dev.ordeal.history.internal.Notation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Changes and prints the plain data of ops. */
public final class Values {
  private static final int BRIEF = 60;

  private Values() {}

  /** Returns a copy of a value in which each number, string and boolean is changed. */
  public static @Nullable Object withScalars(@Nullable Object value, UnaryOperator<Object> change) {
    return switch (value) {
      case null -> null;
      case List<?> items -> items.stream().map(item -> withScalars(item, change)).toList();
      case Map<?, ?> fields -> {
        var copy = new LinkedHashMap<Object, @Nullable Object>(fields);
        copy.replaceAll((_, field) -> withScalars(field, change));
        yield copy;
      }
      default -> change.apply(value);
    };
  }

  /** Returns the numbers, strings and booleans within a value. */
  static Stream<Object> scalars(@Nullable Object value) {
    return switch (value) {
      case List<?> items -> items.stream().flatMap(Values::scalars);
      case Map<?, ?> fields -> fields.values().stream().flatMap(Values::scalars);
      case null, default -> Stream.ofNullable(value);
    };
  }

  /** Returns a value in the notation of histories, or its beginning if it is long. */
  static String brief(@Nullable Object value) {
    String text = value == null ? "nil" : Notation.value(value);
    return text.length() <= BRIEF ? text : text.substring(0, BRIEF) + "...";
  }
}
