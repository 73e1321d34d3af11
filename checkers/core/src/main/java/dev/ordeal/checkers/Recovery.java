package dev.ordeal.checkers;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Metrics of how a system performed during its faults and how it recovered, computed from the
 * history alone.
 *
 * <p>A <em>fault window</em> is a period in which at least one fault is active, from the invocation
 * of the injection to the completion of the heal. The remaining, fault-free time is the
 * <em>baseline</em>. Operation counts and latencies cover only the time before the final heal. An
 * operation belongs to the period in which it is invoked.
 *
 * <p>A recovery time is measured from the heal. If no operation is in flight at the heal, it is
 * measured from the next invocation. Time in other fault windows is excluded.
 *
 * <p>Fault tolerance rate, recovery time and performance under faults are the usual metrics in the
 * literature on chaos testing of consensus systems and cloud services.
 *
 * @param calm the operation counts and latencies in the baseline
 * @param storm the operation counts and latencies in fault windows
 * @param calmThroughput the successful operations per second in the baseline. Two rates are
 *     measured, and the greater is used. One is the rate before the first fault, which a cold start
 *     can lower. The other is the median rate of all measurement windows in the baseline, which a
 *     slow recovery can lower. Empty if the baseline is shorter than one such window
 * @param window the length of the windows over which throughput is measured. It is the time that 50
 *     successful operations take in the baseline, but at least 100 ms and at most 1 s
 * @param longest the longest unavailability: a period without a success, measured from the first
 *     invocation in it
 * @param faults the metrics of each applied fault, in order
 * @param kinds the metrics of each kind of fault. They combine the operations of all such faults,
 *     and report the longest of their times
 * @param nodes the metrics of each node that serves clients, by name, if there are several. All
 *     other metrics describe the cluster as a whole.
 */
