package dev.ordeal.history.formats;

import static dev.ordeal.history.formats.Tape.ABSENT;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.FieldMapping.Field;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the fields of the record that a {@link FieldMapping} has read last. Values are
 * returned as positions on the tape. This class is mutable.
 */
final class CurrentRecord {
  static final int NO_INVOCATION = -1;

  /** What programs write into the field of an error if there is none. */
  private static final Set<String> NO_ERRORS =
      Set.of("null", "", "-", "0", "false", "f", "none", "no", "ok", "n/a", "[]", "{}");

  /** Results that are more likely to be the type of a record that has none. */
  private static final Set<String> OUTCOMES =
      Set.of("fail", "failed", "failure", "info", "timeout", "error", "unknown", "success");

  private static final Set<Meaning> TELLING =
      Set.of(Meaning.PROCESS, Meaning.TYPE, Meaning.F, Meaning.START);

  private final Tape tape;
  private final FieldMapping fields;
  private final OpTypes types;
  private final RecordedOps ops;
  private int errors;
  private String firstError = "";

  CurrentRecord(Tape tape, FieldMapping fields, OpTypes types, RecordedOps ops) {
    this.tape = tape;
    this.fields = fields;
    this.types = types;
    this.ops = ops;
  }

  /**
   * Returns whether a value is a map that is meant as an op, among other data. In doubt it is,
   * because it is then rejected rather than skipped.
   */
  boolean looksLikeOp(int at) {
    if (tape.kind(at) != Tape.MAP) {
      return false;
    }
    int telling = 0;
    for (int key = at + 1; key < tape.next(at); key = tape.next(key + 1)) {
      List<Meaning> meanings = fields.meaningsOf(tape.text(key));
      Type type = types.find(tape, key + 1);
      boolean isType = meanings.contains(Meaning.TYPE);
      // Loggers have the level info.
      if (type != null && (isType || (type != Type.INFO && tape.count(at) > 3))) {
        return true;
      }
      telling += Collections.disjoint(meanings, TELLING) ? 0 : 1;
    }
    return telling > 1;
  }

  /** Returns the type, or infers it for a whole operation without one. */
  Type type(int map) {
    int type = fields.at(Meaning.TYPE);
    if (type != ABSENT) {
      Type known = types.find(tape, type);
      Field other = known == null ? unusedType() : null;
      if (other != null) {
        throw FieldMapping.ambiguous(Meaning.TYPE, fields.nameOf(Meaning.TYPE), other.name);
      }
      return known != null ? known : types.of(tape, type);
    }
    boolean isDeclared = fields.isDeclared(Meaning.TYPE);
    if (fields.has(Meaning.TYPE) || (!isDeclared && unusedType() != null)) {
      throw missing(Meaning.TYPE, "an op has no type; its fields are " + names(map), unusedType());
    } else if (!isDeclared && fields.at(Meaning.START) == ABSENT) {
      throw new MalformedHistoryException(
          "an op has no type; its fields are "
              + names(map)
              + ". Use --field type=NAME or, if each record is a completion, --field type=");
    } else if (!isDeclared) {
      rejectOutcome();
    }
    // Without a type, an error does not show whether the operation took effect.
    int error = fields.at(tape.isNil(fields.at(Meaning.ERROR)) ? Meaning.CAUSE : Meaning.ERROR);
    String text = tape.isNil(error) ? "" : String.valueOf(tape.object(error));
    if (!NO_ERRORS.contains(text.strip().toLowerCase(Locale.ROOT))) {
      firstError = errors++ == 0 ? RecordedOp.shown(text) : firstError;
      return Type.INFO;
    }
    int end = fields.at(Meaning.END);
    return (end == ABSENT ? fields.has(Meaning.END) : tape.isNil(end)) ? Type.INFO : Type.OK;
  }

  private void rejectOutcome() {
    int output = fields.at(Meaning.OUTPUT);
    if (tape.kind(output) == Tape.STRING
        && !fields.isDeclared(Meaning.OUTPUT)
        && OUTCOMES.contains(tape.text(output).toLowerCase(Locale.ROOT))) {
      String name = fields.nameOf(Meaning.OUTPUT);
      throw new MalformedHistoryException(
          "%s could be the type or the output: use %s or %s, or split it if it is both"
              .formatted(
                  RecordedOp.shown(name),
                  FieldMapping.option(Meaning.TYPE, name),
                  FieldMapping.option(Meaning.OUTPUT, name)));
    }
  }

  private @Nullable Field unusedType() {
    return fields.unused().stream()
        .filter(field -> types.find(tape, field.at) != null)
        .findFirst()
        .orElse(null);
  }

  private String names(int map) {
    return FieldMapping.names(
        Stream.iterate(map + 1, key -> key < tape.next(map), key -> tape.next(key + 1))
            .map(tape::text));
  }

  private MalformedHistoryException missing(Meaning meaning, String what, @Nullable Field likely) {
    return new MalformedHistoryException(
        what
            + ". Specify its field with "
            + FieldMapping.option(meaning, likely == null ? "NAME" : likely.name));
  }

