package dev.ordeal.history.formats.internal.readers;

import static dev.ordeal.history.formats.internal.syntax.Tape.ABSENT;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.advice.Advice;
import dev.ordeal.history.formats.internal.advice.Sample;
import dev.ordeal.history.formats.internal.mapping.ByProcess;
import dev.ordeal.history.formats.internal.mapping.Clients;
import dev.ordeal.history.formats.internal.mapping.CurrentRecord;
import dev.ordeal.history.formats.internal.mapping.Durations;
import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.Importer;
import dev.ordeal.history.formats.internal.mapping.KeyedValues;
import dev.ordeal.history.formats.internal.mapping.LogFields;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Outcomes;
import dev.ordeal.history.formats.internal.mapping.PollRows;
import dev.ordeal.history.formats.internal.mapping.RecordedOp;
import dev.ordeal.history.formats.internal.mapping.RecordedOps;
import dev.ordeal.history.formats.internal.mapping.Unmapped;
import dev.ordeal.history.formats.internal.mapping.UnusedFields;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.syntax.Cells;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the records of a file, in any format, to ops. A record is one event, or a whole
 * operation with its start and end. This class is mutable.
 */
public final class OpRecords {
  private static final int NO_INVOCATION = CurrentRecord.NO_INVOCATION;

  private static final int PREVIEWED = 4;
  private static final int PREVIEW_WIDTH = 300;

  /** Tells how to check a file in none of the formats. */
  public static final String FREE_TEXT =
      "Convert other text to JSON Lines first, for example with jq -R and capture";

  final Tape tape = new Tape();
  private final RecordedOp op = new RecordedOp();
  private final Importer importer;
  private final RecordedOps ops;
  private final Outcomes outcomes;
  final FieldMapping fields;
  final CurrentRecord current;
  private final UnusedFields unused;
  private final KeyedValues values;
  private final @Nullable LogFields logFields;
  private final PollRows pollRows;

  /** The fields of the last record, or {@code ABSENT} for a tuple. */
  private int lastMap = ABSENT;

  /** Whether the value of the last op is not simply that of its record. */
  private boolean isMerged;

  /** The position of each process's pending invocation. */
  private final ByProcess pending = new ByProcess(NO_INVOCATION);

  /** See {@link Cells#ambiguous}. */
  private Map<Integer, String> ambiguous = Map.of();

  private int lineWithoutProcess;

  private final Mapping mapping;
  private final Map<String, Role> roles = new HashMap<>();

  private final Durations durations = new Durations();
  private final Sample sample = new Sample();
  private final Map<Integer, String> preview = new LinkedHashMap<>();

  /** The first record that the mapping does not explain. */
  private @Nullable MalformedHistoryException problem;

  private int skipped;
  private int firstSkipped;

  public OpRecords(Mapping mapping) {
    this.mapping = mapping;
    importer = new Importer(mapping);
    ops = importer.ops();
    fields =
        new FieldMapping(mapping.options(), tape, ops.lines, LogFields.names(mapping.signatures()));
    outcomes = new Outcomes(tape, fields, mapping);
    current = new CurrentRecord(tape, fields, outcomes, ops);
    unused = new UnusedFields(fields, tape, ops, mapping);
    values = new KeyedValues(tape, ops);
    pollRows = new PollRows(ops);
    logFields =
        LogFields.areExpected(mapping.signatures())
            ? new LogFields(tape, mapping.signatures())
            : null;
  }

  /** Begins the records of the next file. The only one has an empty name. */
  public void beginFile(String name) {
    tape.truncate(0);
    ops.lines.beginFile(name);
  }

  public ImportOptions options() {
    return mapping.options();
  }

  public Importer importer() {
    return importer;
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
    int first = ops.size();
    try {
      if (problem == null) {
        addFlat(line, map, logged);
      }
    } catch (Unmapped e) {
      problem = ops.error(ops.lines.number(line), String.valueOf(e.getMessage()));
    }
    sample.offer(tape, map, problem != null || skipped > ops.size() || unused.mayNeedAdvice());
    if (preview.size() < PREVIEWED && ops.size() > first) {
      String text = EdnPrinter.text(tape.object(map));
      preview.put(
          first, text.length() > PREVIEW_WIDTH ? text.substring(0, PREVIEW_WIDTH) + "..." : text);
    }
    tape.truncate(size);
  }

