package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.internal.KeyedShapes;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Common formats of the inputs and results of operations. Models and checkers use them to declare
 * which values they accept.
 */
public final class Shapes {

  /** The format of an input or result that the checker ignores. It accepts any value. */
  public static final Shape ANYTHING = new Shape("anything", (value, operation) -> Form.PLAIN);

  /** The format of an input or result that is a written or read value. It accepts any value. */
  public static final Shape VALUE =
      new Shape("a value", Holds.VALUE, (value, operation) -> Form.PLAIN);

  /**
   * The format of an element of a collection. It accepts any value except nil, which means that the
   * collection is empty.
   */
  public static final Shape ELEMENT =
      new Shape(
          "a value other than nil",
          Holds.VALUE,
          (value, operation) -> value == null ? Form.UNREADABLE : Form.PLAIN);

  /**
   * The format of the input of an operation that needs no argument. It accepts nil, or the name of
   * the single object that all operations access.
   */
  public static final Shape NAME =
      new Shape(
          "nothing",
          (value, operation) ->
              value == null
                  ? Form.PLAIN
                  : value instanceof List || KeyedShapes.isEntry(value)
                      ? Form.unreadable("")
                      : Form.THIS);

  /**
   * The format of a result that only acknowledges success. It accepts every value except one that
   * signals failure, such as false.
   */
  public static final Shape DONE =
      new Shape(
          "an acknowledgement of success, or nothing",
          (value, operation) -> done(value, operation));

  /** Accepts a list of all entries of a collection, or nil for an empty one. */
  public static final Shape ENTRIES =
      new Shape(
          "a list of all entries",
          Holds.ITEMS,
          (value, operation) ->
              value == null
                  ? Form.meaning(List.of())
                  : value instanceof List ? Form.PLAIN : Form.UNREADABLE);

  /** Accepts a whole number. */
  public static final Shape NUMBER =
      new Shape("a whole number", (value, operation) -> wholeNumber(value));

  /**
   * Returns the format of an input or result that is a whole number or nil. Nil is replaced by
   * {@code otherwise}.
   */
  public static Shape numberOr(@Nullable Object otherwise) {
    return new Shape(
        "a whole number",
        (value, operation) ->
            value != null
                ? wholeNumber(value)
                : otherwise == null ? Form.PLAIN : Form.meaning(otherwise));
  }

  /** Accepts true or false. */
  public static final Shape YES_OR_NO =
      new Shape(
          "true or false",
          (value, operation) -> value instanceof Boolean ? Form.PLAIN : Form.UNREADABLE);

  /**
   * The format of a result that reports whether the operation changed anything. It accepts true or
   * false. It also accepts nil or a copy of the input, which mean that the system did not report
   * this.
   */
  public static final Shape CHANGED =
      new Shape("true, false or nothing", (value, operation) -> changed(value, operation));

  private Shapes() {}

  private static Form done(@Nullable Object value, Utterance operation) {
    if (value == null || value instanceof Long || value == Boolean.TRUE) {
      return Form.PLAIN;
    }
    boolean isNo =
        Boolean.FALSE.equals(value)
            || "false".equals(value)
            || value instanceof Map<?, ?> map && map.containsValue(false);
    return isNo && !value.equals(operation.input())
        ? Form.unreadable(
            "ok means that the operation took effect; if it did not, record it as fail")
        : Form.THIS;
  }

  private static Form changed(@Nullable Object value, Utterance operation) {
    if (value == null || value instanceof Boolean && !value.equals(operation.input())) {
      return Form.PLAIN;
    }
    return Objects.equals(value, operation.input()) ? Form.meaning(null) : Form.UNREADABLE;
  }

  /**
   * Interprets a value as a whole number. A double without a fraction is accepted; a string is not.
   */
  public static Form wholeNumber(@Nullable Object value) {
    if (value instanceof Long) {
      return Form.PLAIN;
    }
    if (value instanceof Double number
        && number == Math.rint(number)
        && Math.abs(number) < 1L << 53) {
      return Form.meaning(number.longValue());
    }
    return value instanceof String text && text.strip().matches("-?[0-9]{1,18}")
        ? Form.unreadable("the value is a string; parse it as a number in the client")
        : Form.UNREADABLE;
  }

  /**
   * Returns the format of an input or result that accepts the values that match a predicate. The
   * predicate's result is cached for all values with the same structure. It may therefore test
   * types and list sizes, but not the contents of numbers or strings.
   */
  public static Shape of(String looks, Holds holds, Predicate<@Nullable Object> matches) {
    return new Shape(
        looks, holds, (value, operation) -> matches.test(value) ? Form.PLAIN : Form.UNREADABLE);
  }
}
