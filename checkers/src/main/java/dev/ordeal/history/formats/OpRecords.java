package dev.ordeal.history.formats;

import static dev.ordeal.history.formats.Tape.ABSENT;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.FieldMapping.Field;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a file, in any format, to ops. A record is one event, or a whole
 * operation with its start and end. This class is mutable.
 */
final class OpRecords {
  private static final long NO_INVOCATION = -1;

  /** Results that are more likely to be the type of a record that has none. */
  private static final Set<String> OUTCOMES =
      Set.of("fail", "failed", "failure", "info", "timeout", "error", "unknown", "success");

  private static final Set<Meaning> TELLING =
      Set.of(Meaning.PROCESS, Meaning.TYPE, Meaning.F, Meaning.START);

  private final Tape tape = new Tape();
  private final RecordedOp op = new RecordedOp();
  private final Importer importer;
  private final RecordedOps ops;
  private final OpTypes types;
  private final FieldMapping fields;
  private final UnusedFields unused;
  private final KeyedValues values;

  /** The position of each process's pending invocation. */
  private final ByProcess pending = new ByProcess(NO_INVOCATION);

  private int lineWithoutProcess;

  OpRecords(ImportOptions options) {
    importer = new Importer(options);
    ops = importer.ops();
    types = new OpTypes(options.types());
    fields = new FieldMapping(options, tape);
    unused = new UnusedFields(fields, tape);
    values = new KeyedValues(tape, ops);
  }

  /** Returns the tape from which records are read. */
  Tape tape() {
    return tape;
  }

  Importer importer() {
    return importer;
  }

  FieldMapping fields() {
    return fields;
  }

