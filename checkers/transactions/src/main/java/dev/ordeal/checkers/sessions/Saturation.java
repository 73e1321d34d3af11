package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.Arrays;

/**
 * Derives, up to a fixpoint, the ordering constraints that every sequentially consistent order must
 * satisfy.
 *
 * <p>The initial constraints are session order, each read after the write that it observed, and
 * each read of an initial value before every write of its key. Then, for a read r of a write w and
 * another write w' of the same key:
 *
 * <ul>
 *   <li>if w' is before r, then w' is before w, because otherwise r would have observed w';
 *   <li>if w is before w', then r is before w', for the same reason.
 * </ul>
 *
 * <p>A cycle refutes sequential consistency. The absence of a cycle proves nothing, because two
 * writes may still be unordered, and choosing their order is NP-hard (Gibbons and Korach).
 *
 * <p>Each operation's predecessors are stored as a vector clock, which counts operations per
 * session. For each operation and each session that writes its key, a round therefore considers
 * only the last preceding write; earlier ones follow from session order. Likewise, only a session's
 * last read of a version is ordered before the write that overwrites it.
 */
final class Saturation {
  /** How the derivation ended. The derived constraints are valid in every case. */
  enum Outcome {
    CYCLE,
    SATURATED,
    SPENT
  }

  /** The memory of an edge, with its reason. */
  private static final long BYTES_PER_EDGE = 20;

  private static final int STEPS_PER_POLL = 1 << 16;

  private final Program program;
  private final RegisterObservations observed;
  private final KeyWriters writers;
  private final int sessions;
  private final int[] lastReadBase;
  private final int[] lastReads;
  private int[] clock = new int[0];
  private int[] reason = new int[16];
  private int[] order = new int[0];
  private final Deadline deadline = Deadline.current();
  private final long memory = Budget.memory(deadline);
  private long steps;
  private long nextPoll = STEPS_PER_POLL;
  private final Digraph graph;

  Saturation(Program program) {
    this.program = program;
    this.observed = program.observed;
    this.writers = new KeyWriters(program);
    this.sessions = observed.sessions();
    this.graph = program.graph();
    this.lastReadBase = new int[observed.versions() + 1];
    this.lastReads = lastReads();
    for (int key = 0; key < observed.keys(); key++) {
      int initial = observed.versionBase()[key];
      for (int group = writers.firstGroup(key); group < writers.endGroup(key); group++) {
        for (int at = lastReadBase[initial]; at < lastReadBase[initial + 1]; at++) {
          graph.add(lastReads[at], writers.firstWrite(group), Program.BEFORE_OVERWRITE);
        }
      }
    }
  }

  /** Per version the last read by each session. */
  private int[] lastReads() {
    int[] found = new int[program.reads.length];
    int[] stamp = new int[sessions];
    int end = 0;
    for (int version = 0; version < observed.versions(); version++) {
      for (int at = program.readBase[version + 1] - 1; at >= program.readBase[version]; at--) {
        int read = program.reads[at];
        if (stamp[observed.session()[read]] != version + 1) {
          stamp[observed.session()[read]] = version + 1;
          found[end++] = read;
        }
      }
      lastReadBase[version + 1] = end;
    }
    return Arrays.copyOf(found, end);
  }

  /** Derives constraints until it reaches a fixpoint, a cycle or the step budget. */
  Outcome run(long budgetSteps) {
    long cells = (long) observed.operations() * sessions;
    boolean isTooLarge = cells > Math.min(memory / 5, Integer.MAX_VALUE / 2);
    clock = new int[isTooLarge ? 0 : (int) cells];
    int known;
    do {
      order = program.sorted(graph);
      if (order.length < program.size) {
        return Outcome.CYCLE;
      }
      if (clock.length < cells || steps > budgetSteps || deadline.isOver()) {
        return Outcome.SPENT;
      }
      known = graph.edges();
      if (!addVisibility()) {
        return Outcome.SPENT;
      }
      for (int operation : order) {
        if (isSpent()) {
          return Outcome.SPENT;
        }
        if (observed.isWrite()[operation]) {
          putReadsBefore(operation);
        } else {
          putWritesBefore(operation);
        }
      }
    } while (graph.edges() > known);
    return Outcome.SATURATED;
  }

  /** Returns whether the time or the memory is used up. */
  private boolean isSpent() {
    if (steps < nextPoll) {
      return false;
    }
    nextPoll = steps + STEPS_PER_POLL;
    return BYTES_PER_EDGE * graph.edges() > memory || deadline.isOver();
  }

  /** Propagates the vector clocks along all edges. */
  private boolean addVisibility() {
    for (int from : order) {
      if (isSpent()) {
        return false;
      }
      int own = from * sessions + observed.session()[from];
      clock[own] = Math.max(clock[own], program.place[from]);
      for (int edge = graph.first(from); edge >= 0; edge = graph.next(edge)) {
        int to = graph.to(edge);
        steps += sessions;
        for (int i = from * sessions, j = to * sessions; i < (from + 1) * sessions; i++, j++) {
          clock[j] = Math.max(clock[j], clock[i]);
        }
      }
    }
    return true;
  }

  private boolean isBefore(int first, int second) {
    return clock[second * sessions + observed.session()[first]] >= program.place[first];
  }

  private void add(int from, int to, int kind, int because) {
    int edge = graph.add(from, to, kind);
    if (edge >= reason.length) {
      reason = Arrays.copyOf(reason, Math.max(edge + 1, edge + (edge >> 1)));
    }
    reason[edge] = because;
    int cell = to * sessions + observed.session()[from];
    clock[cell] = Math.max(clock[cell], program.place[from]);
  }

  /** Orders every other write that precedes a read before the write that the read observed. */
  private void putWritesBefore(int read) {
    int version = observed.version()[read];
    if (observed.isInitial(version)) {
      return;
    }
    int seen = observed.writer()[version];
    int key = observed.key()[read];
    for (int group = writers.firstGroup(key); group < writers.endGroup(key); group++) {
      steps++;
      int other = writers.lastUpTo(group, clock[read * sessions + writers.session(group)]);
      if (other >= 0 && other != seen && !isBefore(other, seen)) {
        add(other, seen, Program.WRITE_ORDER, read);
      }
    }
  }

  /** Orders the reads of every preceding write of the key before the given write. */
  private void putReadsBefore(int write) {
    int key = observed.key()[write];
    for (int group = writers.firstGroup(key); group < writers.endGroup(key); group++) {
      steps++;
      int session = writers.session(group);
      boolean isOwn = session == observed.session()[write];
      int upTo = isOwn ? program.place[write] - 1 : clock[write * sessions + session];
      int other = writers.lastUpTo(group, upTo);
      if (other >= 0) {
        int version = observed.version()[other];
        for (int at = lastReadBase[version]; at < lastReadBase[version + 1]; at++) {
          steps++;
          if (!isBefore(lastReads[at], write)) {
            add(lastReads[at], write, Program.BEFORE_OVERWRITE, -1);
          }
        }
      }
    }
  }

  Digraph graph() {
    return graph;
  }

  long steps() {
    return steps;
  }

  /**
   * Returns the read from which a write-order edge was derived. That read observed the edge's
   * target.
   */
  int reason(int edge) {
    return reason[edge];
  }
}
