package dev.ordeal.history.formats;

import static dev.ordeal.history.formats.Tape.ABSENT;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a file, in any format, to ops. A record is one event, or a whole
 * operation with its start and end. This class is mutable.
 */
final class OpRecords {
  private static final int NO_INVOCATION = CurrentRecord.NO_INVOCATION;

  private final Tape tape = new Tape();
  private final RecordedOp op = new RecordedOp();
  private final Importer importer;
  private final RecordedOps ops;
  private final OpTypes types;
  private final FieldMapping fields;
  private final CurrentRecord current;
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
    current = new CurrentRecord(tape, fields, types, ops);
    unused = new UnusedFields(fields, tape, ops);
    values = new KeyedValues(tape, ops);
  }

  /** Returns the tape from which records are read. */
  Tape tape() {
    return tape;
  }

  Importer importer() {
    return importer;
  }

  CurrentRecord current() {
    return current;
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
   * Adds the op or the operation in a map.
   *
   * @param logged the time at which the record was logged, which applies if it has no time itself
   */
  void addMap(int line, int map, @Nullable Number logged) {
    int size = tape.size();
    addFlat(line, fields.flattened(map), logged);
    tape.truncate(size);
  }

  private void addFlat(int line, int map, @Nullable Number logged) {
    fields.read(map);
    int own = fields.at(Meaning.ORDEAL);
    int ownType = correction(own, "type");
    Type type = ownType != ABSENT ? types.of(tape, ownType) : current.type(map);
    String f = current.function(map);
    op.begin(line, process(line, type, f), type, f);
    int invocation = (int) pending.get(op.process);
    if (type != Type.INVOKE && !tape.isNil(fields.at(Meaning.START)) && !continues(invocation)) {
      addWhole(map);
      return;
    }
    setTime(type, logged);
    int ownIndex = correction(own, "index");
    op.index = current.index(ownIndex != ABSENT ? ownIndex : fields.at(Meaning.INDEX));
    op.isTied = tape.kind(fields.at(Meaning.TIED)) == Tape.BOOLEAN && isTrue(Meaning.TIED);
    int cause = fields.at(Meaning.CAUSE);
    if (tape.kind(cause) == Tape.STRING) {
      op.cause = FailureCause.ofKey(tape.text(cause)).orElse(null);
    }
    boolean isAlone = type != Type.INVOKE && invocation == NO_INVOCATION;
    int input = type == Type.INVOKE || isAlone ? current.input(isAlone) : ABSENT;
    int value = type == Type.INVOKE ? input : current.output(op, invocation);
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
    op.setTime(current.time(Meaning.START));
    return fields.has(Meaning.TIME)
        || ops.time(invocation) == RecordedOp.NONE
        || ops.time(invocation) == op.time;
  }

  private void addWhole(int map) {
    Type type = op.type;
    int input = current.input(true);
    int output = type == Type.OK ? current.output(op, NO_INVOCATION) : input;
    Number start = current.time(Meaning.START);
    Number end = current.end(type, map);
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

  private void add(int key, int value, int error, boolean isInput) {
    op.value = ops.values().size();
    values.pack(op, key, value, isInput);
    tape.pack(error, ops.values());
    pending.put(op.process, op.type == Type.INVOKE ? ops.size() : NO_INVOCATION);
    importer.add(op);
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

  private void setTime(Type type, @Nullable Number logged) {
    int time = fields.at(Meaning.TIME);
    if (tape.kind(time) == Tape.LONG) {
      op.time = tape.number(time);
    } else if (!tape.isNil(time)) {
      op.setTime(current.time(Meaning.TIME));
    } else {
      Number bound = current.time(type == Type.INVOKE ? Meaning.START : Meaning.END);
      op.setTime(bound == null ? logged : bound);
    }
    if (type == Type.INVOKE && !tape.isNil(fields.at(Meaning.END))) {
      String end = FieldMapping.quoted(RecordedOp.shown(fields.nameOf(Meaning.END)));
      throw new MalformedHistoryException(
          "an invocation cannot have an end: remove it, or use --ignore-field " + end);
    }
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
    op.begin(line, process(tuple + 1), types.of(tape, type), CurrentRecord.function(tape, f));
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
    current.note().ifPresent(importer::note);
    fields.note().ifPresent(importer::note);
    return importer.imported();
  }
}
