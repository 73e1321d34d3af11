package dev.ordeal.history.formats;

import static dev.ordeal.history.formats.Tape.ABSENT;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.Words.Outcome;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the fields of the record that a {@link FieldMapping} has read last. Values are
 * returned as positions on the tape. This class is mutable.
 */
final class CurrentRecord {
  static final int NO_INVOCATION = -1;

  private static final Pattern FAILURE =
      Pattern.compile(
          "(?i)\\W?(err|error|fail|failed|failure|info|timeout|timed"
              + " out|unknown|success|not.?found)(?![a-z0-9])");

  private static final List<Meaning> DATA =
      List.of(
          Meaning.KEY, Meaning.VALUE, Meaning.INPUT, Meaning.OUTPUT, Meaning.START, Meaning.END);
  private static final Set<Meaning> TELLING =
      Set.of(Meaning.PROCESS, Meaning.TYPE, Meaning.F, Meaning.START);

  private final Tape tape;
  private final FieldMapping fields;
  private final OpTypes types;
  private final RecordedOps ops;
  private final Signatures signatures;
  private final Map<String, Boolean> deletions = new HashMap<>();
  private int errors;
  private String firstError = "";

  /** A bit each for an error that was nil, and one that was an empty collection. */
  private int emptyErrors;

  /** Whether the result of the current record is only a status, and no value. */
  private boolean isResultStatus;

  CurrentRecord(
      Tape tape, FieldMapping fields, ImportOptions options, OpTypes types, RecordedOps ops) {
    this.tape = tape;
    this.fields = fields;
    this.signatures = options.signatures();
    this.types = types;
    this.ops = ops;
  }

  /**
   * Returns whether a value is a map that is meant as an op, among other data. In doubt it is,
   * because it is then rejected rather than skipped.
   */
  boolean looksLikeOp(int value) {
    if (tape.kind(value) != Tape.MAP) {
      return false;
    }
    int size = tape.size();
    boolean isOp = hasTellingFields(fields.flattened(value));
    tape.truncate(size);
    return isOp;
  }

  private boolean hasTellingFields(int at) {
    int telling = 0;
    for (int key = at + 1; key < tape.next(at); key = tape.next(key + 1)) {
      List<Meaning> meanings = fields.meaningsOf(tape.text(key));
      boolean isType = meanings.contains(Meaning.TYPE);
      Type type =
          isType
              ? types.find(tape, key + 1, "")
              : tape.kind(key + 1) == Tape.STRING ? OpTypes.standard(tape.text(key + 1)) : null;
      // Loggers have the level info.
      if (type != null && (isType || (type != Type.INFO && tape.count(at) > 3))) {
        return true;
      }
      telling += Collections.disjoint(meanings, TELLING) ? 0 : 1;
    }
    return telling > 1;
  }

  /** Returns whether the record has nothing of an operation, as a logger's other messages have. */
  boolean isMessage() {
    if (!tape.isNil(fields.at(Meaning.F))
        || !DATA.stream().allMatch(meaning -> tape.isNil(fields.at(meaning)))) {
      return false;
    }
    int type = fields.at(Meaning.TYPE);
    boolean hasType = types.find(tape, type, "") != null || Outcome.of(tape.object(type)) != null;
    boolean isOfNoClient = fields.has(Meaning.PROCESS) && tape.isNil(fields.at(Meaning.PROCESS));
    boolean hasText = !fields.unused().isEmpty() || !tape.isNil(type) || ops.size() == 0;
    return hasText && (!hasType || isOfNoClient);
  }

