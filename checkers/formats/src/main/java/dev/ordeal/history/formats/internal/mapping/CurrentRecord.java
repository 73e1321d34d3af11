package dev.ordeal.history.formats.internal.mapping;

import static dev.ordeal.history.formats.internal.syntax.Tape.ABSENT;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.Words.Outcome;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Tape;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import dev.ordeal.history.formats.internal.syntax.WholeNumbers;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the fields of the record that a {@link FieldMapping} has read last. Values are
 * returned as positions on the tape. This class is mutable.
 */
public final class CurrentRecord {
  public static final int NO_INVOCATION = -1;

  private static final List<Meaning> DATA =
      List.of(
          Meaning.KEY, Meaning.VALUE, Meaning.INPUT, Meaning.OUTPUT, Meaning.START, Meaning.END);
  private static final Set<Meaning> ESSENTIAL =
      Set.of(Meaning.PROCESS, Meaning.TYPE, Meaning.F, Meaning.START);

  private final Tape tape;
  private final FieldMapping fields;
  private final Outcomes outcomes;
  private final RecordedOps ops;

  /** The keys whose increments have returned a result, as long as all results are equal. */
  private final Set<Long> incremented = new HashSet<>();

  private final Set<Long> incrementResults = new HashSet<>();
  private String repeatedIncrement = "";
  private boolean hasEnd;

  /** For each function that the model takes for a write, whether its name is that of a deletion. */
  private final Map<String, Boolean> deletions = new HashMap<>();

  public CurrentRecord(Tape tape, FieldMapping fields, Outcomes outcomes, RecordedOps ops) {
    this.tape = tape;
    this.fields = fields;
    this.outcomes = outcomes;
    this.ops = ops;
  }

  /**
   * Returns whether a value is a map that is meant as an op, among other data. In doubt it is,
   * because it is then rejected rather than skipped.
   */
  public boolean looksLikeOp(int value) {
    if (tape.kind(value) != Tape.MAP) {
      return false;
    }
    var flat = new HashMap<String, Integer>();
    FieldVisitor.walk(
        tape, value, "", (path, at) -> flat.put(path, at) == null && fields.hasNamedItem(path));
    int essential = 0;
    for (var field : flat.entrySet()) {
      List<Meaning> meanings = fields.meaningsOf(field.getKey());
      boolean isType = meanings.contains(Meaning.TYPE);
      Type type =
          isType ? outcomes.find(field.getValue(), "") : Outcomes.standard(tape, field.getValue());
      // Loggers have the level info.
      if (type != null && (isType || (type != Type.INFO && flat.size() > 3))) {
        return true;
      }
      essential += Collections.disjoint(meanings, ESSENTIAL) ? 0 : 1;
    }
    return essential > 1;
  }

  /** Returns whether the record has nothing of an operation, as a logger's other messages have. */
  public boolean isMessage() {
    if (!tape.isNil(fields.at(Meaning.F))
        || !DATA.stream().allMatch(meaning -> tape.isNil(fields.at(meaning)))) {
      return false;
    }
    int type = fields.at(Meaning.TYPE);
    boolean hasType = outcomes.find(type, "") != null || Outcome.of(tape.object(type)) != null;
    boolean isOfNoClient = fields.has(Meaning.PROCESS) && tape.isNil(fields.at(Meaning.PROCESS));
    boolean hasText = !fields.unused().isEmpty() || !tape.isNil(type) || ops.size() == 0;
    return hasText && (!hasType || isOfNoClient);
  }