  /** Adds the line number to the message of an exception, unless it has one. */
  static MalformedHistoryException inLine(int line, IllegalArgumentException e) {
    String because = String.valueOf(e.getMessage());
    return new MalformedHistoryException(
        because.startsWith("line ") ? because : "line " + line + ": " + because, e);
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

  /**
   * Adds the op or the operation in a map.
   *
   * @param logged the time at which the record was logged, which applies if it has no time itself
   */
  void addMap(int line, int map, @Nullable Number logged) {
    fields.read(map);
    int own = fields.at(Meaning.ORDEAL);
    int ownType = correction(own, "type");
    Type type = ownType != ABSENT ? types.of(tape, ownType) : type(map);
    String f = function(map);
    op.begin(line, process(line, type, f), type, f);
    int invocation = (int) pending.get(op.process);
    if (type != Type.INVOKE && !tape.isNil(fields.at(Meaning.START)) && !continues(invocation)) {
      addWhole(map);
      return;
    }
    setTime(type, logged);
    int ownIndex = correction(own, "index");
    op.index = index(ownIndex != ABSENT ? ownIndex : fields.at(Meaning.INDEX));
    op.isTied = tape.kind(fields.at(Meaning.TIED)) == Tape.BOOLEAN && isTrue(Meaning.TIED);
    int cause = fields.at(Meaning.CAUSE);
    if (tape.kind(cause) == Tape.STRING) {
      op.cause = FailureCause.ofKey(tape.text(cause)).orElse(null);
    }
    boolean isAlone = type != Type.INVOKE && invocation == NO_INVOCATION;
    int input = type == Type.INVOKE || isAlone ? input(isAlone) : ABSENT;
    int value = type == Type.INVOKE ? input : output(invocation);
    if (Clients.isClient(op.process)) {
      unused.observe(op, isAlone, input, value);
    }
    int ownValue = correction(own, "value");
    if (ownValue != ABSENT) {
      add(ABSENT, ownValue, fields.at(Meaning.ERROR), false);
    } else {
      add(fields.at(Meaning.KEY), value, fields.at(Meaning.ERROR), input == value);
    }
  }

  private boolean isTrue(Meaning meaning) {
    return tape.number(fields.at(meaning)) != 0;
  }

  /** Returns the original value of a field that Ordeal's export has changed. */
  private int correction(int own, String field) {
    return tape.kind(own) == Tape.MAP ? tape.find(own, field) : ABSENT;
  }

  /** Returns whether a record with a start completes a pending invocation. */
  private boolean continues(int invocation) {
    if (invocation == NO_INVOCATION) {
      return false;
    }
    op.setTime(time(Meaning.START));
    return fields.has(Meaning.TIME)
        || ops.time(invocation) == RecordedOp.NONE
        || ops.time(invocation) == op.time;
  }

  private void addWhole(int map) {
    Type type = op.type;
    int input = input(true);
    int output = type == Type.OK ? output((int) NO_INVOCATION) : input;
    Number start = time(Meaning.START);
    Number end = time(Meaning.END);
    if (end == null && type != Type.INFO) {
      throw missing(
          Meaning.END, "an op has a start but no end; its fields are " + names(map), null);
    } else if (!fields.has(Meaning.TYPE) && isOutcome(fields.at(Meaning.OUTPUT))) {
      String name = fields.nameOf(Meaning.OUTPUT);
      throw new MalformedHistoryException(
          "%s could be the type or the output: use %s or %s"
              .formatted(
                  RecordedOp.shown(name),
                  FieldMapping.option(Meaning.TYPE, name),
                  FieldMapping.option(Meaning.OUTPUT, name)));
    }
    if (Clients.isClient(op.process)) {
      unused.observe(op, true, input, output);
    }
    op.type = Type.INVOKE;
    op.beginsSpan = true;
    op.setTime(start);
    add(fields.at(Meaning.KEY), input, ABSENT, true);
    op.type = type;
    op.beginsSpan = false;
    op.setTime(end == null ? start : end);
    add(fields.at(Meaning.KEY), output, fields.at(Meaning.ERROR), false);
  }

  private boolean isOutcome(int at) {
    return tape.kind(at) == Tape.STRING
        && !fields.isDeclared(Meaning.OUTPUT)
        && OUTCOMES.contains(tape.text(at).toLowerCase(Locale.ROOT));
  }

  private void add(int key, int value, int error, boolean isInput) {
    op.value = ops.values().size();
    values.pack(op, key, value, isInput);
    tape.pack(error, ops.values());
    pending.put(op.process, op.type == Type.INVOKE ? ops.size() : NO_INVOCATION);
    importer.add(op);
  }

  private Type type(int map) {
    int type = fields.at(Meaning.TYPE);
    if (type != ABSENT) {
      Type known = types.find(tape, type);
      Field other = known == null ? unusedType() : null;
      if (other != null) {
        throw FieldMapping.ambiguous(Meaning.TYPE, fields.nameOf(Meaning.TYPE), other.name);
      }
      return known != null ? known : types.of(tape, type);
    }
    if (fields.at(Meaning.START) == ABSENT || fields.has(Meaning.TYPE)) {
      throw missing(Meaning.TYPE, "an op has no type; its fields are " + names(map), unusedType());
    } else if (!fields.isDeclared(Meaning.TYPE) && unusedType() != null) {
      throw missing(Meaning.TYPE, "an op has no type", unusedType());
    }
    // Without a type, an error does not show whether the operation took effect.
    boolean hasEnded = fields.at(Meaning.END) == ABSENT || !tape.isNil(fields.at(Meaning.END));
    return hasEnded && tape.isNil(fields.at(Meaning.ERROR)) ? Type.OK : Type.INFO;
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

  private String function(int map) {
    int f = fields.at(Meaning.F);
    if (!tape.isNil(f)) {
      return function(tape, f);
    }
    int value = fields.at(Meaning.VALUE);
    // Elle's transactions may lack a function.
    boolean isTransaction =
        tape.kind(value) == Tape.LIST
            && (tape.count(value) == 0 || tape.kind(value + 1) == Tape.LIST);
    if (!isTransaction && f == ABSENT) {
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

  private int process(int at) {
    return tape.kind(at) == Tape.LONG
        ? importer.clients().numbered(tape.number(at))
        : importer.clients().of(tape.object(at));
  }

  private int process(int line, Type type, String f) {
    int process = fields.at(Meaning.PROCESS);
    if (process != ABSENT) {
      return process(process);
    }
    boolean isWhole = fields.at(Meaning.START) != ABSENT;
    boolean isPaired = !isWhole && (type == Type.INVOKE || pending.get(0) != NO_INVOCATION);
    if (type == Type.INFO && !isWhole && (fields.has(Meaning.PROCESS) || FaultNames.isFault(f))) {
      return Clients.NOBODY;
    }
    lineWithoutProcess = lineWithoutProcess == 0 ? line : lineWithoutProcess;
    return isPaired ? importer.clients().numbered(0) : importer.clients().another();
  }

  private int input(boolean isAlone) {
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
  private int output(int invocation) {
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
            : repeats(ops.op(invocation, 0).value(), tape.object(value));
    if (!isInput) {
      throw ambiguous(Meaning.OUTPUT);
    }
    return output;
  }

  private boolean repeats(@Nullable Object input, @Nullable Object value) {
    if (tape.isNil(fields.at(Meaning.KEY)) || op.f.equals("txn")) {
      return Objects.equals(input, value);
    }
    return input instanceof Map<?, ?> keyed
        ? Objects.equals(keyed.get("value"), value)
        : input instanceof List<?> pair && pair.size() == 2 && Objects.equals(pair.get(1), value);
  }

  private MalformedHistoryException ambiguous(Meaning meaning) {
    return FieldMapping.ambiguous(meaning, fields.nameOf(Meaning.VALUE), fields.nameOf(meaning));
  }

  private void setTime(Type type, @Nullable Number logged) {
    int time = fields.at(Meaning.TIME);
    if (tape.kind(time) == Tape.LONG) {
      op.time = tape.number(time);
    } else if (!tape.isNil(time)) {
      op.setTime(time(Meaning.TIME));
    } else {
      Number bound = time(type == Type.INVOKE ? Meaning.START : Meaning.END);
      op.setTime(bound == null ? logged : bound);
    }
    if (type == Type.INVOKE && !tape.isNil(fields.at(Meaning.END))) {
      String end = FieldMapping.quoted(RecordedOp.shown(fields.nameOf(Meaning.END)));
      throw new MalformedHistoryException(
          "an invocation cannot have an end: remove it, or use --ignore-field " + end);
    }
  }

  private @Nullable Number time(Meaning meaning) {
    Object form = tape.object(fields.at(meaning));
    Number time = Timestamps.of(form);
    if (form != null && time == null) {
      String name = RecordedOp.shown(fields.nameOf(meaning));
      throw new MalformedHistoryException(
          ("%s %s must be a number or a date such as 2026-03-01T10:00:00.123+01:00. If this field"
                  + " is no time, use --ignore-field %s")
              .formatted(name, RecordedOp.shown(form), FieldMapping.quoted(name)));
    }
    return time;
  }

  private long index(int at) {
    if (tape.kind(at) == Tape.LONG) {
      return Math.max(RecordedOp.NONE, tape.number(at));
    }
    Long index = tape.isNil(at) ? null : WholeNumbers.whole(tape.object(at));
    return index == null ? RecordedOp.NONE : Math.max(RecordedOp.NONE, index);
  }

  /**
   * Adds the op in a list {@code [process type f value error]}. The last two items are optional.
   */
  void addTuple(int line, int tuple, @Nullable Number time) {
    int items = tape.count(tuple);
    if (items < 3 || items > 5) {
      throw new MalformedHistoryException(
          "an op tuple must have 3 to 5 items, but has "
              + (items > 5 ? "more" : items)
              + ": write [process type f value error]");
    }
    int type = tape.next(tuple + 1);
    int f = tape.next(type);
    int value = items > 3 ? tape.next(f) : ABSENT;
    op.begin(line, process(tuple + 1), types.of(tape, type), function(tape, f));
    op.setTime(time);
    add(ABSENT, value, items > 4 ? tape.next(value) : ABSENT, false);
  }

  /** Returns the input of the pending invocation of the process that a value names, as a list. */
  List<@Nullable Object> pendingInput(int process) {
    int number = process(process);
    int invocation = (int) pending.get(number);
    return invocation == NO_INVOCATION || !Clients.isClient(number)
        ? List.of()
        : Collections.singletonList(ops.op(invocation, 0).value());
  }

  /** Checks the mapping of the fields, and returns the history. */
  Imported imported() {
    fields.requireNamedFields();
    unused.check();
    if (lineWithoutProcess != 0 && fields.has(Meaning.PROCESS)) {
      throw new MalformedHistoryException(
          "line " + lineWithoutProcess + ": this op has no process, but others have one");
    }
    values.finish();
    fields.note().ifPresent(importer::note);
    return importer.imported();
  }
}
