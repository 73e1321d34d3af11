package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;

/**
 * The faults that let a message arrive long after it was sent. Such a message can come from a node
 * that has crashed meanwhile, and no failure detector can tell.
 */
public record LateMessages(List<AppliedFault> faults) {
  /** For each parameter of such a fault, the most delay that it causes, as a multiple of it. */
  private static final Map<String, Integer> DELAYS = Map.of("latency", 1, "jitter", 1, "mean", 20);

  /** Returns those of the faults of a history. */
  public static LateMessages in(History history) {
    var all = FaultTimeline.inferred(history).faults();
    return new LateMessages(
        all.stream().filter(fault -> fault.has(FaultTrait.DELAYS_MESSAGES)).toList());
  }

  /**
   * Returns until when a node can receive what was sent up to some time, as far as the faults that
   * had begun by {@code now} are concerned.
   */
  public long until(String node, long sent, long now) {
    double released = sent;
    double delays = 0;
    for (AppliedFault fault : faults) {
      if (fault.began().time() <= now
          && fault.targets().links().stream().anyMatch(link -> link.to().equals(node))) {
        double delay = delay(fault);
        if (delay == 0) {
          // Such a fault keeps a message for any time until its heal.
          released = Math.max(released, fault.healed().time());
        } else if (fault.healed().time() + delay > sent) {
          delays += delay;
        }
      }
    }
    return (long) (released + delays);
  }

  private static double delay(AppliedFault fault) {
    return DELAYS.entrySet().stream()
        .mapToDouble(parameter -> (double) parameter.getValue() * fault.nanos(parameter.getKey()))
        .sum();
  }
}