  /** Returns the function, which a completion may leave to its pending invocation. */
  public String function(int invocation) {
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
      throw fields.missing("no function", "--field f=NAME");
    }
    return "txn";
  }

  /**
   * Returns a function's name. {@code [:net :start]} of a composed nemesis becomes {@code
   * net-start}.
   */
  public static String function(Tape tape, int at) {
    if (tape.kind(at) == Tape.STRING) {
      return tape.text(at);
    }
    if (tape.object(at) instanceof List<?> parts
        && !parts.isEmpty()
        && parts.stream().allMatch(part -> part instanceof String || part instanceof Long)) {
      return parts.stream().map(String::valueOf).collect(Collectors.joining("-"));
    }
    throw new MalformedHistoryException(
        ":f "
            + EdnPrinter.shown(tape.object(at))
            + " is not a function name: write a keyword or a string, use --field f=PATH,"
            + " or convert the file with jq");
  }

  /**
   * Returns the input.
   *
   * @param isAlone whether the record has no separate invocation
   */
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
  public int output(RecordedOp op, Role role, int invocation) {
    int output = fields.at(Meaning.OUTPUT);
    int value = fields.at(Meaning.VALUE);
    if (op.type != Type.OK) {
      return tape.isNil(value) && invocation != NO_INVOCATION ? output : value;
    } else if (outcomes.result() != Outcomes.OWN) {
      return outcomes.result();
    } else if (role == Role.INCREMENT
        && tape.kind(output) == Tape.LONG
        && incrementResults.size() < 2) {
      incrementResults.add(tape.number(output));
      repeatedIncrement =
          incremented.add(tape.hash(fields.at(Meaning.KEY))) ? repeatedIncrement : op.f;
    }
    if (fields.isComposed(Meaning.OUTPUT)
        || (role == Role.WRITE && output != ABSENT && !tape.isNil(fields.at(Meaning.START)))
        || (fields.isDeclared(Meaning.OUTPUT) && fields.has(Meaning.OUTPUT))) {
      return output;
    } else if (tape.isNil(output) || tape.isNil(value) || tape.hash(output) == tape.hash(value)) {
      return tape.isNil(output) ? value : output;
    }
    boolean isInput =
        invocation == NO_INVOCATION
            ? tape.kind(value) >= Tape.LIST || role != Role.READ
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
    return Unmapped.ambiguous(meaning, fields.nameOf(Meaning.VALUE), fields.nameOf(meaning));
  }

  public @Nullable Number time(Meaning meaning) {
    Object form = tape.object(fields.at(meaning));
    Number time = Timestamps.of(form);
    if (form != null && time == null) {
      String name = EdnPrinter.shown(fields.nameOf(meaning));
      throw new Unmapped(
          "%s %s must be a number or a date such as 2026-03-01T10:00:00.123+01:00%s"
              .formatted(
                  name,
                  EdnPrinter.shown(form),
                  meaning == Meaning.TIME
                      ? ". If the lines are in order, use --ignore-field "
                          + FieldMapping.quoted(name)
                      : ""));
    }
    return time;
  }

  public long index(int at) {
    if (tape.kind(at) == Tape.LONG) {
      // The usual case, without boxing.
      return Math.max(RecordedOp.NONE, tape.number(at));
    }
    Long index = WholeNumbers.whole(tape.object(at));
    return index == null ? RecordedOp.NONE : Math.max(RecordedOp.NONE, index);
  }

  /** Returns the end of a whole operation, which only an indeterminate one may lack. */
  public @Nullable Number end(Type type) {
    Number end = time(Meaning.END);
    if (end == null
        ? type == Type.OK || !fields.has(Meaning.END) && type != Type.INFO
        : !hasEnd && Words.has(fields.nameOf(Meaning.END), Words.DURATION)) {
      throw fields.missing("a start but no end", "--field end=NAME or --field duration=NAME");
    }
    hasEnd |= end != null;
    // An operation that never ended may have the end 0 or -1.
    return end != null
            && type != Type.OK
            && end.doubleValue() <= 0
            && end.doubleValue() < Objects.requireNonNull(time(Meaning.START)).doubleValue()
        ? null
        : end;
  }

  /** Rejects increments that all have one result, because no model of a counter checks those. */
  public void checkIncrements() {
    if (incrementResults.size() == 1 && !repeatedIncrement.isEmpty()) {
      throw new Unmapped(
          ("every %s returned %s, which is a violation if that is the count. If it is a"
                  + " status, use --field %s")
              .formatted(
                  EdnPrinter.shown(repeatedIncrement),
                  incrementResults.iterator().next(),
                  FieldMapping.quoted(EdnPrinter.shown(repeatedIncrement) + ".output=")));
    }
  }

  /** Returns the input of an op, and rejects a deletion that the model would take for a write. */
  public int input(RecordedOp op, Role role, boolean isAlone) {
    int input = input(isAlone);
    if (role == Role.WRITE
        && Clients.isClient(op.process)
        && !tape.isNil(input)
        && tape.kind(input) < Tape.LIST
        && !fields.isComposed(Meaning.INPUT)
        && deletions.computeIfAbsent(op.f, Words::isDelete)) {
      throw new Unmapped(
          "%s would write %s. If it deletes, use --field %s"
              .formatted(
                  EdnPrinter.shown(op.f),
                  EdnPrinter.shown(tape.object(input)),
                  FieldMapping.quoted(EdnPrinter.shown(op.f) + ".input=")));
    }
    return input;
  }
}