  /** Adds the op or the operation in the last record that some cells have read. */
  void addCells(int line, int map, @Nullable Number logged, Cells cells) {
    ambiguous = cells.ambiguous();
    addMap(line, map, logged);
    ambiguous = Map.of();
  }

  /** Returns the position of the input. A lost text would pass for a write of nil. */
  private int input(Role role, boolean isAlone) {
    int input = current.input(op, role, isAlone);
    if (role == Role.WRITE && Clients.isClient(op.process) && ambiguous.containsKey(input)) {
      throw new MalformedHistoryException(
          ("it is unknown whether the quoted cell \"%s\" writes a text or nil: write nil without"
                  + " quotes, or replace the text by another throughout the file")
              .formatted(ambiguous.get(input)));
    }
    return input;
  }

  /** Counts a line or a record that holds no op. A map is kept for advice. */
  void skip(int line, int map) {
    firstSkipped = skipped++ == 0 ? ops.lines.number(line) : firstSkipped;
    if (tape.kind(map) == Tape.MAP) {
      sample.offer(tape, map, problem != null || skipped > ops.size());
    }
  }

  /** Returns whether a value has the name of a function anywhere in it. */
  boolean hasFunction(int value) {
    return IntStream.range(value, tape.next(value))
        .filter(at -> tape.kind(at) == Tape.STRING)
        .mapToObj(tape::text)
        .anyMatch(text ->
            mapping.signatures().role(text) != Role.OTHER
                || mapping.signatures().of(text).isPresent());
  }

  private void addFlat(int line, int map, @Nullable Number logged) {
    lastMap = map;
    fields.read(map);
    int process = fields.at(Meaning.PROCESS);
    int open =
        process == ABSENT || !tape.isNil(fields.at(Meaning.F))
            ? NO_INVOCATION
            : (int) pending.get(process(process));
    if (current.isMessage() && (open == NO_INVOCATION || tape.isNil(fields.at(Meaning.ERROR)))) {
      skip(line, ABSENT);
      return;
    }
    String f = asSeek(current.function(open), map);
    Role role = role(f);
    fields.compose(map, f);
    int own = fields.at(Meaning.ORDEAL);
    int ownType = correction(own, "type");
    Type type = outcomes.type(f, role);
    type = ownType != ABSENT ? outcomes.named(ownType, f) : type;
    op.begin(ops.lines.number(line), process(line, type, f), type, f);
    int invocation = (int) pending.get(op.process);
    if (type != Type.INVOKE
        && invocation != NO_INVOCATION
        && fields.at(Meaning.F) == fields.at(Meaning.TYPE)) {
      // One text, such as "acquire end", is both the function and the type.
      op.f = ops.f(invocation);
    }
    if (type != Type.INVOKE
        && (fields.isDeclared(Meaning.DURATION) || !tape.isNil(fields.at(Meaning.START)))
        && !continues(invocation)) {
      addWhole(role, logged);
      return;
    }
    setTime(type, logged);
    int ownIndex = correction(own, "index");
    op.index = current.index(ownIndex != ABSENT ? ownIndex : fields.at(Meaning.INDEX));
    int tied = fields.at(Meaning.TIED);
    op.isTied = tape.kind(tied) == Tape.BOOLEAN && tape.number(tied) != 0;
    int cause = fields.at(Meaning.CAUSE);
    if (tape.kind(cause) == Tape.STRING) {
      op.cause = FailureCause.ofKey(tape.text(cause)).orElse(null);
    }
    boolean isAlone = type != Type.INVOKE && invocation == NO_INVOCATION;
    if (isAlone && fields.has(Meaning.START) && Clients.isClient(op.process)) {
      importer.lacksStart(ops.lines.number(line), fields.nameOf(Meaning.START));
    }
    int input = type == Type.INVOKE || isAlone ? input(role, isAlone) : ABSENT;
    int value = type == Type.INVOKE ? input : current.output(op, role, invocation);
    if (Clients.isClient(op.process)) {
      unused.observe(op, isAlone, input, value);
    }
    int ownValue = correction(own, "value");
    if (ownValue != ABSENT) {
      add(ABSENT, ownValue, outcomes.error(), false);
    } else {
      add(fields.at(Meaning.KEY), value, outcomes.error(), input == value);
    }
  }

