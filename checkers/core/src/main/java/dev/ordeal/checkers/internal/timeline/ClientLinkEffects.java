package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether a fault on the clients' links affected their operations. Traffic on such a link
 * may be only a handshake or a health check, while the operations go another way.
 *
 * <p>A delay must make an operation fail, or take that much longer than its function's fastest. If
 * a delay, a partition, a reset or a hold covers all nodes that the clients use, it must affect all
 * operations of some function. A client may leave a single node that is cut off without any sign in
 * the history, so the traffic alone confirms that. A client may also hide any other fault, such as
 * a lost response by a retry. Such a fault stays confirmed, but is {@linkplain #doubtful doubtful}.
 */
public final class ClientLinkEffects {
  private static final String DELAY = "slow";
  private static final Set<String> CUTS = Set.of("partition", "reset", "hold");
  private static final String UNAFFECTED =
      "the clients used these links, but their operations were not affected: do they send those"
          + " to another address than node.address()?";
  private static final String IF_INTENDED = " If this is intended, use .withoutTraffic()";

  private enum Effect {
    /** The operations show the fault. */
    SHOWN,
    /** They neither show it, nor were expected to. */
    UNKNOWN,
    /** Either the clients have hidden it, or their operations do not use the links. */
    DOUBTFUL,
    /** They would have shown it if they used the links. */
    ABSENT
  }

  private final History history;
  private final ClientFailures failures;
  private final List<String> nodes;
  private final int[] load;

  /** For each function, the sorted latencies of its successes that overlapped no fault. */
  private final Map<String, List<Long>> baseline = new HashMap<>();

  private ClientLinkEffects(History history, List<AppliedFault> faults) {
    this.history = history;
    this.failures = new ClientFailures(history, faults.get(0).began().position());
    this.nodes = ClientNodes.in(history).names();
    this.load = history.invocations().filter(at -> Observers.isLoad(history, at)).toArray();
    var windows = new FaultWindows(faults);
    for (int at : load) {
      if (isOk(at) && !windows.meet(history.time(at), end(at))) {
        baseline.computeIfAbsent(history.f(at), any -> new ArrayList<>()).add(took(at));
      }
    }
    baseline.values().forEach(Collections::sort);
  }

  /** Returns the faults, of which those without an effect on the operations are unconfirmed. */
  static List<AppliedFault> require(History history, List<AppliedFault> faults) {
    if (faults.stream().allMatch(fault -> needingEffect(fault).isEmpty())) {
      return faults;
    }
    var effects = new ClientLinkEffects(history, faults);
    return faults.stream()
        .map(fault -> effects.of(fault) == Effect.ABSENT ? unconfirmed(fault) : fault)
        .toList();
  }

  /**
   * Returns the kinds of the confirmed faults that may have missed the operations. There are none
   * if any fault has shown that the operations use the clients' links.
   */
  public static List<String> doubtful(FaultTimeline timeline) {
    var faults = timeline.faults();
    if (faults.stream().allMatch(fault -> needingEffect(fault).isEmpty())) {
      return List.of();
    }
    var effects = new ClientLinkEffects(timeline.history(), faults);
    var kinds = new LinkedHashSet<String>();
    for (AppliedFault fault : faults) {
      Effect effect = effects.of(fault);
      if (effect == Effect.SHOWN) {
        return List.of();
      } else if (effect == Effect.DOUBTFUL) {
        kinds.add(fault.kind());
      }
    }
    return List.copyOf(kinds);
  }

  private static AppliedFault unconfirmed(AppliedFault fault) {
    String why = isCustom(fault) ? UNAFFECTED : UNAFFECTED + IF_INTENDED;
    return fault.probed(new Probe(Probe.Result.UNCONFIRMED, why, fault.probe().reported()));
  }

  private static boolean isCustom(AppliedFault fault) {
    return fault.impact().parameters().containsKey(LinkDisturbance.ACTS_AS);
  }

  /** A fault that names its requests cannot mistake a health check for them. */
  private static Optional<LinkDisturbance> needingEffect(AppliedFault fault) {
    return fault.isConfirmed()
            && !fault.impact().needsNoTraffic()
            && !fault.impact().parameters().containsKey("request")
        ? LinkDisturbance.of(fault)
        : Optional.empty();
  }

  private Effect of(AppliedFault fault) {
    Effect effect = needingEffect(fault).map(done -> of(fault, done)).orElse(Effect.UNKNOWN);
    return effect == Effect.ABSENT && !wasSteady(fault) ? Effect.DOUBTFUL : effect;
  }

  /** A custom fault may restore its links before its heal. */
  private boolean wasSteady(AppliedFault fault) {
    return !isCustom(fault)
        || (fault.isHealed()
            && EventCodec.result(history.value(fault.healed().position()))
                .impact()
                .parameters()
                .containsKey(LinkDisturbance.STEADY));
  }

  private Effect of(AppliedFault fault, LinkDisturbance done) {
    boolean coversAll = !nodes.isEmpty() && nodes.stream().allMatch(done::covers);
    int[] met =
        IntStream.of(load).filter(at -> fault.overlaps(history.time(at), end(at))).toArray();
    if (done.kind().equals(DELAY)) {
      return ofDelay(fault, met, coversAll, done.isTwoWay());
    } else if (CUTS.contains(done.kind()) && !fault.impact().parameters().containsKey("count")) {
      return ofCut(fault, met, coversAll);
    }
    return standsOut(fault, met) ? Effect.SHOWN : Effect.DOUBTFUL;
  }

  private Effect ofCut(AppliedFault fault, int[] met, boolean coversAll) {
    var spared = spared(fault, met, Long.MAX_VALUE);
    long heal = fault.healing().time();
    boolean isFelt =
        IntStream.of(met)
            .filter(at -> !spared.contains(history.f(at)))
            .anyMatch(at -> hasFailed(at) || (history.time(at) <= heal && end(at) >= heal));
    if (isFelt) {
      return Effect.SHOWN;
    }
    // A cut between two operations still breaks the idle connections of a pool.
    return coversAll && !spared.isEmpty() ? Effect.ABSENT : Effect.UNKNOWN;
  }

  private Effect ofDelay(AppliedFault fault, int[] met, boolean coversAll, boolean isTwoWay) {
    long latency = fault.nanos("latency");
    long least = latency - fault.nanos("jitter");
    // However large the jitter is, half of the data is delayed by the latency or more.
    long usual = Math.max(least, latency / 2);
    // Once an operation has avoided the delay, the others must show it in both directions. The
    // margin is for the precision of timers.
    Set<String> spared =
        coversAll && !spared(fault, met, least).isEmpty()
            ? spared(fault, met, isTwoWay ? least * 3 / 2 : least)
            : Set.of();
    int[] others = IntStream.of(met).filter(at -> !spared.contains(history.f(at))).toArray();
    boolean isFelt = false;
    for (int at : others) {
      // Beside operations that were not delayed, one at the edge of the fault proves little.
      isFelt |=
          hasFailed(at)
              || (took(at) - quantile(history.f(at), 0) >= usual
                  && (spared.isEmpty()
                      || isWithin(fault, at)
                      || took(at) - quantile(history.f(at), 0.5) >= usual / (isTwoWay ? 1 : 2)));
    }
    if (!isFelt) {
      return Effect.ABSENT;
    }
    if (standsOut(fault, others)) {
      return Effect.SHOWN;
    }
    return spared.isEmpty() ? Effect.UNKNOWN : Effect.DOUBTFUL;
  }

  /** Returns the functions that succeeded during a fault in less than the given time. */
  private Set<String> spared(AppliedFault fault, int[] met, long time) {
    return IntStream.of(met)
        .filter(at -> isOk(at) && isWithin(fault, at) && took(at) < time)
        .mapToObj(history::f)
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether an operation failed, or the latency of a function left its usual range: each of
   * its operations within the fault was slower than nine in ten are without faults.
   */
  private boolean standsOut(AppliedFault fault, int[] met) {
    var slower = new HashSet<String>();
    var usual = new HashSet<String>();
    for (int at : met) {
      String f = history.f(at);
      if (hasFailed(at)) {
        return true;
      } else if (isWithin(fault, at) && baseline.containsKey(f)) {
        (took(at) > quantile(f, 0.9) ? slower : usual).add(f);
      }
    }
    return !usual.containsAll(slower);
  }

  /** Returns a quantile below 1 of a function's latency without faults; 0 if that is unknown. */
  private long quantile(String f, double quantile) {
    var sorted = baseline.getOrDefault(f, List.of(0L));
    return sorted.get((int) (quantile * sorted.size()));
  }

  private boolean isWithin(AppliedFault fault, int invocation) {
    return history.time(invocation) >= fault.applied().time()
        && end(invocation) < fault.healing().time();
  }

  private long took(int invocation) {
    return end(invocation) - history.time(invocation);
  }

  private boolean hasFailed(int invocation) {
    int done = history.partner(invocation);
    return done >= 0 && (history.type(done) == Op.Type.INFO || failures.isNew(done));
  }

  private boolean isOk(int invocation) {
    return history.outcome(invocation) == Op.Type.OK;
  }

  /** An operation that is in flight has lasted until the last op. */
  private long end(int invocation) {
    int done = history.partner(invocation);
    return history.time(done < 0 ? history.size() - 1 : done);
  }
}
