package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTargets.Link;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A period of a routing test in which no link or node changed state, so that the checker knows
 * which nodes were connected.
 *
 * <p>A fault with a partial effect counts as a change for its whole duration: a slow link may be
 * used or avoided, and a node with a failing disk may or may not forward. {@link PartialFaults}
 * checks these times. A fault whose effect was not confirmed is still assumed to break its links,
 * which can only make the check more lenient.
 *
 * @param begin when the previous change ended, in nanoseconds since the trial began
 * @param end when the next change began
 * @param whole the intact links
 * @param deaf the nodes that no client could contact
 * @param faults the active faults, in the order in which they began
 */
record Rest(long begin, long end, Mesh whole, Set<String> deaf, List<AppliedFault> faults) {
  static final String CLIENTS = "clients";

  /** Returns the stable periods of a history under the given faults, in order. */
  static List<Rest> of(History history, List<AppliedFault> faults, Mesh mesh) {
    var rests = new ArrayList<Rest>();
    long since = 0;
    for (Interval change : changes(history, faults)) {
      if (change.begin() > since) {
        rests.add(between(since, change.begin(), mesh, faults));
      }
      since = Math.max(since, change.end());
    }
    long last = history.size() == 0 ? 0 : history.time(history.size() - 1);
    if (last > since) {
      rests.add(between(since, last, mesh, faults));
    }
    return rests;
  }

  private static List<Interval> changes(History history, List<AppliedFault> faults) {
    var changes = new ArrayList<Interval>();
    for (AppliedFault fault : faults) {
      if (isKnown(fault)) {
        changes.add(new Interval(fault.began().time(), fault.applied().time()));
        changes.add(new Interval(fault.healing().time(), restarted(history, fault)));
      } else {
        changes.add(span(history, fault));
      }
    }
    changes.sort(Comparator.comparingLong(Interval::begin));
    return changes;
  }

  /** Returns the time from the start of a fault's injection until its heal was complete. */
  static Interval span(History history, AppliedFault fault) {
    return new Interval(fault.began().time(), restarted(history, fault));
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
      Object from = history.value(at) instanceof Map<?, ?> told ? told.get("from") : null;
      if (history.cause(at) == FailureCause.NOT_SENT) {
        hasRefused |= from == null || from.equals(node);
      } else if (from != null && from.equals(node)) {
        return hasRefused ? history.time(at) : fault.healed().time();
      }
    }
    return hasRefused ? Long.MAX_VALUE : fault.healed().time();
  }

  /** Returns whether a fault breaks known links, or stops known nodes, until its heal. */
  static boolean isKnown(AppliedFault fault) {
    boolean stopsUntilHeal =
        fault.has(FaultTrait.KEEPS_DOWN)
            || (fault.has(FaultTrait.SUSPENDS_PROCESS) && fault.expiry().isEmpty());
    return fault.has(FaultTrait.CUTS_LINKS)
        ? !fault.targets().links().isEmpty()
        : stopsUntilHeal && !fault.targets().nodes().isEmpty();
  }

  private static Rest between(long begin, long end, Mesh mesh, List<AppliedFault> faults) {
    var inForce =
        faults.stream()
            .filter(one -> one.applied().time() <= begin && one.healing().time() >= end)
            .toList();
    var stopped = new HashSet<String>();
    var broken = new HashSet<Link>();
    for (AppliedFault fault : inForce) {
      stopped.addAll(fault.targets().nodes());
      broken.addAll(fault.targets().links());
    }
    var deaf = new HashSet<String>();
    for (String node : mesh.neighbours().keySet()) {
      boolean isCutOff =
          broken.contains(new Link(CLIENTS, node)) || broken.contains(new Link(node, CLIENTS));
      if (isCutOff || stopped.contains(node)) {
        deaf.add(node);
      }
    }
    Mesh whole =
        mesh.with((from, to) -> !stopped.contains(from) && !broken.contains(new Link(from, to)));
    return new Rest(begin, end, whole, deaf, inForce);
  }

  /** Returns a path that was intact for the whole period, or an empty list if there was none. */
  List<String> way(Pair pair) {
    return deaf.contains(pair.from()) ? List.of() : whole.way(pair.from(), pair.to());
  }

  long length() {
    return end - begin;
  }
}
