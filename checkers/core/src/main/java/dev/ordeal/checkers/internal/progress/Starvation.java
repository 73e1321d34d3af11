package dev.ordeal.checkers.internal.progress;

import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ActiveNodes;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.DamagedNodes;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the processes that never completed a function, and which of them a correct system may leave
 * unserved.
 */
final class Starvation {
  private final History history;
  private final Requests wholeRun;
  private final int heal;
  private final Requests requests;
  private final Map<Integer, Requests> served = new HashMap<>();
  private final NavigableMap<Integer, Requests> waiting = new TreeMap<>();
  private final long retired;

  /**
   * Reads the requests of one function.
   *
   * @param heal the position after which they count, or -1
   */
  Starvation(Requests wholeRun, int heal) {
    this.history = wholeRun.history();
    this.wholeRun = wholeRun;
    this.heal = heal;
    this.requests = wholeRun.after(heal);
    requests
        .by(history::process)
        .forEach((process, own) -> (own.hasSuccess() ? served : waiting).put(process, own));
    int unserved = waiting.size();
    positions(Type.INFO).forEach(at -> waiting.remove(history.process(at)));
    this.retired = (long) unserved - waiting.size();
  }

  /** Returns the number of processes that succeeded. */
  long served() {
    return served.size();
  }

  /** Returns the number of other processes that stopped after an indeterminate operation. */
  long retired() {
    return retired;
  }

  /** Returns the requests of each remaining process. */
  NavigableMap<Integer, Requests> waiting() {
    return waiting;
  }

  /** Returns the waiting processes that had enough time, and that no failed start explains. */
  Map<Integer, Requests> starved() {
    long enough =
        keepsFailing()
            ? 0
            : served.values().stream()
                .mapToLong(own -> history.time(own.end(own.succeeded().first())) - own.began())
                .max()
                .orElse(phase() / Thresholds.STUCK_DIVISOR);
    var starved = new TreeMap<>(waiting);
    starved.values().removeIf(own -> end() - own.began() < enough);
    var damaged = DamagedNodes.in(history);
    // If no process was served, or their nodes are unknown, a failed start explains them all.
    var nodes = served() > 0 ? ClientNodes.in(history) : ClientNodes.unnamed(0);
    boolean explainsAll =
        served() > 0 ? !FailedStart.in(history).isEmpty() : !damaged.neededButDown().isEmpty();
    starved
        .keySet()
        .removeIf(one -> nodes.nodeOf(one).map(damaged::isOutOfService).orElse(explainsAll));
    return starved;
  }

  /** Returns whether the function has mostly failed, and never succeeded, for half of the phase. */
  private boolean keepsFailing() {
    int success = requests.lastCompletion(at -> history.type(at) == Type.OK);
    Requests later = requests.where(at -> history.partner(at) > success);
    Requests failed = later.where(at -> history.outcome(at) == Type.FAIL);
    long since = failed.completions().mapToLong(history::time).min().orElse(end());
    return 2 * failed.size() > later.size()
        && Thresholds.STUCK_DIVISOR * (end() - since) >= phase();
  }

  /**
   * Tests whether the node of a process is a standby or a deposed leader: it responds, served no
   * process in the final phase, and never served side by side with other nodes.
   */
  IntPredicate atStandby(String f) {
    var nodes = FinalHeal.in(history).map(FinalHeal::nodes).orElse(null);
    if (nodes == null) {
      return process -> false;
    }
    var active = new ActiveNodes(history, nodes.size());
    var failures = lastFailures();
    return process -> {
      Requests own = wholeRun.where(at -> history.process(at) == process);
      int node = own.node(own.first());
      // With fewer clients than nodes, the trial records no nodes, and no two clients share one.
      boolean serves =
          nodes.isEmpty()
              ? own.hasSuccess()
              : active.isActive(node, f) || requests.to(node).hasSuccess();
      return !serves && failures.getOrDefault(process, FailureCause.NO_RESPONSE).isResponse();
    };
  }

  /**
   * Tests whether other processes used the resource until shortly before the last request of a
   * process: within two of the longest turns, but at least a quarter and at most half of the phase.
   * Some process must have been served.
   */
  IntPredicate outrun() {
    long[] grants = requests.succeeded().completions().mapToLong(history::time).sorted().toArray();
    long turn =
        IntStream.range(1, grants.length).mapToLong(i -> grants[i] - grants[i - 1]).max().orElse(0);
    long most = Math.min(Thresholds.STUCK_PAUSES * turn, phase() / Thresholds.STUCK_DIVISOR);
    long tolerance = Math.max(phase() / Thresholds.LASTING_DIVISOR, most);
    int lastUse =
        positions(Type.OK)
            .filter(at -> served.containsKey(history.process(at)))
            .max()
            .orElseThrow();
    var failures = lastFailures();
    return process -> {
      int last = Objects.requireNonNull(waiting.get(process)).last();
      long requested = history.partner(last) < 0 ? end() : history.time(last);
      return failures.getOrDefault(process, FailureCause.REJECTED).isResponse()
          && requested - history.time(lastUse) < tolerance;
    };
  }

  private Map<Integer, FailureCause> lastFailures() {
    var byProcess = new HashMap<Integer, FailureCause>();
    wholeRun
        .completions()
        .filter(at -> at > heal && history.type(at) != Type.OK)
        .forEach(at -> byProcess.put(history.process(at), history.cause(at)));
    return byProcess;
  }

  /** Returns the ops of any function that have a type and follow the heal. */
  private IntStream positions(Type type) {
    return IntStream.range(heal + 1, history.size()).filter(at -> history.type(at) == type);
  }

  private long end() {
    return history.time(history.size() - 1);
  }

  private long phase() {
    return end() - history.time(heal);
  }
}
