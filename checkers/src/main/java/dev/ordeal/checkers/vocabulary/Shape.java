package dev.ordeal.checkers.vocabulary;

import org.jspecify.annotations.Nullable;

/**
 * The expected form of an operation's input or result. {@link Shapes} has the usual shapes.
 *
 * @param looks a description for messages, such as {@code a whole number}
 * @param holds which parts of the value are data that clients write or read
 * @param rule interprets a value
 */
public record Shape(String looks, Holds holds, Rule rule) {

  /**
   * The parts of an input or result that are data, which other operations can read or have written.
   */
  public enum Holds {
    /** No part: the value is a parameter or a status. */
    NOTHING,
    /** The value itself. */
    VALUE,
    /** Each item of the value, which is a list. */
    ITEMS,
    /** The value of each step {@code [f key value]}, or each item of it if it is a list. */
    STEPS
  }

  /** Interprets the input or the result of an operation. */
  @FunctionalInterface
  public interface Rule {

    /**
     * Returns whether a value is canonical, has another canonical form, or cannot be interpreted.
     *
     * @param said the operation that contains the value
     */
    Form read(@Nullable Object value, Utterance said);
  }

  /** Creates a shape for values that contain no data that other operations read or write. */
  public Shape(String looks, Rule rule) {
    this(looks, Holds.NOTHING, rule);
  }
}
