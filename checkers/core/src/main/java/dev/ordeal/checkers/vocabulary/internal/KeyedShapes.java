package dev.ordeal.checkers.vocabulary.internal;

import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Form.Meaning;
import dev.ordeal.checkers.vocabulary.Form.Unreadable;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Word;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The expected formats of operations that access one of many objects by key. The input is a pair
 * {@code [key input]}, and the result is a pair {@code [key result]}.
 */
public final class KeyedShapes {
  private static final Form MISNAMED = Form.unreadable("name the fields of the map key and value");

  private KeyedShapes() {}

  /** Returns the schema of a function that may have any input and result under its key. */
  public static Word word(String f) {
    return new Word(f, input(Shapes.VALUE), new Shape("[key value]", KeyedShapes::anyResult), true);
  }

  /** Without a schema, a list that omits its key cannot be distinguished from a pair. */
  private static Form anyResult(@Nullable Object value, Utterance operation) {
    Object key = ((List<?>) Objects.requireNonNull(operation.input())).get(0);
    List<?> pair = pair(value);
    if (pair == null ? value instanceof List : !Objects.equals(key, pair.get(0))) {
      return Form.unreadable("put the key of the input before the result");
    }
    return value instanceof List ? Form.THIS : resultShape(Shapes.VALUE, value, operation);
  }

  public static Shape input(Shape inner) {
    return shape(inner, new Input(inner));
  }

  /** The rule for an input under a key. */
  public record Input(Shape inner) implements Shape.Rule {
    @Override
    public Form read(@Nullable Object value, Utterance operation) {
      return input(inner, value, operation);
    }
  }

  public static Shape resultShape(Shape inner) {
    return shape(inner, new ResultRule(inner));
  }

  /** The rule for a result under a key. */
  public record ResultRule(Shape inner) implements Shape.Rule {
    @Override
    public Form read(@Nullable Object value, Utterance operation) {
      return resultShape(inner, value, operation);
    }
  }

  private static Shape shape(Shape inner, Shape.Rule rule) {
    boolean isAny = inner == Shapes.VALUE || inner == Shapes.NAME || inner == Shapes.DONE;
    String looks = isAny ? "[key value]" : "[key value], where the value is " + inner.looks();
    return new Shape(looks, inner.holds(), rule);
  }

  /** A read may have its key only in the result. An indeterminate one then has no key. */
  private static Form input(Shape inner, @Nullable Object value, Utterance operation) {
    if (value == null && inner == Shapes.NAME) {
      List<?> returned = pair(operation.output());
      if (returned != null || !operation.seen()) {
        return Form.meaning(Arrays.asList(returned == null ? null : returned.get(0), null));
      }
    }
    if (inner == Shapes.NAME && (value instanceof String || value instanceof Long)) {
      // A bare name as the input of a read is its key.
      return Form.meaning(Arrays.asList(value, null));
    }
    List<?> pair =
        inner == Shapes.NAME && value instanceof List<?> only && only.size() == 1
            ? Arrays.asList(only.get(0), null)
            : pair(value);
    if (pair != null
        && inner == Shapes.NAME
        && inner.rule().read(pair.get(1), operation) instanceof Unreadable
        && Objects.equals(value, operation.output())) {
      // The record of a whole operation has one value, which for a read is its result. A scalar may
      // stay, which avoids a copy of the history.
      pair = Arrays.asList(pair.get(0), null);
    }
    if (pair == null || pair.get(0) == null) {
      return Form.unreadable("give each operation a key, or use a model without keys");
    }
    if (losesData(inner, value)) {
      return MISNAMED;
    }
    Form form = inner.rule().read(pair.get(1), inner(operation, pair.get(1), null));
    return pair == value ? under(pair.get(0), form) : canonical(pair.get(0), form, pair.get(1));
  }

  /** The result of an operation on one key may omit that key. */
  private static Form resultShape(Shape inner, @Nullable Object value, Utterance operation) {
    var invokedWith = (List<?>) Objects.requireNonNull(operation.input());
    List<?> pair = pair(value);
    if (losesData(inner, value)) {
      return MISNAMED;
    }
    boolean isList = inner.holds() == Holds.ITEMS;
    if (pair == null || isList && !Objects.equals(invokedWith.get(0), pair.get(0))) {
      Form form = inner.rule().read(value, inner(operation, invokedWith.get(1), value));
      return canonical(invokedWith.get(0), form, value);
    }
    // A result for another key is a violation, which the model reports.
    Form form = inner.rule().read(pair.get(1), inner(operation, invokedWith.get(1), pair.get(1)));
    if (pair != value) {
      return canonical(pair.get(0), form, pair.get(1));
    }
    return form == Form.PLAIN && isList ? Form.THIS : under(pair.get(0), form);
  }

  private static Utterance inner(
      Utterance operation, @Nullable Object input, @Nullable Object output) {
    return new Utterance(operation.process(), operation.f(), input, operation.seen(), output);
  }

  private static Form under(@Nullable Object key, Form form) {
    return form instanceof Meaning meaning
        ? Form.meaning(Arrays.asList(key, meaning.plain()))
        : form;
  }

  private static Form canonical(@Nullable Object key, Form form, @Nullable Object value) {
    return form instanceof Unreadable
        ? form
        : Form.meaning(
            Arrays.asList(key, form instanceof Meaning meaning ? meaning.plain() : value));
  }

  /** Returns a pair or a map with {@code key} as {@code [key value]}; null for any other value. */
  private static @Nullable List<?> pair(@Nullable Object value) {
    if (value instanceof List<?> list) {
      return list.size() == 2 ? list : null;
    }
    return value instanceof Map<?, ?> map && isEntry(map)
        ? Arrays.asList(map.get("key"), map.get("value"))
        : null;
  }

  /** Returns whether {@link #pair} would drop a field of a map that the model may need. */
  private static boolean losesData(Shape inner, @Nullable Object value) {
    boolean isIgnored = inner == Shapes.NAME || inner == Shapes.DONE || inner == Shapes.ANYTHING;
    return !isIgnored
        && value instanceof Map<?, ?> map
        && isEntry(map)
        && map.size() == 2
        && !map.containsKey("value");
  }

  /** Returns whether a value is a map of a key and its value. */
  public static boolean isEntry(@Nullable Object value) {
    return value instanceof Map<?, ?> map && map.containsKey("key") && map.size() <= 2;
  }
}
