package dev.ordeal.history;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.ArenaWriter;
import dev.ordeal.history.internal.Delta;
import dev.ordeal.history.internal.LongResults;
import dev.ordeal.history.internal.Notation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link History} op by op, and rejects an op that would make it malformed. This class is
 * mutable.
 */
public final class HistoryBuilder {
  private final ArenaWriter arena;

  private final OpenInvocations open = new OpenInvocations();
  private final OpenNemesisOps nemesis = new OpenNemesisOps();
  private final BitSet ofNemesis = new BitSet();

  private final LongResults results = new LongResults();
  private int size;
  private long[] times;
  private int[] processes;
  private byte[] types;
  private byte[] causes;
  private int[] fs;
  private int[] partners;
  private int[] values;

  /**
   * @hidden
   */
  public HistoryBuilder(ArenaWriter arena, int capacity) {
    this.arena = arena;
    times = new long[capacity];
    processes = new int[capacity];
    types = new byte[capacity];
    causes = new byte[capacity];
    fs = new int[capacity];
    partners = new int[capacity];
    values = new int[capacity];
  }

  /** Returns the number of ops added so far. */
  public int size() {
    return size;
  }

  /** Returns the time of the last op, in nanoseconds since the run began, or 0 if there is none. */
  public long lastTime() {
    return size == 0 ? 0 : times[size - 1];
  }

  /**
   * Appends an op, and reassigns its index.
   *
   * @throws MalformedHistoryException if the op would make the history malformed; the builder is
   *     then unchanged
   */
  public HistoryBuilder add(Op op) {
    checkTimeAndProcess(op);
    int partner = -1;
    if (op.type() != Type.INVOKE) {
      partner = checkCompletes(op);
    } else if (!op.isNemesis()) {
      checkBegins(op);
    }
    int f = arena.number(op.f());
    int at = arena.size();
    if (LongResults.isLong(op)) {
      writeLongResult(op.withIndex(size));
    } else {
      arena.write(op.value());
    }
    arena.write(op.error());
    if (op.isNemesis() && partner < 0) {
      nemesis.add(size, op);
    } else if (op.isNemesis()) {
      nemesis.remove(partner);
    }
    // The completion of a write usually repeats its input, which is then stored only once.
    at = partner < 0 ? at : arena.once(at, values[partner]);
    append(op.time(), op.process(), op.type(), op.cause(), f, partner, at);
    return this;
  }

  private void writeLongResult(Op result) {
    var shared = results.delta(result).map(delta -> expanded(result.f(), delta));
    shared.ifPresentOrElse(arena::writeShared, () -> arena.write(result.value()));
    results.add(shared.map(result::withValue).orElse(result));
  }

  /** Returns the value of a function's next result. */
  List<?> expanded(String f, Delta delta) {
    return results.apply(f, delta);
  }

  /**
   * Appends an op whose value and error are in the arena already, at the given position.
   *
   * @hidden
   */
  public void add(
      long time, int process, Type type, @Nullable FailureCause given, String f, int at) {
    int pending = process < 0 ? OpenInvocations.RETIRED : open.get(process);
    int function = arena.number(f);
    boolean isPaired =
        type == Type.INVOKE
            ? pending == OpenInvocations.FREE
            : pending >= 0 && fs[pending] == function;
    if (!isPaired || time < lastTime()) {
      add(arena.read(at, time, process, type, f));
      return;
    }
    FailureCause cause = null;
    if (type == Type.FAIL || type == Type.INFO) {
      cause = given != null ? given : UntypedErrors.cause(type, arena.error(at));
    }
    append(time, process, type, cause, function, type == Type.INVOKE ? -1 : pending, at);
  }

  private void append(
      long time, int process, Type type, @Nullable FailureCause cause, int f, int partner, int at) {
    if (process == Op.NEMESIS) {
      ofNemesis.set(size);
    } else {
      int after = type == Type.INFO ? OpenInvocations.RETIRED : OpenInvocations.FREE;
      open.put(process, type == Type.INVOKE ? size : after);
    }
    if (partner >= 0) {
      partners[partner] = size;
    }
    grow();
    times[size] = time;
    processes[size] = process;
    types[size] = (byte) type.ordinal();
    causes[size] = (byte) (cause == null ? -1 : cause.ordinal());
    fs[size] = f;
    partners[size] = partner;
    values[size] = at;
    size++;
  }

  private void grow() {
    if (size < times.length) {
      return;
    }
    int capacity = size + (size >> 1) + 2;
    times = Arrays.copyOf(times, capacity);
    processes = Arrays.copyOf(processes, capacity);
    types = Arrays.copyOf(types, capacity);
    causes = Arrays.copyOf(causes, capacity);
    fs = Arrays.copyOf(fs, capacity);
    partners = Arrays.copyOf(partners, capacity);
    values = Arrays.copyOf(values, capacity);
  }

  private void checkTimeAndProcess(Op op) {
    if (op.time() < 0) {
      throw malformed(op, "time must not be negative: measure it from the start of the run");
    }
    if (op.time() < lastTime()) {
      throw malformed(
          op,
          "time must not decrease, but the previous op is at "
              + Notation.seconds(lastTime())
              + ": sort the ops by time");
    }
    if (op.process() == Op.UNPLACED) {
      throw malformed(op, "the op has no process: set one with withProcess");
    }
    if (op.process() < Op.NEMESIS) {
      throw malformed(op, "process must be at least 0, or -1 for the nemesis");
    }
  }

  private void checkBegins(Op op) {
    int before = open.get(op.process());
    if (before == OpenInvocations.FREE) {
      return;
    }
    if (before == OpenInvocations.RETIRED) {
      throw malformed(
          op, "this process was retired by an info: use a new process number for later operations");
    }
    throw malformed(
        op,
        "a process may have only one pending operation, but "
            + arena.string(fs[before])
            + " (op "
            + before
            + ") is still pending: complete it first");
  }

  private int checkCompletes(Op op) {
    int invocation = op.isNemesis() ? nemesis.invocationOf(op) : open.get(op.process());
    if (invocation < 0) {
      throw malformed(
          op, "this completion has no invocation: its process has no pending operation");
    }
    String begun = arena.string(fs[invocation]);
    if (!begun.equals(op.f())) {
      throw malformed(
          op,
          "a completion must have the function of its invocation, but op "
              + invocation
              + " invoked "
              + begun);
    }
    if (op.isNemesis() && op.type() != Type.INFO) {
      throw malformed(op, "a completion of the nemesis must have the type info");
    }
    return invocation;
  }

  private MalformedHistoryException malformed(Op op, String rule) {
    return new MalformedHistoryException("op " + size + " (" + Notation.print(op) + "): " + rule);
  }

  /** Returns the history of the ops added so far. More ops may be added afterwards. */
  public History build() {
    return new History(
        Arrays.copyOf(times, size),
        Arrays.copyOf(processes, size),
        Arrays.copyOf(types, size),
        Arrays.copyOf(causes, size),
        Arrays.copyOf(fs, size),
        Arrays.copyOf(partners, size),
        Arrays.copyOf(values, size),
        (BitSet) ofNemesis.clone(),
        arena.finish());
  }

  /**
   * Returns the history, if possible without a copy. No op may be added afterwards.
   *
   * @hidden
   */
  public History finish() {
    return size == times.length
        ? new History(
            times, processes, types, causes, fs, partners, values, ofNemesis, arena.finish())
        : build();
  }
}
