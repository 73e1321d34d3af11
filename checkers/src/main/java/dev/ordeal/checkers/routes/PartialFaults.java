package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The faults after which the checker does not know which links are intact, such as slow links and
 * clock faults. An outage during such a fault proves no violation. It must not pass either, unless
 * the fault visibly broke a link.
 *
 * @param routes the routes that would have been intact without these faults
 */
record PartialFaults(List<AppliedFault> faults, List<Route> routes) {

  static PartialFaults of(
      History history, List<AppliedFault> all, Mesh mesh, Map<Pair, Tries> tries) {
    var partial = all.stream().filter(fault -> !Rest.isKnown(fault)).toList();
    var known = all.stream().filter(Rest::isKnown).toList();
    return new PartialFaults(
        partial, partial.isEmpty() ? List.of() : Route.of(Rest.of(history, known, mesh), tries));
  }

  /**
   * Describes the first outage during these faults that outlasted the deadline, and that none of
   * them explains.
   *
   * @param baseline the random loss while no fault was active
   */
  Optional<String> unexplainedOutage(long deadline, Loss baseline) {
    for (Route route : routes) {
      for (Interval outage : route.betweenSuccesses()) {
        if (route.hops() == 0 || outage.length() <= deadline) {
          continue;
        }
        var active =
            faults.stream().filter(fault -> fault.overlaps(outage.begin(), outage.end())).toList();
        if (!active.isEmpty()
            && active.stream().noneMatch(fault -> brokeLink(fault, route, outage, baseline))) {
          return Optional.of(
              ("%s, although a path was intact; the %s fault at that time may or may not explain"
                      + " this: run the trial without it")
                  .formatted(route.describe(outage), active.get(0).kind()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a fault may have broken a link that did not work reliably during an outage. */
  private boolean brokeLink(AppliedFault fault, Route route, Interval outage, Loss baseline) {
    Budget.spend(routes.size());
    return canBreakLinks(fault)
        && routes.stream()
            .filter(direct -> direct.hops() == 1 && direct.rest().equals(route.rest()))
            .filter(direct -> direct.path().stream().anyMatch(fault.targets()::mayAffect))
            .anyMatch(direct -> !worked(direct, outage, baseline));
  }

  private static boolean canBreakLinks(AppliedFault fault) {
    return !fault.targets().links().isEmpty()
        || Stream.of(
                FaultTrait.AFFECTS_LINKS,
                FaultTrait.ENDS_PROCESS,
                FaultTrait.SUSPENDS_PROCESS,
                FaultTrait.MAY_CRASH_NODE,
                FaultTrait.DAMAGES_DATA)
            .anyMatch(fault::has);
  }

  /** Returns whether a route failed in an interval no more often than random loss explains. */
  private static boolean worked(Route route, Interval interval, Loss baseline) {
    Budget.spend(route.attempts().size());
    var attempts =
        route.attempts().stream()
            .filter(one -> one.end() >= interval.begin() && one.begin() <= interval.end())
            .toList();
    int failures = (int) attempts.stream().filter(one -> !one.isReached()).count();
    return Loss.probabilityOf(failures, attempts.size(), baseline.atMost(route)) >= Loss.PLAUSIBLE;
  }
}
