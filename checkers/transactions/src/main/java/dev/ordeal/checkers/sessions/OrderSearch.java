package dev.ordeal.checkers.sessions;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.internal.Digraph;
import dev.ordeal.checkers.internal.budget.Budget;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Searches depth first for a sequentially consistent order, within the constraints that a {@link
 * Saturation} has derived.
 *
 * <p>Values are unique, so a write must wait until all reads of the value that it overwrites are
 * placed. The search state is therefore determined by each session's progress, and dead ends are
 * memoised in that form.
 *
 * <p>Two kinds of steps need no branching. A read that is ready is placed at once, because it
 * changes nothing and must precede the next write of its key anyway. A write that is never read is
 * placed at once if no read is waiting for the value that it overwrites. Moving it to the front of
 * any continuation invalidates no read, because each later read of its key is preceded by the write
 * that it observed.
 */
final class OrderSearch {
  enum Outcome {
    FOUND,
    IMPOSSIBLE,
    SPENT
  }

  /** The memory of a remembered position, without its places. */
  private static final long BYTES_PER_POSITION = 80;

  /** The number of steps between checks of the deadline. */
  private static final int STEPS_A_LOOK = 1 << 12;

  private record Position(int[] places) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Position that && Arrays.equals(places, that.places);
    }

    @Override
    public int hashCode() {
      return Arrays.hashCode(places);
    }
  }

  private final Program program;
  private final RegisterObservations observed;
  private final Digraph graph;
  private final int[] moment;
  private final int[] waitsFor;
  private final int[] unread;
  private final int[] current;
  private final int[] overwritten;
  private final int[] places;
  private final int[] order;
  private int done;
  private long steps;
  private long nextLook;
  private final Deadline deadline = Deadline.current();
  private final Set<Position> hopeless = new HashSet<>();

  /** For each branching choice, the number of operations placed before it. */
  private final int[] choiceAt;

  private int choices;

  OrderSearch(Program program, Digraph graph, int[] moment) {
    this.program = program;
    this.observed = program.observed;
    this.graph = graph;
    this.moment = moment;
    waitsFor = new int[graph.vertices()];
    for (int edge = 0; edge < graph.edges(); edge++) {
      waitsFor[graph.to(edge)]++;
    }
    unread = new int[observed.versions()];
    for (int version = 0; version < unread.length; version++) {
      unread[version] = program.readers(version);
    }
    current = Arrays.copyOf(observed.versionBase(), observed.keys());
    overwritten = new int[observed.operations()];
    places = new int[observed.sessions()];
    order = new int[program.size];
    choiceAt = new int[program.size + 1];
  }

  Outcome run(long budgetSteps) {
    int last = Digraph.NONE;
    while (true) {
      if (steps > budgetSteps || isLate()) {
        return Outcome.SPENT;
      }
      if (last == Digraph.NONE) {
        takeRedundant();
        if (done == order.length) {
          return Outcome.FOUND;
        }
      }
      int choice = hopeless.contains(new Position(places)) ? Digraph.NONE : next(last);
      if (choice != Digraph.NONE) {
        choiceAt[choices++] = done;
        take(choice);
        last = Digraph.NONE;
        continue;
      }
      remember();
      if (choices == 0) {
        return Outcome.IMPOSSIBLE;
      }
      int mark = choiceAt[--choices];
      last = order[mark];
      while (done > mark) {
        undo();
      }
    }
  }

  private boolean isLate() {
    if (steps < nextLook) {
      return false;
    }
    nextLook = steps + STEPS_A_LOOK;
    return deadline.isOver();
  }

  private void remember() {
    long bytes = (hopeless.size() + 1) * (BYTES_PER_POSITION + 4L * places.length);
    if (bytes <= Budget.memory(deadline) / 2) {
      hopeless.add(new Position(places.clone()));
    }
  }

  /** Places operations that need no branching until none is left. */
  private void takeRedundant() {
    boolean continues = true;
    while (continues) {
      continues = false;
      for (int session = 0; session < places.length; session++) {
        int head = head(session);
        while (head >= 0 && isReady(head) && isRedundant(head)) {
          take(head);
          continues = true;
          head = head(session);
        }
        steps++;
      }
    }
  }

  private boolean isRedundant(int operation) {
    return !observed.isWrite()[operation] || program.readers(observed.version()[operation]) == 0;
  }

  private int head(int session) {
    int next = program.sessionBase[session] + places[session];
    return next < program.sessionBase[session + 1] ? program.bySession[next] : Digraph.NONE;
  }

  private boolean isReady(int operation) {
    return waitsFor[operation] == 0
        && (!observed.isWrite()[operation] || unread[current[observed.key()[operation]]] == 0);
  }

  /** Returns the next ready write to try after {@code last}. */
  private int next(int last) {
    int best = Digraph.NONE;
    for (int session = 0; session < places.length; session++) {
      int head = head(session);
      steps++;
      if (head >= 0
          && isReady(head)
          && (last == Digraph.NONE || isTriedBefore(last, head))
          && (best == Digraph.NONE || isTriedBefore(head, best))) {
        best = head;
      }
    }
    return best;
  }

  private boolean isTriedBefore(int first, int second) {
    int one = moment[observed.version()[first]];
    int two = moment[observed.version()[second]];
    return one < two || one == two && first < second;
  }

  private void take(int operation) {
    int key = observed.key()[operation];
    int version = observed.version()[operation];
    if (observed.isWrite()[operation]) {
      overwritten[operation] = current[key];
      current[key] = version;
    } else {
      unread[version]--;
    }
    for (int edge = graph.first(operation); edge >= 0; edge = graph.next(edge)) {
      waitsFor[graph.to(edge)]--;
    }
    places[observed.session()[operation]]++;
    order[done++] = operation;
  }

  private void undo() {
    int operation = order[--done];
    places[observed.session()[operation]]--;
    for (int edge = graph.first(operation); edge >= 0; edge = graph.next(edge)) {
      waitsFor[graph.to(edge)]++;
    }
    if (observed.isWrite()[operation]) {
      current[observed.key()[operation]] = overwritten[operation];
    } else {
      unread[observed.version()[operation]]++;
    }
  }

  int[] order() {
    return order;
  }

  long steps() {
    return steps;
  }
}
