package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Form.Meaning;
import dev.ordeal.checkers.vocabulary.Form.Unreadable;
import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.internal.KeyedShapes;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schema of one function that a model or checker supports.
 *
 * @param f the name of the function
 * @param input the expected format of its input
 * @param answer the expected format of its result
 * @param isKeyed whether inputs and results are pairs {@code [key value]}, whose second item holds
 *     the data
 */
public record Word(String f, Shape input, Shape answer, boolean isKeyed) {

  /** Creates the schema of a function without keys, for a model of a single object. */
  public Word(String f, Shape input, Shape answer) {
    this(f, input, answer, false);
  }

  /**
   * The result of interpreting an operation.
   *
   * @hidden
   */
  public sealed interface Interpretation {}

  /**
   * The operation is in canonical form.
   *
   * @param isAnySuch whether that holds for every operation whose values have the same structure
   * @hidden
   */
  public record Plain(boolean isAnySuch) implements Interpretation {}

  /**
   * The operation is unambiguous, and {@code operation} is its canonical form.
   *
   * @hidden
   */
  public record Canonical(Utterance operation) implements Interpretation {}

  /**
   * The operation cannot be interpreted.
   *
   * @param word the schema that it does not match
   * @param isResult whether the problem is in the result rather than the input
   * @param hint a hint on how to fix it; may be empty
   * @hidden
   */
  public record Unclear(Word word, boolean isResult, String hint) implements Interpretation {}

  /**
   * @hidden
   */
  public Interpretation interpret(Utterance operation) {
    Form invokedWith =
        isListedTwice(operation)
            ? Form.meaning(null)
            : input.rule().read(operation.input(), operation);
    if (invokedWith instanceof Unreadable unclear) {
      return new Unclear(this, false, unclear.cure());
    }
    Utterance plain =
        invokedWith instanceof Meaning canonical
            ? meaning(operation, canonical.plain())
            : operation;
    Form returned = operation.seen() ? answer.rule().read(plain.output(), plain) : Form.PLAIN;
    if (returned instanceof Unreadable unclear) {
      return new Unclear(this, true, unclear.cure());
    }
    if (returned instanceof Meaning canonical) {
      return new Canonical(with(plain, plain.input(), canonical.plain()));
    }
    if (plain != operation) {
      return new Canonical(plain);
    }
    return new Plain(invokedWith == Form.PLAIN && returned == Form.PLAIN);
  }

  /** Returns whether the input of a read only repeats the list that it returned, without a key. */
  private boolean isListedTwice(Utterance operation) {
    return input == Shapes.NAME
        && answer.holds() == Holds.ITEMS
        && operation.input() instanceof List<?> list
        && list.equals(operation.output())
        && !(list.size() == 2 && (list.get(1) == null || list.get(1) instanceof List));
  }

  /**
   * Returns whether the function takes no argument besides a key, and returns data.
   *
   * @hidden
   */
  public boolean isRead() {
    Shape plain = input.rule() instanceof KeyedShapes.Input keyed ? keyed.inner() : input;
    return (plain == Shapes.NAME || f.equals("get")) && !isAcknowledged();
  }

  /** Many histories repeat an argument as the result. Such a result is converted like the input. */
  private Utterance meaning(Utterance operation, @Nullable Object input) {
    boolean isEcho =
        !isRead() && operation.input() != null && operation.input().equals(operation.output());
    return with(operation, input, isEcho ? input : operation.output());
  }

  private static Utterance with(
      Utterance operation, @Nullable Object input, @Nullable Object output) {
    return new Utterance(operation.process(), operation.f(), input, operation.seen(), output);
  }

  /** Returns this schema for a model with one object per key, with inputs {@code [key input]}. */
  Word keyed() {
    return new Word(f, KeyedShapes.input(input), KeyedShapes.resultShape(answer), true);
  }

  /**
   * Returns whether the input of an operation is the name of the single object. It is not if the
   * history repeats the result of a read in its invocation, as some do.
   *
   * @hidden
   */
  public boolean isNamed(Utterance operation) {
    return input == Shapes.NAME
        && (isAcknowledged()
            || operation.seen() && !Objects.equals(operation.input(), operation.output()));
  }

  /**
   * Returns whether the result only acknowledges the operation, so that checkers ignore it.
   *
   * @hidden
   */
  public boolean isAcknowledged() {
    Shape plain = answer.rule() instanceof KeyedShapes.ResultRule keyed ? keyed.inner() : answer;
    return plain == Shapes.DONE || plain == Shapes.ANYTHING;
  }

  /**
   * Returns an input or a result in canonical form without its key.
   *
   * @hidden
   */
  public @Nullable Object inner(@Nullable Object value) {
    return isKeyed ? value instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : null : value;
  }

  /** Returns the values that an operation writes. */
  List<?> written(Utterance operation) {
    return held(input, operation.input());
  }

  /** Returns the values that an operation read. */
  List<?> found(Utterance operation) {
    return operation.seen() ? held(answer, operation.output()) : List.of();
  }

  private List<?> held(Shape shape, @Nullable Object value) {
    Object inner = inner(value);
    return switch (shape.holds()) {
      case NOTHING -> List.of();
      case VALUE -> inner == null ? List.of() : List.of(inner);
      case ITEMS -> inner instanceof List<?> items ? items : List.of();
      case STEPS -> inner instanceof List<?> steps ? inSteps(steps) : List.of();
    };
  }

  private static List<?> inSteps(List<?> steps) {
    return steps.stream()
        .flatMap(step -> step instanceof List<?> parts ? parts.stream().skip(2) : Stream.empty())
        .flatMap(value -> value instanceof List<?> items ? items.stream() : Stream.of(value))
        .filter(Objects::nonNull)
        .toList();
  }
}
