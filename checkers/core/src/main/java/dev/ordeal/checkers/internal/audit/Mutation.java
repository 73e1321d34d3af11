package dev.ordeal.checkers.internal.audit;

import dev.ordeal.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A way in which a broken system may get a value wrong, the most realistic first. */
enum Mutation {
  /** The first value, which is stale or repeated. */
  FIRST,
  /** The value of some other result. */
  OTHER,
  /** Nothing, or an empty collection. */
  MISSING,
  /** A collection without its first element, the opposite boolean, or a negative number. */
  LESS,
  /** Another value of the same operation, as when each node names itself as the leader. */
  NEIGHBOUR,
  /** A collection in reverse order. */
  REVERSED,
  /** A collection that has each element twice, or a value that no result had. */
  MORE;

  /** More than the counts and amounts of a usual run, but still an {@code int}. */
  private static final int LARGE = 1_000_000_000;

  /**
   * Returns the changed value, or the same one if this mutation does not apply to its type.
   *
   * @param column the values that the history has in the same slot
   * @param operation the operation that has the value in its result
   */
  @Nullable Object apply(
      @Nullable Object value, List<@Nullable Object> column, Operation operation) {
    // Fibonacci hashing scatters the positions, so that equal values become different.
    int salt = (int) ((operation.invoke().index() + 1) * 0x9E3779B97F4A7C15L >>> Integer.SIZE);
    return switch (this) {
      case FIRST -> column.getFirst();
      case OTHER -> column.get(Math.floorMod(salt, column.size()));
      case MISSING -> emptied(value);
      case LESS -> less(value, Math.floorMod(salt, column.size()));
      case NEIGHBOUR -> neighbour(value, operation);
      case REVERSED -> value instanceof List<?> items ? items.reversed() : value;
      case MORE -> more(value, Math.floorMod(salt, LARGE));
    };
  }

  static @Nullable Object emptied(@Nullable Object value) {
    return value instanceof List ? List.of() : value instanceof Map ? Map.of() : null;
  }

  private static @Nullable Object less(@Nullable Object value, int offset) {
    return switch (value) {
      case List<?> items when !items.isEmpty() -> items.subList(1, items.size());
      case Boolean truth -> !truth;
      case Long _ -> -1L - offset;
      case Double _ -> -1.0 - offset;
      case null, default -> value;
    };
  }

  private static @Nullable Object neighbour(@Nullable Object value, Operation operation) {
    return Stream.concat(operation.completion().stream(), Stream.of(operation.invoke()))
        .flatMap(op -> Values.scalars(op.value()))
        .filter(other -> other.getClass().isInstance(value) && !other.equals(value))
        .findFirst()
        .orElse(value);
  }

  private static @Nullable Object more(@Nullable Object value, int offset) {
    return switch (value) {
      case List<?> items -> Stream.concat(items.stream(), items.stream()).toList();
      case Long number -> number + LARGE + offset;
      case Double number -> number + LARGE + offset;
      case String text -> text + offset;
      case null -> (long) LARGE + offset;
      default -> value;
    };
  }
}
