package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FailedStart;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The nodes whose data a fault has damaged for good, and what follows for liveness. Such a node may
 * refuse to start, exit, or never serve again.
 */
public final class DamagedNodes {
  private final History history;
  private final List<AppliedFault> faults;
  private final List<String> down;

  private DamagedNodes(History history, List<AppliedFault> all) {
    this.history = history;
    this.down = FailedStart.in(history).stream().map(FailedStart::node).toList();
    this.faults =
        all.stream()
            .filter(one -> one.has(FaultTrait.LEAVES_DAMAGE) || isRefused(one, all))
            .toList();
  }

  /**
   * Returns whether an experiment has erased a member, which has never started without its data.
   */
  private static boolean isRefused(AppliedFault fault, List<AppliedFault> all) {
    return fault.has(FaultTrait.ERASES_DATA)
        && !fault.has(FaultTrait.REMOVES_MEMBER)
        && fault.id().isOfExperiment()
        && all.stream().noneMatch(one -> one.has(FaultTrait.ERASES_DATA) && one.isHealed());
  }

  /** Returns those of a run. */
  public static DamagedNodes in(FaultTimeline timeline) {
    return new DamagedNodes(timeline.history(), timeline.faults());
  }

  /** Returns those of a history whose plan is unknown. */
  public static DamagedNodes in(History history) {
    boolean hasAny =
        Events.ops(history).stream()
            .anyMatch(op ->
                FaultTraits.has(op.f(), op.value(), FaultTrait.LEAVES_DAMAGE)
                    || FaultTraits.has(op.f(), FaultTrait.ERASES_DATA));
    return hasAny ? in(FaultTimeline.inferred(history)) : new DamagedNodes(history, List.of());
  }

  /** Returns the first fault that damaged a node. */
  public Optional<AppliedFault> cause(String node) {
    return faults.stream().filter(fault -> hasDamaged(fault, node)).findFirst();
  }

  private static boolean hasDamaged(AppliedFault fault, String node) {
    return fault.targets().nodes().contains(node) && !fault.leftFilesIntact(node);
  }

  /** Returns the first fault whose damage a node may have met by a time, in nanoseconds. */
  public Optional<AppliedFault> causeBefore(String node, long time) {
    return faults.stream()
        .filter(fault -> hasDamaged(fault, node) && fault.healing().time() <= time)
        .findFirst();
  }

  /**
   * Returns whether the other nodes must do without this one. An experiment damages only a minority
   * of a service that has declared that it tolerates this.
   */
  public boolean isTolerated(String node) {
    return cause(node).filter(fault -> fault.id().isOfExperiment()).isPresent();
  }

  /** Returns the nodes that cannot start, and on which the others may depend. */
  public List<String> neededButDown() {
    return down.stream().filter(node -> !isTolerated(node)).toList();
  }

  /** Returns whether a node need not serve clients, because it is damaged or cannot start. */
  public boolean isOutOfService(String node) {
    return cause(node).isPresent() || down.contains(node);
  }

  /** Returns whether a node is damaged, and has refused to start after the final heal. */
  public boolean hasRefused(String node) {
    return cause(node).isPresent() && down.contains(node);
  }

  /**
   * Returns whether a failed start explains why a node does not serve clients in the final phase:
   * its own, or any that is not tolerated if nothing succeeds in that phase, as when the quorum is
   * lost.
   */
  public boolean failedStartExplains(String node) {
    return down.contains(node)
        || (!neededButDown().isEmpty()
            && IntStream.range(FinalHeal.position(history).orElseThrow(), history.size())
                .noneMatch(at -> history.type(at) == Op.Type.OK));
  }
}