  /** Returns {@code seek} for an {@code assign} that rewinds, and for its completion. */
  private String asSeek(String f, int map) {
    if (!f.equals("assign") || logFields == null) {
      return f;
    }
    int process = fields.at(Meaning.PROCESS);
    int invocation = process == ABSENT ? NO_INVOCATION : (int) pending.get(process(process));
    int flag = tape.find(map, LogFields.REWINDS);
    boolean isSeek =
        invocation == NO_INVOCATION
            ? tape.kind(flag) == Tape.BOOLEAN && tape.number(flag) != 0
            : ops.f(invocation).equals("seek");
    return isSeek ? "seek" : f;
  }

  /** Returns whether each record is still needed for the preview or for advice. */
  boolean isSampled() {
    return ops.size() < Sample.CONSECUTIVE;
  }

  /** Returns how to add the last record, a plain one, again with other numbers. */
  IntPredicate conversion() {
    if (isMerged) {
      return any -> false;
    }
    int map = lastMap;
    int process = fields.at(Meaning.PROCESS);
    int time = fields.at(Meaning.TIME);
    int index = fields.at(Meaning.INDEX);
    int key = fields.at(Meaning.KEY);
    int value = fields.at(Meaning.VALUE);
    int error = outcomes.error();
    Type type = op.type;
    String f = op.f;
    return line -> {
      if (problem != null
          || (type != Type.INVOKE && pending.get(process(process)) == NO_INVOCATION)) {
        return false;
      }
      op.begin(ops.lines.number(line), process(process), type, f);
      op.time = time == ABSENT ? RecordedOp.NONE : tape.number(time);
      op.index = index == ABSENT ? RecordedOp.NONE : tape.number(index);
      lastMap = map;
      unused.observeValues(op, false, type == Type.INVOKE ? value : ABSENT, value);
      add(key, value, error, type == Type.INVOKE);
      return true;
    };
  }

