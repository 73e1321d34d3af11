package dev.ordeal.checkers;

import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;

/**
 * When a fault was there, as the nemesis told it. Times are nanoseconds since the trial began; what
 * nobody healed lasts until {@link Long#MAX_VALUE}.
 *
 * @param kind the function that injected it: {@code partition}
 * @param asked when it was asked for: before that there was nothing of it
 * @param done when it was in force for certain
 * @param healing when its healing began, until which it was in force for certain
 * @param healed when it was healed for certain
 * @param injection the op that reported it, whose value says whom it hit
 */
public record FaultSpan(
    String kind, long asked, long done, long healing, long healed, Op injection) {

  /** The faults of a history, in the order in which they began. */
  public static List<FaultSpan> of(History history) {
    return FaultTimeline.inferred(history).faults().stream().map(FaultSpan::of).toList();
  }

  private static FaultSpan of(AppliedFault fault) {
    return new FaultSpan(
        fault.kind(),
        fault.began().time(),
        fault.applied().time(),
        fault.healing().time(),
        fault.healed().time(),
        fault.injection());
  }
}
