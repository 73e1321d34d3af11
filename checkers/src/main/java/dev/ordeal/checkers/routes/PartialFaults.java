package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.checkers.timeline.internal.shared.AppliedFault;
import dev.ordeal.checkers.timeline.internal.shared.FaultTargets.Link;
import dev.ordeal.history.History;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the times at which the checker does not know which links are intact, as during slow links
 * and clock faults. An outage at such a time proves no violation. It must not pass either, unless
 * the faults visibly broke every path.
 *
 * @param faults all faults of the history
 */
record PartialFaults(
    History history, List<AppliedFault> faults, Mesh mesh, Map<Pair, Tries> tries) {

  /** A fault with a partial effect, and the time for which it may have had that effect. */
  private record Active(AppliedFault fault, Interval span) {}

  /**
   * Describes the first outage during these faults that outlasted the deadline although a path
   * seemed to work.
   *
   * @param baseline the random loss while no fault was active
   */
  Optional<String> unexplainedOutage(long deadline, Loss baseline) {
    var partial =
        faults.stream()
            .filter(fault -> !Rest.isKnown(fault))
            .map(fault -> new Active(fault, Rest.span(history, fault)))
            .toList();
    if (partial.isEmpty()) {
      return Optional.empty();
    }
    for (Rest rest : Rest.of(history, faults.stream().filter(Rest::isKnown).toList(), mesh)) {
      List<Route> routes = Route.of(List.of(rest), tries);
      for (Route route : routes) {
        for (Interval outage : route.betweenSuccesses()) {
          if (route.hops() == 0 || outage.length() <= deadline) {
            continue;
          }
          var active = partial.stream().filter(one -> one.span.overlaps(outage)).toList();
          if (!active.isEmpty()
              && !explain(
                  linkFailures(routes, active, outage, baseline), route, outage, deadline)) {
            return Optional.of(
                ("%s, although a path was intact; the %s fault at that time may or may not explain"
                        + " this: run the trial without it")
                    .formatted(route.describe(outage), active.get(0).fault.kind()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the failed attempts between neighbours that the active faults may have caused. A node's
   * attempts to reach itself test the link to its clients.
   */
  private static List<Attempt> linkFailures(
      List<Route> routes, List<Active> active, Interval outage, Loss baseline) {
    Budget.spend(routes.size());
    return routes.stream()
        .filter(direct -> direct.hops() <= 1)
        .flatMap(
            direct -> {
              Budget.spend(direct.attempts().size());
              var spans =
                  active.stream()
                      .filter(one -> canBreak(one.fault, direct.pair()))
                      .map(Active::span)
                      .toList();
              var attempts =
                  direct.attempts().stream()
                      .filter(one -> one.overlaps(outage) && spans.stream().anyMatch(one::overlaps))
                      .toList();
              var failed = attempts.stream().filter(one -> !one.isReached()).toList();
              double chance =
                  Loss.probabilityOf(failed.size(), attempts.size(), baseline.atMost(direct));
              return chance < Loss.PLAUSIBLE ? failed.stream() : Stream.empty();
            })
        .toList();
  }

  private static boolean canBreak(AppliedFault fault, Pair pair) {
    var links = fault.targets().links();
    if (!links.isEmpty()) {
      String other = pair.from().equals(pair.to()) ? Rest.CLIENTS : pair.to();
      return links.contains(new Link(pair.from(), other))
          || links.contains(new Link(other, pair.from()));
    }
    return (fault.targets().mayAffect(pair.from()) || fault.targets().mayAffect(pair.to()))
        && Stream.of(
                FaultTrait.AFFECTS_LINKS,
                FaultTrait.ENDS_PROCESS,
                FaultTrait.SUSPENDS_PROCESS,
                FaultTrait.MAY_CRASH_NODE,
                FaultTrait.DAMAGES_DATA)
            .anyMatch(fault::has);
  }

  /** Returns whether no path of a route was free of link failures for as long as the deadline. */
  private static boolean explain(
      List<Attempt> failures, Route route, Interval outage, long deadline) {
    String source = route.pair().from();
    for (long begin = outage.begin(); begin + deadline < outage.end(); ) {
      Budget.spend(failures.size());
      var window = new Interval(begin, begin + deadline);
      var brokenUntil = new HashMap<Pair, Long>();
      failures.stream()
          .filter(one -> one.overlaps(window))
          .forEach(one -> brokenUntil.merge(new Pair(one.from(), one.to()), one.end(), Math::max));
      Mesh left =
          route.rest().whole().with((from, to) -> !brokenUntil.containsKey(new Pair(from, to)));
      if (!brokenUntil.containsKey(new Pair(source, source))
          && !left.way(source, route.pair().to()).isEmpty()) {
        return false;
      }
      begin = Collections.min(brokenUntil.values()) + 1;
    }
    return true;
  }
}
