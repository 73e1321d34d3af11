package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.syntax.Cells;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.internal.PackedHistory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a well-formed history from the ops of a file in any format. This class is mutable.
 *
 * <p>{@link LineOrder} determines the order of the ops. If an op's time is missing or not later
 * than that of the previous op, the op is placed one nanosecond after the previous op. In a file
 * without any times, the distance is one millisecond. Two ops keep equal times only if their order
 * is unknown. If no order between clients is known at all, every op has the time 0.
 *
 * <p>{@link ImportedNemesis} pairs the ops of the nemesis, and {@link Invocations} completes a file
 * that has only completions.
 */
public final class Importer {
  private static final long MILLISECOND = 1_000_000L;

  /** The nanoseconds by which a thread may write its line later than it took the timestamp. */
  private static final long JITTER = 20 * MILLISECOND;

  private final Mapping mapping;
  private final ImportOptions options;
  private final Clients clients = new Clients();
  private final RecordedOps ops = new RecordedOps();
  private final ImportedNemesis nemesis = new ImportedNemesis();
  private final Map<String, String> nemesisNames = new HashMap<>();

  /** The client of each process that stands in for one. */
  private final Map<Integer, Integer> callers = new TreeMap<>();

  /** The rows whose lines may have been cut off. */
  private final BitSet lastRows = new BitSet();

  private HistoryFormat format = HistoryFormat.EDN;
  final List<String> notes = new ArrayList<>();
  final List<String> limitations = new ArrayList<>();
  final List<Assumption> assumptions = new ArrayList<>();
  final List<Assumption> doubts = new ArrayList<>();

  /** Adds assumptions once the history and the position of each row are known. */
  private final List<BiConsumer<History, int[]>> deferred = new ArrayList<>();

  private boolean hasJitter;
  private long unit;

  private long step = MILLISECOND;
  private boolean isOwn;
  private boolean areTiesKept;
  private boolean hasInvocations;
  private boolean hasSpans;
  private boolean hasFailures;
  private int timed;
  private int marks;
  private boolean areLinesInOrder;
  private @Nullable MalformedHistoryException withoutStart;

  public Importer(Mapping mapping) {
    this.mapping = mapping;
    options = mapping.options();
  }

  /** Returns the process numbering of this file. */
  public Clients clients() {
    return clients;
  }

  /** Returns the ops that were added so far. */
  public RecordedOps ops() {
    return ops;
  }

  /**
   * Declares that the times come from a logger. They may decrease a little without reordering the
   * lines, and by any amount if the lines are {@linkplain #trustLines trusted}.
   */
  public void allowJitter() {
    hasJitter = true;
  }

  /** Sets the nanoseconds of the unit in which relative times are given; 0 if it is unknown. */
  public void assumeUnit(long nanoseconds) {
    unit = nanoseconds;
  }

  /**
   * Declares that one program wrote the lines in the order of their events, whatever their times.
   */
  public void trustLines() {
    areLinesInOrder = true;
  }

  /** Notes a completion whose start is empty, which is an error among whole operations. */
  public void lacksStart(int line, String field) {
    if (withoutStart == null) {
      withoutStart =
          ops.error(
              line,
              ("the field %s is empty, but other operations have a start: record it, or give this"
                      + " operation the earliest start that is possible")
                  .formatted(EdnPrinter.shown(field)));
    }
  }

  /** Notes whether the file may have been cut off in its last line. */
  public void endFile(boolean mayBeTruncated) {
    lastRows.set(Math.max(0, ops.size() - 1), mayBeTruncated);
  }

  /** Notes the format of the file, which decides the types of the values in options. */
  public void readAs(HistoryFormat newFormat) {
    format = newFormat;
  }

  /** Declares one of Ordeal's own formats: times are nanoseconds, and equal ones simultaneous. */
  public void readAsOwn() {
    isOwn = true;
    areTiesKept = true;
  }

  /** Withdraws a pass, and a violation that the history's possible completions do not have. */
  public void lacksOps(String question, Function<History, Stream<History>> completions) {
    doubts.add(new Assumption(Stream::empty, question));
    deferred.add(
        (part, any) -> assumptions.add(new Assumption(() -> completions.apply(part), question)));
  }

  /** Withdraws a pass that does not hold if the op of each row is moved by some nanoseconds. */
  void mayShift(long[] shifts, String question) {
    deferred.add((all, at) -> doubts.add(Assumption.ofTimes(all, at, shifts, question)));
  }