  private Role role(String f) {
    Role role = roles.get(f);
    return role != null ? role : roles.computeIfAbsent(f, mapping.signatures()::role);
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

  private void addWhole(Role role, @Nullable Number logged) {
    Type type = op.type;
    int input = input(role, true);
    int output = type == Type.OK ? current.output(op, role, NO_INVOCATION) : input;
    boolean isComputed = fields.isDeclared(Meaning.DURATION);
    Number start = isComputed ? knownTime(logged) : current.time(Meaning.START);
    Number end = isComputed ? start : current.end(type);
    if (Clients.isClient(op.process)) {
      unused.observe(op, true, input, output);
    }
    if (logFields != null && type == Type.OK && start != null && end != null) {
      int result = logFields.merged(op, lastMap, fields.at(Meaning.KEY), output);
      if (pollRows.join(op.process, start, end, tape.object(result))) {
        return;
      }
    }
    op.type = Type.INVOKE;
    op.beginsSpan = true;
    op.setTime(start);
    add(fields.at(Meaning.KEY), input, ABSENT, true);
    op.type = type;
    op.beginsSpan = false;
    op.setTime(end == null ? start : end);
    add(fields.at(Meaning.KEY), output, outcomes.error(), false);
  }

  /** Without a start or an end, an operation ended when it was logged. */
  private Number knownTime(@Nullable Number logged) {
    Meaning known = fields.has(Meaning.START) ? Meaning.START : Meaning.END;
    Object time =
        fields.has(known) || fields.has(Meaning.TIME) ? tape.object(fields.at(known)) : logged;
    if (time == null || (fields.has(Meaning.START) && fields.has(Meaning.END))) {
      throw new Unmapped(
          "a duration needs either a start or an end: use --field start=NAME or --field end=NAME");
    }
    return durations.add(
        time,
        fields.nameOf(known),
        tape.object(fields.at(Meaning.DURATION)),
        fields.nameOf(Meaning.DURATION));
  }

  private void add(int key, int value, int error, boolean isInput) {
    int merged = logFields == null ? ABSENT : logFields.merged(op, lastMap, key, value);
    isMerged = merged != ABSENT;
    op.value = ops.values().size();
    values.pack(op, isMerged ? ABSENT : key, isMerged ? merged : value, isInput);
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
    boolean isWhole = fields.at(Meaning.START) != ABSENT || fields.isDeclared(Meaning.DURATION);
    boolean isPaired = !isWhole && (type == Type.INVOKE || pending.get(0) != NO_INVOCATION);
    if (type == Type.INFO && !isWhole && (fields.has(Meaning.PROCESS) || Words.isFault(f))) {
      return Clients.NO_CLIENT;
    }
    lineWithoutProcess = lineWithoutProcess == 0 ? ops.lines.number(line) : lineWithoutProcess;
    if (!isWhole && ops.lines.hasSeveralFiles()) {
      return importer.clients().of(ops.lines.file());
    }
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
      String end = FieldMapping.quoted(EdnPrinter.shown(fields.nameOf(Meaning.END)));
      throw new Unmapped(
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
    lastMap = ABSENT;
    int type = tape.next(tuple + 1);
    int f = tape.next(type);
    int value = items > 3 ? tape.next(f) : ABSENT;
    int error = items > 4 ? tape.next(value) : ABSENT;
    int size = tape.size();
    String name = CurrentRecord.function(tape, f);
    Type outcome = outcomes.type(type, error, name, role(name));
    op.begin(ops.lines.number(line), process(tuple + 1), outcome, name);
    op.setTime(time);
    add(ABSENT, outcomes.result() == Outcomes.OWN ? value : outcomes.result(), error, false);
    tape.truncate(size);
  }

  /** Returns the input of the pending invocation of the process that a value names, as a list. */
  List<@Nullable Object> pendingInput(int process) {
    int number = process(process);
    int invocation = (int) pending.get(number);
    return invocation == NO_INVOCATION || !Clients.isClient(number)
        ? List.of()
        : Collections.singletonList(ops.op(invocation, 0).value());
  }

  /** Checks the mapping of the fields, and returns the history. A rejection comes with advice. */
  public Mapping.Details result() {
    try {
      return finish();
    } catch (MalformedHistoryException | Unmapped e) {
      String advice = new Advice(sample, mapping, fields).text();
      String hint = "\nIf the files have different clients, use --field process=FILE or FILE,NAME.";
      throw new MalformedHistoryException(
          e.getMessage() + advice + (ops.lines.hasSeveralFiles() ? hint : ""), e);
    }
  }

  private Mapping.Details finish() {
    if (problem != null) {
      throw problem;
    } else if (ops.size() == 0 && skipped > 0) {
      String names = FieldMapping.names(sample.names().stream());
      throw new Unmapped(
          names.isEmpty()
              ? "no line contains an op: expected a map, pairs such as op=get key=a, or lines such"
                  + " as INFO jepsen.util - 0 :invoke :read nil. "
                  + FREE_TEXT
              : "no record has a function; the fields are " + names + ". Use --field f=NAME");
    } else if (ops.size() > 0) {
      fields.requireNamedFields();
      unused.check();
      current.checkIncrements();
    }
    if (fields.isDeclared(Meaning.DURATION)) {
      durations.finish(importer, fields.has(Meaning.START), options().order());
    } else {
      importer.assumeUnit(
          Durations.nanosPerUnit(
              fields.nameOf(fields.has(Meaning.START) ? Meaning.START : Meaning.TIME)));
    }
    if (skipped > 0) {
      importer.note(
          "skipped lines without an op (%d), first %s"
              .formatted(skipped, ops.lines.place(firstSkipped)));
    }
    if (lineWithoutProcess != 0 && fields.has(Meaning.PROCESS)) {
      throw ops.error(lineWithoutProcess, "this op has no process, but others have one");
    }
    values.finish();
    pollRows.finish();
    outcomes.note().ifPresent(importer::note);
    fields.note().ifPresent(importer::note);
    return importer.result(preview, fields.has(Meaning.F), fields.has(Meaning.KEY), unused);
  }
}
