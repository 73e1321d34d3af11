package dev.ordeal.harness;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.supervision.Supervision;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.FailedStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Connects one run with the node lifecycle of its cluster. It reports whether faults are active,
 * and adds the nodes that cannot start to the result of the final heal.
 */
final class NodeWatch implements AutoCloseable {
  private final Trial trial;
  private final Map<String, String> heals;
  private final Optional<Supervision> supervision;

  /** The injections whose heal has not begun. */
  private final List<Op> active = new ArrayList<>();

  NodeWatch(Trial trial, Cluster cluster) {
    this.trial = trial;
    this.heals = trial.faults().kinds();
    this.supervision = cluster.capability(Supervision.class);
  }

  /** Notes an op of the nemesis before it runs. A restart is not hindered by its own fault. */
  synchronized void begins(Op op) {
    active.removeIf(injection -> isHealOf(op, injection));
    if (heals.containsKey(op.f())) {
      active.add(op);
    }
    report();
  }

  /** Notes the result of an op. An injection that found no target may never be healed. */
  synchronized void ended(Op op, @Nullable Object result) {
    if (result instanceof Map<?, ?> done && List.of().equals(done.get("nodes"))) {
      active.remove(op);
      report();
    }
  }

  private boolean isHealOf(Op op, Op injection) {
    return op.f().equals(Healing.HEAL)
        || (op.f().equals(heals.get(injection.f()))
            && (id(op) == null || Objects.equals(id(op), id(injection))));
  }

  private static @Nullable Object id(Op op) {
    return op.value() instanceof Map<?, ?> value ? value.get("id") : null;
  }

  private void report() {
    supervision.ifPresent(nodes -> nodes.faultsActive(!active.isEmpty()));
  }

  /** See {@link Supervision#beginFinalHeal}. */
  void beginFinalHeal(Duration recovery) {
    supervision.ifPresent(nodes -> nodes.beginFinalHeal(recovery));
  }

  /** Waits for all restarts, and returns the result of the final heal with those that failed. */
  @Nullable Object settled(@Nullable Object healed) {
    var failed = supervision.map(Supervision::settle).orElse(List.of());
    if (failed.isEmpty()) {
      return healed;
    }
    var result = new LinkedHashMap<Object, @Nullable Object>();
    if (healed instanceof Map<?, ?> known) {
      result.putAll(known);
    }
    result.put(
        FailedStart.KEY,
        failed.stream().map(start -> start.withExpected(isExpected(start.node())).data()).toList());
    return result;
  }

  private boolean isExpected(String node) {
    return trial.fragileNodes().filter(all -> all.isEmpty() || all.contains(node)).isPresent();
  }

  /** Throws a {@code SetupFailure} if the trial expects a failed restart of an unknown node. */
  void requireKnown(List<Node> nodes) {
    var names = nodes.stream().map(Node::name).toList();
    for (String name : trial.fragileNodes().orElse(List.of())) {
      if (!names.contains(name)) {
        throw new SetupFailure(
            "expectsFailedRestarts names " + name + ", but the nodes are " + names);
      }
    }
  }

  @Override
  public void close() {
    supervision.ifPresent(Supervision::endTrial);
  }
}
