package dev.ordeal.history;

import dev.ordeal.history.Op.Type;
import java.util.Arrays;

/**
 * Builds a {@link History} op by op, and rejects an op that would make it malformed. This class is
 * mutable.
 */
public final class HistoryBuilder {
  private final ArenaWriter arena = new ArenaWriter();

  private final OpenInvocations open = new OpenInvocations();
  private final OpenNemesisOps nemesis = new OpenNemesisOps();

  private int size;
  private long[] times = new long[16];
  private int[] processes = new int[16];
  private byte[] types = new byte[16];
  private byte[] causes = new byte[16];
  private int[] fs = new int[16];
  private int[] partners = new int[16];
  private int[] values = new int[16];

  HistoryBuilder() {}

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
    if (op.type() == Type.INVOKE) {
      begin(op);
    } else {
      partner = checkCompletes(op);
      complete(op, partner);
    }
    append(op, partner);
    return this;
  }

  private void begin(Op op) {
    if (op.isNemesis()) {
      nemesis.add(size, op);
    } else {
      checkBegins(op);
      open.put(op.process(), size);
    }
  }

  private void complete(Op op, int invocation) {
    if (op.isNemesis()) {
      nemesis.remove(invocation);
    } else {
      open.put(
          op.process(), op.type() == Type.INFO ? OpenInvocations.RETIRED : OpenInvocations.FREE);
    }
    partners[invocation] = size;
  }

  private void append(Op op, int partner) {
    grow();
    times[size] = op.time();
    processes[size] = op.process();
    types[size] = (byte) op.type().ordinal();
    var cause = op.cause();
    causes[size] = (byte) (cause == null ? -1 : cause.ordinal());
    fs[size] = arena.number(op.f());
    partners[size] = partner;
    values[size] = arena.size();
    arena.write(op.value());
    arena.write(op.error());
    if (partner >= 0) {
      // The completion of a write usually repeats its input, which is then stored only once.
      values[size] = arena.once(values[size], values[partner]);
    }
    size++;
  }

  private void grow() {
    if (size < times.length) {
      return;
    }
    int capacity = size + (size >> 1);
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
        arena.finish());
  }
}
