package dev.ordeal.history.formats;

import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds a well-formed history from ops that another tool recorded. This class is mutable.
 *
 * <p>{@link LineOrder} determines the order of the ops. If an op's time is missing, negative or not
 * later than that of the previous op, the op is placed one nanosecond after the previous op. In a
 * file without any times, the distance is one millisecond. Two ops keep equal times only if the
 * file marks them as simultaneous, or if it was sorted by time, because their order is then
 * unknown.
 *
 * <p>A process that continues after an {@code info} gets a new number, which is higher than all
 * numbers in the file. {@link ImportedNemesis} pairs the ops of the nemesis.
 *
 * <p>Some files have only completions, as in Elle's own tests. Invocations are then added as early
 * as possible, so that they imply no order: each operation begins at the previous completion of its
 * process, or at the start of the history.
 */
final class Importer {
  private static final long MILLISECOND = 1_000_000L;

  private final ImportOptions options;
  private final Clients clients = new Clients();
  private List<RecordedOp> ops = new ArrayList<>();
  private final Map<Integer, Integer> aliases = new HashMap<>();
  private final Set<Integer> retired = new HashSet<>();
  private long jitter;
  private int fresh;
  private long step = MILLISECOND;
  private boolean areTiesKept;
  private int casAnswers;
  private int marks;
  private final ImportedNemesis nemesis = new ImportedNemesis();

  Importer(ImportOptions options) {
    this.options = options;
  }

  /** Returns the process numbering of this file. */
  Clients clients() {
    return clients;
  }

  /** Lets times decrease by up to this many nanoseconds without reordering the lines. */
  void allowJitter(long nanoseconds) {
    jitter = nanoseconds;
  }

  /** Treats ops with equal times as simultaneous, as in histories that Ordeal wrote. */
  void keepTies() {
    areTiesKept = true;
  }

  boolean isEmpty() {
    return ops.isEmpty();
  }

  void add(RecordedOp op) {
    if (op.process() == Clients.NOBODY) {
      addOfNobody(op);
      return;
    }
    if (ops.size() >= options.limits().ops()) {
      throw new MalformedHistoryException(
          "the history exceeds the limit of " + options.limits().ops() + " ops");
    }
    ops.add(op);
  }

  /** Handles a marker without a process. If it names a fault, it is assigned to the nemesis. */
  private void addOfNobody(RecordedOp op) {
    if (op.type() != Type.INFO) {
      throw new MalformedHistoryException(
          "an op with process nil must have the type info: give this op a process");
    }
    if (FaultNames.isFault(op.f())) {
      add(op.by(Op.NEMESIS));
    } else {
      marks++;
    }
  }

  /** Returns the history of all added ops. */
  Imported imported() {
    nameNemesis();
    Clock clock = Clock.of(ops);
    Optional<LineOrder.By> order = new LineOrder(ops, clock, jitter).settle(options.order());
    areTiesKept |= order.filter(LineOrder.By.TIME::equals).isPresent();
    if (ops.stream().noneMatch(op -> op.type() == Type.INVOKE && op.process() != Op.NEMESIS)) {
      ops = withInvocations();
    }
    fresh = clients.fresh();
    step = ops.stream().anyMatch(op -> clock.at(op) > 0) ? 1 : MILLISECOND;
    var builder = History.builder();
    for (RecordedOp op : ops) {
      try {
        place(op, clock.at(op), builder);
      } catch (IllegalArgumentException e) {
        throw new MalformedHistoryException("line " + op.line() + ": " + e.getMessage(), e);
      }
    }
    return new Imported(builder.build(), notes(order));
  }

  /** Treats a process as the nemesis if all its ops are infos that name a fault. */
  private void nameNemesis() {
    var silent = new HashSet<Integer>();
    ops.forEach(op -> silent.add(op.process()));
    ops.stream().filter(op -> !isMereFault(op)).forEach(op -> silent.remove(op.process()));
    if (!silent.isEmpty()) {
      ops.replaceAll(op -> silent.contains(op.process()) ? op.by(Op.NEMESIS) : op);
    }
  }

  private static boolean isMereFault(RecordedOp op) {
    return op.type() == Type.INFO && FaultNames.isFault(op.f());
  }

  private List<String> notes(Optional<LineOrder.By> order) {
    var notes = new ArrayList<String>();
    clients.note().ifPresent(notes::add);
    order.ifPresent(
        by ->
            notes.add(
                "sorted by its "
                    + by.word()
                    + " instead of its line order"
                    + (by == LineOrder.By.TIME ? ", assuming a single clock" : "")));
    if (marks > 0) {
      notes.add("skipped info ops without a process (" + marks + ")");
    }
    if (casAnswers > 0) {
      notes.add(
          casAnswers
              + (casAnswers == 1
                  ? " failed compare-and-set is treated as a result"
                  : " failed compare-and-sets are treated as results")
              + ": the register did not hold the expected value");
    }
    return notes;
  }

  private void place(RecordedOp op, long recorded, HistoryBuilder builder) {
    long time = time(op, recorded, builder);
    if (op.process() == Op.NEMESIS) {
      nemesis.add(op, time, builder);
      return;
    }
    int process = clients.number(op.process());
    if (op.type() == Type.INVOKE && retired.remove(process)) {
      if (fresh < 0) {
        throw new MalformedHistoryException(
            "a client that continues after an indeterminate (info) operation needs a new process"
                + " number, but none is left");
      }
      aliases.put(process, fresh++);
    }
    int now = aliases.getOrDefault(process, process);
    builder.add(isAnswer(op) ? answer(op, time, now) : op.op(time, now, op.type()));
    if (op.type() == Type.INFO) {
      retired.add(process);
    }
  }

  private long time(RecordedOp op, long recorded, HistoryBuilder builder) {
    if (builder.size() == 0) {
      return Math.max(0, recorded);
    }
    long last = builder.lastTime();
    if ((op.tied() || areTiesKept) && recorded == last) {
      return last;
    }
    return recorded > last ? recorded : last + step;
  }

  private boolean isAnswer(RecordedOp op) {
    return options.isFailedCasAnswer()
        && op.type() == Type.FAIL
        && op.f().equals("cas")
        && op.error() == null;
  }

  private Op answer(RecordedOp op, long time, int process) {
    casAnswers++;
    return new Op(Op.UNPLACED, time, process, Type.OK, op.f(), no(op.value()), null);
  }

  /**
   * Returns the result of a failed comparison: false, or {@code [key false]} for a keyed register.
   */
  private static Object no(@Nullable Object input) {
    if (input instanceof List<?> pair && pair.size() == 2 && pair.get(1) instanceof List) {
      Object key = pair.get(0);
      return key == null || key instanceof List ? false : List.of(key, false);
    }
    return false;
  }

  private List<RecordedOp> withInvocations() {
    var next = new HashMap<Integer, RecordedOp>();
    var after = new ArrayList<RecordedOp>();
    for (int at = ops.size() - 1; at >= 0; at--) {
      RecordedOp op = ops.get(at);
      RecordedOp following = op.process() == Op.NEMESIS ? null : next.put(op.process(), op);
      if (following != null) {
        after.add(following.invocation());
      }
      after.add(op);
    }
    var all = new ArrayList<RecordedOp>();
    for (RecordedOp op : ops) {
      if (op.process() != Op.NEMESIS && next.remove(op.process(), op)) {
        all.add(op.invocation());
      }
    }
    for (int at = after.size() - 1; at >= 0; at--) {
      all.add(after.get(at));
    }
    return all;
  }
}
