package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A fault, and the time for which it may have affected the network.
 *
 * @param span from the start of the injection until the effect ended, which may be after the heal
 */
record ActiveFault(AppliedFault fault, Interval span) {

  /** Returns the faults of a history, in the order in which they began. */
  static List<ActiveFault> in(History history, Map<Pair, Tries> tries) {
    return FaultTimeline.inferred(history).faults().stream()
        .map(fault -> {
          long end = Math.max(restarted(history, fault), drained(history, fault, tries));
          return new ActiveFault(fault, new Interval(fault.began().time(), end));
        })
        .toList();
  }

  /** Returns whether the fault breaks known links, or stops known nodes, until its heal. */
  boolean isKnown() {
    boolean stopsUntilHeal =
        fault.has(FaultTrait.KEEPS_DOWN)
            || (fault.has(FaultTrait.SUSPENDS_PROCESS) && fault.impact().expiry().isEmpty());
    return fault.has(FaultTrait.CUTS_LINKS)
        ? !fault.targets().links().isEmpty()
        : stopsUntilHeal && !fault.targets().nodes().isEmpty();
  }

  /** Returns the times at which the fault left the topology unknown. */
  List<Interval> changes() {
    return isKnown()
        ? List.of(
            new Interval(span.begin(), fault.applied().time()),
            new Interval(fault.healing().time(), span.end()))
        : List.of(span);
  }

  /**
   * Returns when a heal was complete. A node that still refuses connections has not yet restarted.
   */
  private static long restarted(History history, AppliedFault fault) {
    return fault.targets().nodes().stream()
        .mapToLong(node -> accepts(history, node, fault))
        .reduce(fault.healed().time(), Math::max);
  }

  private static long accepts(History history, String node, AppliedFault fault) {
    boolean hasRefused = false;
    for (int at = fault.injection().index(); at < history.size(); at++) {
      Budget.spend(1);
      if (history.process(at) == Op.NEMESIS
          || !history.type(at).completes()
          || history.time(history.partner(at)) <= fault.healed().time()) {
        continue;
      }
      // A client that could not even be opened does not record its node.
      Object from = history.value(at) instanceof Map<?, ?> reported ? reported.get("from") : null;
      if (history.cause(at) == FailureCause.NOT_SENT) {
        hasRefused |= from == null || from.equals(node);
      } else if (from != null && from.equals(node)) {
        return hasRefused ? history.time(at) : fault.healed().time();
      }
    }
    return hasRefused ? Long.MAX_VALUE : fault.healed().time();
  }

  /**
   * Returns when delayed messages no longer blocked a fault's links: when the ends of each link had
   * reached each other again, and at the latest at the final heal.
   */
  private static long drained(History history, AppliedFault fault, Map<Pair, Tries> tries) {
    long healed = fault.healed().time();
    if (!fault.has(FaultTrait.DELAYS_MESSAGES)) {
      return healed;
    }
    var finalHeal = EndPhase.begin(history);
    return fault.targets().links().stream()
        .map(link -> tries.get(pairUsing(link)))
        .filter(Objects::nonNull)
        .mapToLong(own -> own.reachedAfter(healed))
        .map(
            time -> finalHeal.isEmpty() ? time : Math.min(time, history.time(finalHeal.getAsInt())))
        .reduce(healed, Math::max);
  }

  /** Returns the pair whose attempts use a link. A node reaches itself over its client link. */
  private static Pair pairUsing(Link link) {
    return new Pair(
        link.from().equals(LinkFacts.CLIENTS) ? link.to() : link.from(),
        link.to().equals(LinkFacts.CLIENTS) ? link.from() : link.to());
  }
}