  /** Adds a sentence about how the file was read, before the others. */
  public void note(String note) {
    notes.add(0, note);
  }

  /** Adds an op, whose value has been written to {@link RecordedOps#values}. */
  public void add(RecordedOp op) {
    if (ops.size() + marks >= options.limits().ops()) {
      throw new MalformedHistoryException(
          "the history exceeds the limit of " + options.limits().ops() + " ops");
    }
    if (op.process == Clients.NO_CLIENT) {
      if (op.type != Type.INFO) {
        throw new MalformedHistoryException(
            "an op with process nil must have the type info: give this op a process");
      } else if (!isFault(op.f)) {
        marks++;
        return;
      }
      op.process = Op.NEMESIS;
    }
    hasInvocations |= op.type == Type.INVOKE && op.process != Op.NEMESIS;
    hasSpans |= op.beginsSpan;
    hasFailures |= op.type == Type.INFO || op.type == Type.FAIL;
    timed += op.time == RecordedOp.NONE ? 0 : 1;
    ops.add(op);
  }

  /**
   * Returns the history of all added ops.
   *
   * @param records the text of the first records, by the row of their first op
   * @param mayBeMerged whether the file may have been merged from several by sorting its lines
   * @param hasKeys whether the records have a field for the key
   */
  public Mapping.Details result(
      Map<Integer, String> records, boolean mayBeMerged, boolean hasKeys, UnusedFields unused) {
    int rows = ops.size();
    if (hasSpans && withoutStart != null) {
      throw withoutStart;
    }
    if (hasFailures) {
      nameNemesis();
    }
    clients.note().ifPresent(notes::add);
    checkSharedClients(mayBeMerged);
    order();
    if (hasFailures) {
      renumber();
    }
    boolean notesTies =
        mayBeMerged && !areTiesKept && !ops.isIndexed() && options.order() == Order.TOLD_BY_FILE;
    var history = new PackedHistory(ops.values(), ops.size());
    int[] positions = new int[ops.size()];
    int[] lines = new int[ops.size()];
    var byLines = new BitSet();
    var moved = new HashMap<Integer, Long>();
    long latest = RecordedOp.NONE;
    for (int at = 0; at < ops.size(); at++) {
      try {
        place(at, history);
      } catch (IllegalArgumentException e) {
        throw ops.error(ops.line(at), String.valueOf(e.getMessage()));
      }
      positions[ops.row(at)] = history.builder().size() - 1;
      if (ops.time(at) != RecordedOp.NONE
          && ops.time(at) < latest
          && Clients.isClient(ops.process(at))) {
        moved.put(positions[ops.row(at)], ops.time(at));
      }
      latest = Math.max(latest, ops.time(at));
      lines[ops.row(at)] = ops.line(at);
      if (notesTies && at > 0 && ops.time(at) == ops.time(at - 1) && !ops.isTied(at)) {
        byLines.set(positions[ops.row(at)], ops.time(at) != RecordedOp.NONE);
      }
    }
    if (marks > 0) {
      notes.add("skipped info ops without a process (" + marks + ")");
    }
    unused.unusedReasons().forEach(limitations::add);
    History recorded = history.finish();
    History all = hasFailures ? new FailedOperations(recorded, mapping).finish(this) : recorded;
    var preview = new ArrayList<String>();
    int shown = records.keySet().stream().reduce(0, Math::max) + (hasSpans ? 2 : 1);
    for (int row = 0; row < Math.min(rows, shown); row++) {
      Optional.ofNullable(records.get(row)).ifPresent(preview::add);
      preview.add(
          "  -> " + EdnPrinter.shown(all.get(positions[row]).toString().replaceAll(" +", " ")));
    }
    deferred.forEach(one -> one.accept(all, positions));
    if (!byLines.isEmpty()) {
      assumptions.add(Assumption.ofLineOrder(all, byLines));
    }
    if (!moved.isEmpty() && !areLinesInOrder && options.order() == Order.TOLD_BY_FILE) {
      assumptions.add(Assumption.ofLinesOverTimes(all, moved));
    }
    if (!lastRows.isEmpty() && rows > 0) {
      var lastOps = new BitSet();
      lastRows.stream().forEach(row -> lastOps.set(positions[row]));
      String question = "its last line, which has no line ending, is complete. End it or remove it";
      assumptions.add(Assumption.ofOutcomes(all, lastOps, question));
    }
    for (FieldProfile field : unused.possibleKeys()) {
      assumptions.add(
          Assumption.ofNoKey(all, field.name, () -> field.byInvocation(all, positions)));
    }
    if (!hasKeys && !mapping.signatures().requireKeys()) {
      var keyed = EchoedPairs.in(all, mapping.signatures(), hasInvocations && !hasSpans);
      keyed.ifPresent(doubts::add);
      keyed.ifPresent(assumptions::add);
    }
    var places = ops.lines.places(positions, lines);
    var typing = typing(mayBeMerged);
    return new Mapping.Details(
        all, notes, limitations, preview, assumptions, doubts, places, typing, callers);
  }

