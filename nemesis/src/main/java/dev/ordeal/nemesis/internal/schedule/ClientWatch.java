package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.facts.FunctionCounts;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.harness.internal.phases.LeaseHolder;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.catalogue.Instruction.Goal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the load of a session, so that a fault can last until the clients have met it. This class
 * is mutable.
 */
final class ClientWatch {
  private final List<String> serving;
  private final ClientNodes nodes;
  private FunctionCounts successes = FunctionCounts.NONE;

  /** The processes whose operation began during the current wait. */
  private final Set<Integer> fresh = new HashSet<>();

  private final Set<String> unserved = new HashSet<>();

  /** Pairs of a node's index and a function. */
  private final Set<List<Object>> untried = new HashSet<>();

  /** All such pairs that have ever succeeded. */
  private final Set<List<Object>> known = new HashSet<>();

  private LeaseHolder holder;

  /** Follows clients that use these nodes. */
  ClientWatch(List<String> serving, Optional<Lease> lease) {
    this.serving = serving;
    this.nodes = ClientNodes.unnamed(serving.size());
    this.holder = LeaseHolder.of(lease);
  }

  /** Returns the node whose client holds the lease. */
  Optional<String> holder() {
    return holder.process().stream()
        .mapToObj(process -> serving.get(nodes.indexOf(process)))
        .findFirst();
  }

  /** Begins a wait. */
  void begin() {
    fresh.clear();
    unserved.clear();
    unserved.addAll(successes.frequent(Thresholds.FREQUENT_SUCCESSES));
    untried.addAll(known);
  }

  boolean hasReached(Goal goal) {
    return (goal == Goal.ATTEMPT ? untried : unserved).isEmpty();
  }

  void record(Op event) {
    if (event.isNemesis()) {
      return;
    }
    holder = holder.after(event);
    if (!event.type().completes()) {
      fresh.add(event.process());
      return;
    }
    boolean isOk = event.type() == Op.Type.OK;
    List<Object> attempt = List.of(nodes.indexOf(event.process()), event.f());
    if (isOk) {
      successes = successes.plus(event.f());
      known.add(attempt);
    }
    if (fresh.remove(event.process())) {
      untried.remove(attempt);
      unserved.removeIf(f -> isOk && f.equals(event.f()));
    }
  }
}
