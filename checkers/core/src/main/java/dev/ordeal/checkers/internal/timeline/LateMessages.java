package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The faults that let a message arrive long after it was sent. Such a message can come from a node
 * that has crashed meanwhile, and no failure detector can tell.
 */
public record LateMessages(List<AppliedFault> faults) {
  /** For each parameter of such a fault, the most delay that it causes, as a multiple of it. */
  private static final Map<String, Integer> DELAYS = Map.of("latency", 1, "jitter", 1, "mean", 20);

  private static final Pattern TIME = Pattern.compile("(\\d{1,9}) (s|ms|us|ns)");
  private static final Map<String, Double> NANOS =
      Map.of("s", 1e9, "ms", 1e6, "us", 1e3, "ns", 1.0);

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
          released = Math.max(released, (double) fault.healed().time());
        } else if (fault.healed().time() + delay > sent) {
          delays += delay;
        }
      }
    }
    return (long) (released + delays);
  }

  private static double delay(AppliedFault fault) {
    double delay = 0;
    for (var parameter : DELAYS.entrySet()) {
      var time = TIME.matcher(fault.impact().parameters().getOrDefault(parameter.getKey(), ""));
      if (time.matches()) {
        delay +=
            parameter.getValue()
                * Long.parseLong(time.group(1))
                * NANOS.getOrDefault(time.group(2), 0.0);
      }
    }
    return delay;
  }
}