  private UnaryOperator<String> typing(boolean hasFields) {
    boolean hasCells =
        format == HistoryFormat.CSV || (format == HistoryFormat.JEPSEN_LOG && hasFields);
    boolean isJson = format == HistoryFormat.JSON_LINES && !isOwn;
    return text ->
        (hasCells && !text.startsWith("\"")) || (isJson && Cells.ofOption(text) instanceof Long)
            ? EdnPrinter.text(Cells.ofOption(text))
            : text;
  }

  private void checkSharedClients(boolean hasFields) {
    boolean matters = !hasInvocations || mapping.traits().contains(Mapping.Trait.PROCESSES);
    if (!ops.lines.hasSeveralFiles() || !ops.hasClientInSeveralFiles()) {
      return;
    } else if (matters && hasFields && !options.fields().containsKey("process")) {
      throw new Unmapped("several files have the same process: confirm with --field process=NAME");
    }
    notes.add("a process in several files is one client; otherwise use --field process=FILE,NAME");
  }

  /**
   * Separates an indeterminate operation from the later ones of its client, because a process ends
   * with it. For a check, the client keeps its number. Otherwise it gets a new one, as in Jepsen.
   */
  private void renumber() {
    var previous = new ByProcess(-1);
    int[] before = new int[ops.size()];
    int fresh = clients.fresh();
    for (int at = 0; at < ops.size(); at++) {
      int client = ops.process(at);
      int last = client == Op.NEMESIS ? -1 : (int) previous.put(client, at);
      before[at] = last;
      if (last < 0 || ops.type(last) != Type.INFO || ops.type(at) != Type.INVOKE) {
        ops.setProcess(at, last < 0 ? client : ops.process(last));
      } else if (fresh < 0) {
        throw ops.error(
            ops.line(at), "a client continues after info, but no process number is left");
      } else if (mapping.signatures() == Signatures.NONE) {
        ops.setProcess(at, fresh++);
      } else {
        ops.setProcess(last, fresh);
        ops.setProcess(before[last] < 0 ? last : before[last], fresh);
        callers.put(fresh++, clients.number(client));
      }
    }
    if (!callers.isEmpty()) {
      var all =
          callers.entrySet().stream().map(one -> "p" + one.getKey() + " is p" + one.getValue());
      notes.add("in its indeterminate operation, " + FieldMapping.names(all));
    }
  }

  /** Treats a process as the nemesis if all its ops are infos that name a fault. */
  private void nameNemesis() {
    var clientOps = new ByProcess(0);
    for (int at = 0; at < ops.size(); at++) {
      if (ops.type(at) != Type.INFO || !isFault(ops.f(at))) {
        clientOps.put(ops.process(at), 1);
      }
    }
    for (int at = 0; at < ops.size(); at++) {
      if (clientOps.get(ops.process(at)) == 0) {
        ops.setProcess(at, Op.NEMESIS);
      }
    }
  }

  private boolean isFault(String f) {
    return Words.isFault(f) || Words.isFault(mapping.signatures().renamed(f));
  }

  /** A new name for a function that clients have too is meant for the clients. */
  private Op renamed(Op ofNemesis) {
    String f = nemesisNames.computeIfAbsent(ofNemesis.f(), this::nemesisName);
    return new Op(
        ofNemesis.index(),
        ofNemesis.time(),
        Op.NEMESIS,
        ofNemesis.type(),
        f,
        ofNemesis.value(),
        ofNemesis.error());
  }

  private String nemesisName(String f) {
    String other = mapping.signatures().renamed(f);
    if (other.equals(f)
        || IntStream.range(0, ops.size())
            .anyMatch(at -> ops.process(at) != Op.NEMESIS && ops.f(at).equals(f))) {
      return f;
    }
    notes.add("the nemesis's %s is %s".formatted(f, other));
    return other;
  }