public record Recovery(
    Load calm,
    Load storm,
    OptionalDouble calmThroughput,
    Duration window,
    Optional<Outage> longest,
    List<Healed> faults,
    Map<String, OfKind> kinds,
    Map<String, OfNode> nodes) {
  private static final String STAT = "recovery";

  /** Creates recovery metrics with copies of the given collections. */
  public Recovery {
    faults = List.copyOf(faults);
    kinds = Collections.unmodifiableMap(new LinkedHashMap<>(kinds));
    nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
  }

  /**
   * @hidden
   */
  public Recovery withNodes(Map<String, OfNode> measured) {
    return new Recovery(calm, storm, calmThroughput, window, longest, faults, kinds, measured);
  }

  /**
   * How quickly one node worked again after faults were healed. A node counts as working when it
   * completes a request. It also counts as working when it rejects a request for a normal reason,
   * for example because it is a standby or because a lock is held.
   *
   * @param slowest the longest time from a heal until the node worked again
   * @param pending the time since a heal, if the node still did not work when it got its last
   *     request
   * @param longest the longest fault-free period in which the node got requests and did not work
   */
  public record OfNode(Optional<Wait> slowest, Optional<Wait> pending, Optional<Outage> longest) {
    /**
     * Returns this node's worst recovery time after a heal. It is the longer of the slowest
     * completed recovery and a recovery that was still incomplete at the node's last request.
     */
    public Optional<Wait> worst() {
      return Stream.concat(pending.stream(), slowest.stream())
          .max(Comparator.comparing(Wait::length));
    }
  }

  /**
   * The time that a node took to work again after a heal.
   *
   * @param fault the position of the fault in {@link #faults}
   * @param length the fault-free time since the node's first request after the heal
   * @param end the position in the history of the op that ended the wait; empty if none did
   */
  public record Wait(int fault, Duration length, Optional<Integer> end) {}

  /**
   * Returns the name of the node that took longest to work again after a heal, together with that
   * time.
   */
  public Optional<Map.Entry<String, Wait>> worstNode() {
    return nodes.entrySet().stream()
        .flatMap(
            node -> node.getValue().worst().map(wait -> Map.entry(node.getKey(), wait)).stream())
        .max(Comparator.comparing(node -> node.getValue().length()));
  }

  /**
   * The success count and the latency of the operations in some period of a run. A {@code fail}
   * counts as unsuccessful, because a history does not distinguish a regular rejection from one
   * that a fault caused. To see the effect of faults, therefore compare these metrics in fault
   * windows with those in the baseline.
   *
   * @param operations the number of invoked operations
   * @param ok the number of successful operations
   * @param latency the latency of the successful operations; empty if there are none
   */
  public record Load(long operations, long ok, Optional<Latency> latency) {
    /**
     * Returns the share of successful operations, from 0 to 1; empty if there are no operations.
     */
    public OptionalDouble share() {
      return operations == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) ok / operations);
    }
  }

  /** Nearest-rank percentiles of the time from invocation to successful completion. */
  public record Latency(Duration p50, Duration p95, Duration p99, Duration max) {}

  /**
   * A period without a successful operation.
   *
   * @param from the beginning, measured from the start of the run
   * @param to the end, measured from the start of the run
   */
  public record Outage(Duration from, Duration to) {
    /** Returns the length of this period. */
    public Duration length() {
      return to.minus(from);
    }
  }

  /**
   * The moment at which a system had recovered after a heal.
   *
   * @param at the time since the start of the run
   * @param after the recovery time, which counts only fault-free time in which clients were active
   * @param index the position of the successful op in the history
   */
  public record Comeback(Duration at, Duration after, int index) {}

  /**
   * The metrics of one fault, and of the recovery after its heal.
   *
   * @param kind the nemesis function that injected the fault
   * @param id the fault's name; may be empty
   * @param injected when the fault was injected, measured from the start of the run
   * @param healed when it was healed, measured from the start of the run; empty if it never was
   * @param storm the operation counts and latencies while the fault was active
   * @param longest the longest unavailability that overlaps the time from this injection until the
   *     first injection after this fault's heal
   * @param firstOk the first success after the heal
   * @param throughput when the throughput recovered: the beginning of the first fault-free
   *     measurement window with 90 % of the baseline throughput
   * @param watched the fault-free time after the heal in which clients were active. If {@code
   *     firstOk} is empty, this is a lower bound of the recovery time
   * @param measured for how long the throughput was measured after the heal, up to the last whole
   *     window before the final phase. If {@code throughput} is empty, this is a lower bound of the
   *     time that the throughput needed to recover
   */
  public record Healed(
      String kind,
      String id,
      Duration injected,
      Optional<Duration> healed,
      Load storm,
      Optional<Outage> longest,
      Optional<Comeback> firstOk,
      Optional<Comeback> throughput,
      Duration watched,
      Duration measured) {}

  /**
   * The metrics of all faults of one kind.
   *
   * @param injected the number of injections
   * @param healed the number of those that were healed
   * @param storm the load while such a fault was active
   * @param longest the longest unavailability
   * @param returned the number of heals after which an operation succeeded
   * @param firstOk the longest time from a heal to the first success
   * @param regained the number of heals after which the throughput recovered
   * @param throughput the longest time from a heal until the throughput recovered
   */
  public record OfKind(
      int injected,
      int healed,
      Load storm,
      Optional<Outage> longest,
      int returned,
      Optional<Duration> firstOk,
      int regained,
      Optional<Duration> throughput) {}

  /**
   * Returns the success rate in fault windows divided by the success rate in the baseline, which is
   * 1 if the faults did no harm. Empty if either period has no operations, or if nothing succeeded
   * in the baseline.
   */
  public OptionalDouble faultToleranceRate() {
    var inBaseline = calm.share();
    var underFaults = storm.share();
    return inBaseline.isEmpty() || underFaults.isEmpty() || inBaseline.getAsDouble() == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(underFaults.getAsDouble() / inBaseline.getAsDouble());
  }

  /**
   * Returns a copy of the verdict with these metrics in its statistics, as plain data.
   *
   * @hidden
   */
  public Verdict addedTo(Verdict verdict) {
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    stats.put(STAT, RecoveryData.plain(this));
    return verdict.withStats(stats);
  }

  /** Returns whether this key of a verdict's statistics holds the recovery metrics. */
  public static boolean isStat(String name) {
    return name.equals(STAT);
  }

  /**
   * Returns the recovery metrics of a new or stored verdict; empty if they are missing or
   * malformed.
   */
  public static Optional<Recovery> in(Verdict verdict) {
    return RecoveryData.read(verdict.stats().get(STAT));
  }
}
