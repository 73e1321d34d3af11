package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.Map;
import java.util.TreeMap;

/**
 * The direct traffic to a link's receiver that its sender may have sent, and that no observer or
 * probe explains.
 *
 * @param count an estimate of the short connections, and the polls that found new data on a lasting
 *     one
 * @param target one of the receiver's sockets that it reached, such as {@code port 5432}
 * @param unmeasured why there may be more, or empty
 */
public record StrayTraffic(long count, String target, String unmeasured) {
  /** The result of a complete measurement that found nothing. */
  public static final StrayTraffic NONE = new StrayTraffic(0, "", "");

  private static final String KEY = "stray-traffic";

  /** Returns whether there was more than isolated traffic. */
  public boolean recurs() {
    return count > Thresholds.ISOLATED_STRAYS;
  }

  /** Returns the sum of two measurements. */
  public StrayTraffic plus(StrayTraffic other) {
    return new StrayTraffic(
        count + other.count,
        count >= other.count ? target : other.target,
        unmeasured.isEmpty() ? other.unmeasured : unmeasured);
  }

  void addTo(Map<String, Object> link) {
    link.put(
        KEY, new TreeMap<>(Map.of("count", count, "target", target, "unmeasured", unmeasured)));
  }

  static StrayTraffic in(PlainFields link) {
    var fields = link.object(KEY);
    return new StrayTraffic(
        fields.number("count"), fields.text("target"), fields.text("unmeasured"));
  }
}