  /** Returns the type, which a completion's error or result may change. */
  Type type(int map, String f) {
    int word = fields.at(Meaning.TYPE);
    isResultStatus = false;
    Type given =
        word == ABSENT && !fields.has(Meaning.TYPE) ? untyped(map) : types.find(tape, word, f);
    if (given == null) {
      given = word == ABSENT ? untyped(map) : types.of(tape, word, f);
    }
    boolean isStandard =
        tape.kind(word) == Tape.STRING && OpTypes.standard(tape.text(word)) == given;
    int error = fields.at(tape.isNil(fields.at(Meaning.ERROR)) ? Meaning.CAUSE : Meaning.ERROR);
    if (given == Type.INVOKE) {
      return given;
    } else if (!isStandard && given == Type.OK && signatures.isRead(f)) {
      isResultStatus = Outcome.of(tape.object(word)) == Outcome.MISSING;
    }
    Type type = tape.isNil(error) ? given : byError(given, isStandard, error, f);
    emptyErrors |= isStandard ? 0 : tape.isNil(error) ? 1 : 0;
    if (emptyErrors == 3) {
      throw new Unmapped(
          "some errors are nil and others an empty collection: translate that, as in --type"
              + " '{}=info'");
    }
    return type == Type.OK ? byResult(isStandard, f) : type;
  }

  private Type untyped(int map) {
    if (fields.has(Meaning.TYPE)
        || (!fields.isDeclared(Meaning.TYPE)
            && fields.at(Meaning.START) == ABSENT
            && fields.at(Meaning.DURATION) == ABSENT)) {
      throw new Unmapped(
          "an op has no type; its fields are "
              + names(map)
              + ". Use --field type=NAME or, if each record is a completion, --field type=");
    }
    int end = fields.at(Meaning.END);
    boolean isOpen =
        end == ABSENT
            ? fields.has(Meaning.END)
                || (fields.has(Meaning.DURATION) && tape.isNil(fields.at(Meaning.DURATION)))
            : tape.isNil(end);
    return isOpen ? Type.INFO : Type.OK;
  }

  /** An error does not show whether the operation took effect, unless an option says so. */
  private Type byError(Type given, boolean isStandard, int error, String f) {
    Object text = tape.object(error);
    boolean isOwnWord = fields.isDeclared(Meaning.ERROR) || tape.kind(error) >= Tape.STRING;
    Type declared = types.declared(tape, error, f, isOwnWord && !"".equals(text));
    boolean isMissing =
        (declared != null || given == Type.OK || !isStandard)
            && signatures.isRead(f)
            && Outcome.of(text) == Outcome.MISSING
            && Words.isError(text);
    if (declared != null && declared != Type.INVOKE) {
      isResultStatus |= isMissing;
      return declared == Type.OK && !isMissing ? given : declared;
    } else if (!Words.isError(text)) {
      emptyErrors |= !isStandard && tape.kind(error) >= Tape.LIST ? 2 : 0;
      return given;
    } else if (given != Type.OK && (isStandard || !isMissing)) {
      return given;
    } else if (isMissing && given == Type.OK && (isStandard || isResultStatus)) {
      return given;
    } else if (isStandard
        && !fields.isDeclared(Meaning.ERROR)
        && (fields.has(Meaning.INDEX) || !Outcome.isNegative(text))) {
      // In the histories of Jepsen and Ordeal, which have indexes, the type alone decides.
      return given;
    } else if (isMissing || (isStandard && !fields.isDeclared(Meaning.ERROR))) {
      throw untranslated(
          "the error",
          text,
          isMissing ? "could mean that the read found nothing" : "contradicts the type ok");
    }
    firstError = errors++ == 0 ? RecordedOp.shown("" + text) : firstError;
    return Type.INFO;
  }

  private Type byResult(boolean isStandard, String f) {
    int result = fields.at(Meaning.OUTPUT);
    boolean isInValue = tape.isNil(result);
    if (isInValue && isStandard && !types.hasDeclared()) {
      return Type.OK;
    }
    result = isInValue && signatures.isRead(f) ? fields.at(Meaning.VALUE) : result;
    boolean isText = tape.kind(result) == Tape.STRING;
    Type declared =
        tape.isNil(result)
            ? null
            : types.declared(tape, result, f, isText && !tape.text(result).isEmpty());
    if (declared != null && declared != Type.INVOKE) {
      isResultStatus = true;
      return declared;
    } else if (!isStandard
        && isText
        && !isInValue
        && !fields.isDeclared(Meaning.OUTPUT)
        && FAILURE.matcher(tape.text(result)).lookingAt()) {
      throw untranslated(
          "the result",
          tape.text(result),
          "could be a status. If results are only data, use "
              + FieldMapping.option(Meaning.OUTPUT, fields.nameOf(Meaning.OUTPUT)));
    }
    boolean isRefused =
        !isStandard && tape.kind(result) == Tape.BOOLEAN && tape.number(result) == 0;
    return isRefused && signatures.name(f).matches("acquire|release") ? Type.FAIL : Type.OK;
  }

