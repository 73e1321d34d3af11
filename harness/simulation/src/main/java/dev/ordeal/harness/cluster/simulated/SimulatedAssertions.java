package dev.ordeal.harness.cluster.simulated;

import dev.ordeal.checkers.internal.events.FailedAssertion;
import dev.ordeal.harness.cluster.internal.capabilities.Assertions;
import dev.ordeal.harness.cluster.internal.capabilities.Points;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the results of the nodes' assertions, and evaluates the invariants. A failure does not
 * disturb the simulation, so the history also shows what it leads to.
 */
final class SimulatedAssertions implements Assertions {
  private static final int MOST_FAILURES = 100;

  private final SimulatedCluster cluster;
  private final Map<String, Sometimes> sometimes = new LinkedHashMap<>();
  private final Map<String, Failure> failures = new LinkedHashMap<>();
  private List<Invariant<?>> invariants = List.of();
  private List<Member> members = List.of();
  private @Nullable IllegalStateException broken;

  private record Failure(String name, boolean isInvariant, String node, long time, String site) {}

  private static final class Sometimes {
    private final String point;
    private boolean held;

    Sometimes(String name) {
      this.point = Points.SOMETIMES + name;
    }
  }

  SimulatedAssertions(SimulatedCluster cluster, List<String> declared) {
    this.cluster = cluster;
    declared.forEach(name -> sometimes.put(name, new Sometimes(name)));
  }

  /** Returns the file and line from which the caller of this method was called. */
  static String callSite() {
    return StackWalker.getInstance()
        .walk(frames -> frames.skip(2).findFirst())
        .map(frame ->
            frame.getFileName() == null
                ? frame.getClassName()
                : frame.getFileName() + ":" + frame.getLineNumber())
        .orElse("unknown source");
  }

  /** Begins to evaluate the invariants, once all nodes have started for the first time. */
  void watch(List<Invariant<?>> declared, List<Member> all) {
    for (Invariant<?> invariant : declared) {
      if (invariant.programs(all).isEmpty()) {
        throw new IllegalArgumentException(
            "the invariant \"%s\" (%s) applies to no node: the factory creates no %s"
                .formatted(invariant.name(), invariant.site(), invariant.type().getName()));
      }
    }
    invariants = declared;
    members = all;
    afterEvent(all.get(all.size() - 1));
  }

  void sometimes(Member node, boolean condition, String name) {
    var known = sometimes.computeIfAbsent(name, Sometimes::new);
    if (condition) {
      known.held = true;
      cluster.points().reach(node, known.point);
    }
  }

  /** Returns whether a failure of this name would be recorded. */
  boolean isNew(String name) {
    return failures.size() < MOST_FAILURES && !failures.containsKey(name);
  }

  void fail(Member node, String name, boolean isInvariant, String site) {
    failures.put(name, new Failure(name, isInvariant, node.name(), cluster.now(), site));
    cluster.tracer().failed(node, name);
    node.mark("-- failed assertion: " + name + " (" + site + ")");
  }

  /** Evaluates the invariants after a node has started or has handled an event. */
  void afterEvent(Member node) {
    for (int i = 0; i < invariants.size() && broken == null; i++) {
      var invariant = invariants.get(i);
      if (isNew(invariant.name()) && !holds(invariant, node)) {
        fail(node, invariant.name(), true, invariant.site());
      }
    }
  }

  /** An exception is kept for later, because here it would count against the node or a fault. */
  private boolean holds(Invariant<?> invariant, Member node) {
    try {
      return invariant.holds(members);
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      broken =
          new IllegalStateException(
              ("the invariant \"%s\" (%s) threw %s after an event on %s; it must return true or"
                      + " false, also while nodes are down")
                  .formatted(invariant.name(), invariant.site(), thrown, node.name()),
              thrown);
      return true;
    }
  }

  @Override
  public Map<String, Boolean> sometimes() {
    var held = new LinkedHashMap<String, Boolean>();
    sometimes.forEach((name, known) -> held.put(name, known.held));
    return Collections.unmodifiableMap(held);
  }

  @Override
  public List<FailedAssertion> takeFailures() {
    long now = cluster.now();
    var taken =
        failures.values().stream()
            .map(one ->
                new FailedAssertion(
                    one.name(), one.isInvariant(), one.node(), now - one.time(), one.site()))
            .toList();
    failures.clear();
    return taken;
  }

  @Override
  public void requireEvaluated() {
    if (broken != null) {
      throw broken;
    }
  }
}
