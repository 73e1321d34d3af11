package dev.ordeal.checkers.models.internal;

import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Word;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The accepted formats of transactions. The input is a list of steps {@code [f key value]}, and the
 * result is the same list with the values that were read.
 */
public final class TransactionShapes {
  private static final int STEP_LENGTH = 3;
  private static final Map<String, String> LONG_NAMES =
      Map.of("read", "r", "get", "r", "write", "w", "put", "w", "set", "w");

  private final List<String> kinds;

  private TransactionShapes(List<String> kinds) {
    this.kinds = kinds;
  }

  /**
   * Returns the definition of the {@code txn} operation, which executes a transaction given as a
   * list of steps {@code [f key value]}. The arguments are the names that are accepted for {@code
   * f}. The name {@code r} denotes a read.
   */
  public static Word word(String... kinds) {
    var shapes = new TransactionShapes(List.of(kinds));
    return new Word(
        "txn",
        new Shape(
            "a list of steps [f key value], where f is one of " + String.join(", ", kinds),
            Holds.STEPS,
            (value, operation) -> shapes.steps(value)),
        new Shape("the same steps, with the values read", Holds.STEPS, shapes::result));
  }

  private Form steps(@Nullable Object value) {
    if (!(value instanceof List<?> list)) {
      return Form.UNREADABLE;
    }
    boolean isPlain = true;
    for (Object one : list) {
      List<?> step = step(one);
      if (step == null) {
        return Form.UNREADABLE;
      }
      isPlain &= step == one;
    }
    return isPlain ? Form.PLAIN : Form.meaning(list.stream().map(this::step).toList());
  }

  /**
   * Returns the value as a normalised step (the same object if it already is one), or null if it is
   * not a step. A read may omit its value.
   */
  private @Nullable List<?> step(@Nullable Object value) {
    if (!(value instanceof List<?> parts)
        || parts.size() < 2
        || parts.size() > STEP_LENGTH
        || !(parts.get(0) instanceof String f)
        || parts.get(1) == null) {
      return null;
    }
    String kind = kinds.contains(f) ? f : LONG_NAMES.getOrDefault(f, f);
    if (!kinds.contains(kind) || parts.size() < STEP_LENGTH && !kind.equals("r")) {
      return null;
    }
    return parts.size() == STEP_LENGTH && kind.equals(f)
        ? parts
        : Arrays.asList(kind, parts.get(1), parts.size() == STEP_LENGTH ? parts.get(2) : null);
  }

  private Form result(@Nullable Object value, Utterance operation) {
    var steps = (List<?>) operation.input();
    boolean isReading =
        steps != null && steps.stream().anyMatch(step -> ((List<?>) step).get(0).equals("r"));
    if (value == null) {
      return isReading ? Form.UNREADABLE : Form.meaning(steps);
    }
    Form form = steps(value);
    boolean isSameLength =
        value instanceof List<?> list && steps != null && list.size() == steps.size();
    if (isSameLength && !(form instanceof Form.Unreadable) && isComputed(steps, (List<?>) value)) {
      return Form.unreadable("put the value that a transaction computed into its invocation too");
    }
    return isSameLength ? form : Form.UNREADABLE;
  }

  /** Returns whether a write has its value only in the result, so that a timeout would hide it. */
  private boolean isComputed(@Nullable List<?> requested, @Nullable List<?> returned) {
    return requested != null
        && returned != null
        && IntStream.range(0, requested.size())
            .anyMatch(i ->
                requested.get(i) instanceof List<?> one
                    && !one.get(0).equals("r")
                    && one.get(2) == null
                    && returned.get(i) instanceof List<?> other
                    && other.size() == STEP_LENGTH
                    && other.get(2) != null);
  }
}