  private static Unmapped untranslated(String what, @Nullable Object word, String doubt) {
    String text = RecordedOp.shown("" + word);
    return new Unmapped(
        "%s \"%s\" %s. Translate it to ok, fail or info with --type %s"
            .formatted(what, text, doubt, FieldMapping.quoted(text + "=TYPE")));
  }

  private String names(int map) {
    return FieldMapping.names(
        Stream.iterate(map + 1, key -> key < tape.next(map), key -> tape.next(key + 1))
            .map(tape::text));
  }

  /** Returns the function, which a completion may leave to its pending invocation. */
  String function(int map, int invocation) {
    int f = fields.at(Meaning.F);
    if (!tape.isNil(f)) {
      return function(tape, f);
    } else if (invocation != NO_INVOCATION) {
      return ops.f(invocation);
    }
    int value = fields.at(Meaning.VALUE);
    // Elle's transactions may lack a function.
    boolean isTransaction =
        tape.kind(value) == Tape.LIST
            && (tape.count(value) == 0 || tape.kind(value + 1) == Tape.LIST);
    if (!isTransaction && (f == ABSENT || !tape.isNil(value))) {
      throw new Unmapped(
          "an op has no function; its fields are " + names(map) + ". Use --field f=NAME");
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
  int input(String f, boolean isAlone) {
    int input = input(isAlone);
    // The record of a deletion may have the value that it removed.
    return tape.kind(input) < Tape.LIST
            && !tape.isNil(input)
            && deletions.computeIfAbsent(
                f, one -> Words.isDelete(one) && signatures.name(one).matches("write|put"))
        ? ABSENT
        : input;
  }

  private int input(boolean isAlone) {
    int input = fields.at(Meaning.INPUT);
    int value = fields.at(Meaning.VALUE);
    if (fields.isComposed(Meaning.INPUT)
        || (input != ABSENT && (isAlone || fields.isDeclared(Meaning.INPUT)))) {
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
    } else if (isResultStatus) {
      return ABSENT;
    } else if (fields.isComposed(Meaning.OUTPUT)
        || (fields.isDeclared(Meaning.OUTPUT) && fields.has(Meaning.OUTPUT))) {
      return output;
    } else if (tape.isNil(output) || tape.isNil(value) || tape.hash(output) == tape.hash(value)) {
      return tape.isNil(output) ? value : output;
    }
    boolean isInput =
        invocation == NO_INVOCATION
            ? tape.kind(value) >= Tape.LIST || !signatures.isRead(op.f)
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

  private Unmapped ambiguous(Meaning meaning) {
    return FieldMapping.ambiguous(meaning, fields.nameOf(Meaning.VALUE), fields.nameOf(meaning));
  }

  @Nullable Number time(Meaning meaning) {
    Object form = tape.object(fields.at(meaning));
    Number time = Timestamps.of(form);
    if (form != null && time == null) {
      String name = RecordedOp.shown(fields.nameOf(meaning));
      throw new Unmapped(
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
    if (end == null
        ? type == Type.OK || !fields.has(Meaning.END) && type != Type.INFO
        : fields.isEndDuration()) {
      throw new Unmapped(
          "an op has a start but no end; its fields are "
              + names(map)
              + ". Use --field end=NAME or --field duration=NAME");
    }
    // An operation that never ended may have the end 0 or -1.
    return end != null
            && type != Type.OK
            && end.doubleValue() <= 0
            && end.doubleValue() < Objects.requireNonNull(time(Meaning.START)).doubleValue()
        ? null
        : end;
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
