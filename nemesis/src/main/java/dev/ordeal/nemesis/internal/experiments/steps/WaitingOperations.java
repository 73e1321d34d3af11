package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the operations of the clients that later ones overtake. This class is mutable. */
final class WaitingOperations {
  /** A single one can be faster by chance. */
  private static final int OVERTAKERS = 3;

  /** The position of the invocation of each busy process. */
  private final Map<Integer, Long> inFlight = new HashMap<>();

  /** The operations that were found waiting, and have had no response since. */
  private final Set<Long> claimed = new HashSet<>();

  /** The operations that were found waiting, and have a definite result by now. */
  private final Set<Long> ended = new HashSet<>();

  private long invocations;
  private long mark;
  private int successes;

  void record(Op event) {
    if (Observers.isObservation(event.f())) {
      return;
    } else if (!event.type().completes()) {
      inFlight.put(event.process(), invocations++);
      return;
    }
    Long position = inFlight.remove(event.process());
    if (position != null && position >= mark && event.type() == Op.Type.OK) {
      successes++;
    }
    if (event.cause() != FailureCause.NO_RESPONSE
        && claimed.remove(position)
        && event.type() != Op.Type.INFO) {
      ended.add(position);
    }
  }

  /** Begins to count the successes of the operations that begin from now on. */
  void mark() {
    mark = invocations;
    successes = 0;
  }

  /** Returns whether the operations before the mark have been overtaken. */
  boolean areOvertaken() {
    return successes >= OVERTAKERS;
  }

  /** Returns the operations before the mark that are in flight, unless it returned them before. */
  List<Long> claim() {
    return inFlight.values().stream().filter(one -> one < mark && claimed.add(one)).toList();
  }

  boolean hasAnyResult(List<Long> some) {
    return some.stream().anyMatch(ended::contains);
  }

  boolean isAnyInFlight(List<Long> some) {
    return some.stream().anyMatch(inFlight::containsValue);
  }

  /** Returns whether one of these has had no response. Its client may have stopped waiting. */
  boolean isAnyWaiting(List<Long> some) {
    return some.stream().anyMatch(claimed::contains);
  }
}
