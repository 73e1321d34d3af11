package dev.ordeal.harness.internal.supervision;

import java.util.List;

/**
 * When the clients connected to their proxies or sent data to them, by {@link System#nanoTime}.
 *
 * @param sorted the times, in ascending order
 * @param until the time up to which none is missing
 * @param error the most by which a time may be too late, because a proxy has another clock
 */
public record RequestTimes(List<Long> sorted, long until, long error) {
  /** Returns the times of all of at least one proxy. */
  public static RequestTimes merged(List<RequestTimes> parts) {
    return new RequestTimes(
        parts.stream().flatMap(part -> part.sorted.stream()).sorted().toList(),
        parts.stream().mapToLong(RequestTimes::until).min().orElseThrow(),
        parts.stream().mapToLong(RequestTimes::error).max().orElseThrow());
  }
}