  String function(int map) {
    int f = fields.at(Meaning.F);
    if (!tape.isNil(f)) {
      return function(tape, f);
    }
    int value = fields.at(Meaning.VALUE);
    // Elle's transactions may lack a function.
    boolean isTransaction =
        tape.kind(value) == Tape.LIST
            && (tape.count(value) == 0 || tape.kind(value + 1) == Tape.LIST);
    if (!isTransaction && (f == ABSENT || !tape.isNil(value))) {
      Field likely =
          fields.unused().stream()
              .filter(field -> tape.kind(field.at) == Tape.STRING)
              .filter(field -> tape.text(field.at).matches("[A-Za-z_-]+"))
              .findFirst()
              .orElse(null);
      throw missing(Meaning.F, "an op has no function; its fields are " + names(map), likely);
    }
    return "txn";
  }

  /**
   * Returns a function's name. {@code [:net :start]} of a composed nemesis becomes {@code
   * net-start}.
   */
  static String function(Tape tape, int at) {
    if (tape.kind(at) == Tape.STRING) {
      return tape.text(at);
    }
    if (tape.object(at) instanceof List<?> parts
        && !parts.isEmpty()
        && parts.stream().allMatch(part -> part instanceof String || part instanceof Long)) {
      return parts.stream().map(String::valueOf).collect(Collectors.joining("-"));
    }
    throw new MalformedHistoryException(
        ":f " + RecordedOp.shown(tape.object(at)) + " is not a function name: write a keyword");
  }

  /**
   * Returns the input.
   *
   * @param isAlone whether the record has no separate invocation
   */
  int input(boolean isAlone) {
    int input = fields.at(Meaning.INPUT);
    int value = fields.at(Meaning.VALUE);
    if (input != ABSENT && (isAlone || fields.isDeclared(Meaning.INPUT))) {
      return input;
    } else if (!tape.isNil(input) && !tape.isNil(value) && tape.hash(input) != tape.hash(value)) {
      throw ambiguous(Meaning.INPUT);
    }
    return tape.isNil(input) ? value : input;
  }

  /** Returns the value of a completion. The field {@code value} may only repeat its input. */
  int output(RecordedOp op, int invocation) {
    int output = fields.at(Meaning.OUTPUT);
    int value = fields.at(Meaning.VALUE);
    if (op.type != Type.OK) {
      return tape.isNil(value) && invocation != NO_INVOCATION ? output : value;
    } else if (fields.isDeclared(Meaning.OUTPUT) && fields.has(Meaning.OUTPUT)) {
      return output;
    } else if (tape.isNil(output) || tape.isNil(value) || tape.hash(output) == tape.hash(value)) {
      return tape.isNil(output) ? value : output;
    }
    boolean isInput =
        invocation == NO_INVOCATION
            ? tape.kind(value) >= Tape.LIST || !UnusedFields.WITHOUT_INPUT.contains(op.f)
            : repeats(op.f, ops.op(invocation, 0).value(), tape.object(value));
    if (!isInput) {
      throw ambiguous(Meaning.OUTPUT);
    }
    return output;
  }

  private boolean repeats(String f, @Nullable Object input, @Nullable Object value) {
    if (tape.isNil(fields.at(Meaning.KEY)) || f.equals("txn")) {
      return Objects.equals(input, value);
    }
    return input instanceof Map<?, ?> keyed
        ? Objects.equals(keyed.get("value"), value)
        : input instanceof List<?> pair && pair.size() == 2 && Objects.equals(pair.get(1), value);
  }

  private MalformedHistoryException ambiguous(Meaning meaning) {
    return FieldMapping.ambiguous(meaning, fields.nameOf(Meaning.VALUE), fields.nameOf(meaning));
  }

  @Nullable Number time(Meaning meaning) {
    Object form = tape.object(fields.at(meaning));
    Number time = Timestamps.of(form);
    if (form != null && time == null) {
      String name = RecordedOp.shown(fields.nameOf(meaning));
      throw new MalformedHistoryException(
          "%s %s must be a number or a date such as 2026-03-01T10:00:00.123+01:00%s"
              .formatted(
                  name,
                  RecordedOp.shown(form),
                  meaning == Meaning.TIME
                      ? ". If the lines are in order, use --ignore-field "
                          + FieldMapping.quoted(name)
                      : ""));
    }
    return time;
  }

  long index(int at) {
    if (tape.kind(at) == Tape.LONG) {
      return Math.max(RecordedOp.NONE, tape.number(at));
    }
    Long index = tape.isNil(at) ? null : WholeNumbers.whole(tape.object(at));
    return index == null ? RecordedOp.NONE : Math.max(RecordedOp.NONE, index);
  }

  /** Returns the end of a whole operation, which only an indeterminate one may lack. */
  @Nullable Number end(Type type, int map) {
    Number end = time(Meaning.END);
    boolean isLacking = end == null ? type != Type.INFO : fields.isEndDuration();
    if (isLacking) {
      String what = "an op has a start but no end, which cannot be a duration; its fields are ";
      throw missing(Meaning.END, what + names(map), null);
    }
    return end;
  }

  /** Returns how many operations were made indeterminate by an error, if any were. */
  Optional<String> note() {
    return errors == 0
        ? Optional.empty()
        : Optional.of(
            "operations with an error, such as \"%s\", are indeterminate (%d)"
                .formatted(firstError, errors));
  }
}
