package dev.ordeal.nemesis.explore;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults that a system claims to tolerate. An {@link Exploration} injects no others. A model is
 * immutable.
 *
 * <p>Tolerating a fault means staying safe while it is active, and making progress again after all
 * faults are healed. By default, faults overlap and may affect all nodes at once.
 *
 * <p>A service that declares {@code mayLoseWrites} gets neither crashes nor power losses, because
 * the resulting loss would be no bug.
 */
public final class FaultModel {
  private final Set<FaultClass> classes;
  private final List<Limit> limits;
  private final List<String> exempt;

  /** The faults of these classes together affect at most this number of nodes in one run. */
  record Limit(int nodes, Set<FaultClass> classes) {}

  private FaultModel(Set<FaultClass> classes, List<Limit> limits, List<String> exempt) {
    if (classes.isEmpty()) {
      throw new IllegalArgumentException("a fault model needs at least one class of faults");
    }
    this.classes = Collections.unmodifiableSet(EnumSet.copyOf(classes));
    this.limits = limits;
    this.exempt = exempt;
  }

  /**
   * Returns the model of crash-recovery systems in an asynchronous network: partitions, latency,
   * message loss, reordering, crashes, pauses, power loss, slow disks, and the other faults of
   * {@code Plan.everything()}.
   */
  public static FaultModel standard() {
    return new FaultModel(
            EnumSet.range(FaultClass.PARTITION, FaultClass.SLOW_DISK), List.of(), List.of())
        .with(FaultClass.OTHER);
  }

  /** Returns a model with only the given classes of faults. */
  public static FaultModel of(FaultClass first, FaultClass... others) {
    return new FaultModel(EnumSet.of(first, others), List.of(), List.of());
  }

  /** Returns a copy of this model that also has the given classes of faults. */
  public FaultModel with(FaultClass first, FaultClass... others) {
    var more = EnumSet.of(first, others);
    more.addAll(classes);
    return new FaultModel(more, limits, exempt);
  }

  /**
   * Returns a copy of this model without the given classes of faults.
   *
   * @throws IllegalArgumentException if no class is left
   */
  public FaultModel without(FaultClass first, FaultClass... others) {
    var fewer = EnumSet.copyOf(classes);
    fewer.removeAll(EnumSet.of(first, others));
    return new FaultModel(fewer, limits, exempt);
  }

  /**
   * Returns a copy of this model that has the given classes of faults, which together affect at
   * most {@code nodes} different nodes in one run. A network fault affects the nodes at one end of
   * its links.
   *
   * <p>A power loss kills nodes too. To limit all crashes, pass both {@code CRASH} and {@code
   * POWER_LOSS}.
   *
   * @throws IllegalArgumentException if {@code nodes} is not positive, or a class already has a
   *     limit
   */
  public FaultModel atMost(int nodes, FaultClass first, FaultClass... others) {
    var limited = EnumSet.of(first, others);
    if (nodes < 1) {
      throw new IllegalArgumentException("nodes must be at least 1, but was " + nodes);
    }
    if (limits.stream().anyMatch(limit -> !Collections.disjoint(limit.classes(), limited))) {
      throw new IllegalArgumentException(
          "a class of faults can have only one limit, but one of " + limited + " already has one");
    }
    var all = Stream.concat(limits.stream(), Stream.of(new Limit(nodes, limited))).toList();
    return new FaultModel(with(first, others).classes, all, exempt);
  }

  /**
   * Returns a copy of this model that targets neither these nodes, services or roles nor their
   * links.
   */
  public FaultModel exempting(String... nodes) {
    return new FaultModel(
        classes, limits, Stream.concat(exempt.stream(), Stream.of(nodes)).toList());
  }

  Set<FaultClass> classes() {
    return classes;
  }

  List<Limit> limits() {
    return limits;
  }

  List<String> exempt() {
    return exempt;
  }
}