  private void order() {
    Order requested = options.order();
    var order = new LineOrder(ops, Clock.convert(ops, isOwn, unit), jitter());
    Optional<LineOrder.By> by =
        hasSpans ? Optional.of(order.settleSpans(requested)) : order.settle(requested);
    by.ifPresent(criterion -> notes.add(criterion.note));
    areTiesKept |= by.isPresent() && by.get() != LineOrder.By.INDEX;
    step = timed > 0 && !isOwn ? 1 : MILLISECOND;
    boolean isUnordered = requested == Order.NONE;
    if (!hasInvocations) {
      boolean isTimed = timed == ops.size();
      if (Invocations.addTo(ops, requested != Order.LINES)) {
        areTiesKept |= requested != Order.LINES;
        isUnordered |= requested != Order.LINES && !isTimed;
        if (!isUnordered) {
          notes.add("no invocations: an operation may have begun when its client's last one ended");
        }
      }
    } else if (timed == 0 && requested == Order.TOLD_BY_FILE && !isOwn && !ops.isIndexed()) {
      order.refuseConcatenatedClients();
    }
    if (!isUnordered && timed > 0 && areTiesKept && !isOwn) {
      checkResolution(requested);
    }
    if (isUnordered && ops.size() > 0) {
      notes.add(
          (requested == Order.NONE ? "" : "no invocations and no times, so ")
              + "only the order of each client's own operations counts, not real time");
      areTiesKept = true;
      for (int at = 0; at < ops.size(); at++) {
        ops.setTime(at, 0);
      }
    }
  }

  /**
   * Looks for times that were rounded, as by a spreadsheet. Operations with equal times count as
   * concurrent, so such times hide violations.
   */
  private void checkResolution(Order requested) {
    var starts = new ByProcess(RecordedOp.NONE);
    long first = RecordedOp.NONE;
    boolean areAllEqual = true;
    boolean hasDuration = false;
    boolean hasTie = false;
    // The last operation that took no time.
    long instant = RecordedOp.NONE;
    int client = Clients.NO_CLIENT;
    for (int at = 0; at < ops.size(); at++) {
      int process = ops.process(at);
      long time = ops.time(at);
      if (!Clients.isClient(process)) {
        continue;
      } else if (ops.type(at) == Type.INVOKE) {
        starts.put(process, time);
        if (!hasInvocations) {
          continue;
        }
      } else if (starts.get(process) == time || !hasInvocations) {
        hasTie |= time == instant && process != client;
        instant = time;
        client = process;
      } else {
        hasDuration = true;
      }
      first = first == RecordedOp.NONE ? time : first;
      areAllEqual &= time == first;
    }
    if (!hasTie || mapping.traits().contains(Mapping.Trait.SESSIONS)) {
      return;
    }
    String fix = " Record finer times, or use --order %s";
    if (areAllEqual) {
      String question =
          "all operations were concurrent: their times are all equal, and so order nothing."
              + fix.formatted("none to check without real time");
      doubts.add(new Assumption(Stream::empty, question));
    } else if (hasInvocations && !hasDuration && requested == Order.TOLD_BY_FILE) {
      String question =
          "operations with equal times were concurrent, but the times may be rounded: each"
              + " operation ends when it starts."
              + fix.formatted("times to accept that");
      doubts.add(new Assumption(Stream::empty, question));
    } else if (hasInvocations) {
      limitations.add(
          "The times are too coarse to order some operations, which have the same start and end.");
    }
  }

  /** Returns the nanoseconds by which times may decrease without reordering the lines. */
  private long jitter() {
    if (!hasJitter) {
      return 0;
    }
    return areLinesInOrder ? Long.MAX_VALUE / 2 : JITTER;
  }

  private void place(int at, PackedHistory history) {
    long time = time(at, history.builder());
    int recorded = ops.process(at);
    if (recorded == Op.NEMESIS) {
      nemesis.add(renamed(ops.op(at, time)), isOwn || hasSpans, history.builder());
      return;
    }
    int process = clients.number(recorded);
    history.add(time, process, ops.type(at), ops.cause(at), ops.f(at), ops.value(at));
  }

  private long time(int at, HistoryBuilder builder) {
    long recorded = ops.time(at);
    if (builder.size() == 0) {
      return Math.max(0, recorded);
    }
    long last = builder.lastTime();
    if (recorded > last) {
      return recorded;
    }
    return recorded == last && (areTiesKept || ops.isTied(at)) ? last : last + step;
  }
}
