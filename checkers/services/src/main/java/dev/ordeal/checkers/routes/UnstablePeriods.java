package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.timeline.FaultTrait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the outages that do not lie within one stable period, because the topology was unknown or
 * kept changing. Such an outage proves no violation. It must not pass either, unless every path was
 * demonstrably broken.
 *
 * <p>Failures between two nodes never show that their link was broken, since a routing bug causes
 * the same failures.
 *
 * @param run the time of the whole history
 * @param rests the stable periods
 */
record UnstablePeriods(
    Interval run, List<Rest> rests, List<ActiveFault> faults, Mesh mesh, Map<Pair, Tries> tries) {

  /** Nodes or links that did not work for some time. */
  private record Break(Interval time, FaultTargets targets) {}

  /**
   * Describes the first outage that outlasted the deadline although a path seemed intact.
   *
   * @param resolution the shortest time for which a node can be seen to be unresponsive
   */
  Optional<String> unexplainedOutage(long deadline, long resolution) {
    var breaks = new ArrayList<Break>();
    faults.stream()
        .filter(ActiveFault::isKnown)
        .forEach(known -> breaks.add(new Break(known.span(), known.fault().targets())));
    mesh.neighbours().keySet().forEach(node -> breaks.addAll(observedBreaks(node, resolution)));
    var byName = Comparator.comparing(Pair::from).thenComparing(Pair::to);
    for (var own : tries.entrySet().stream().sorted(Map.Entry.comparingByKey(byName)).toList()) {
      for (Interval outage : own.getValue().outages(run)) {
        if (outage.length() > deadline
            && rests.stream().noneMatch(rest -> rest.contains(outage))
            && hadPath(own.getKey(), outage, breaks, deadline)) {
          return Optional.of(describe(own.getKey(), outage));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the times at which no client tested a node, and those at which a fault kept it from
   * responding to its clients.
   */
  private List<Break> observedBreaks(String node, long resolution) {
    var own =
        tries.entrySet().stream()
            .filter(pair -> pair.getKey().from().equals(node))
            .flatMap(pair -> pair.getValue().all().stream())
            .toList();
    Budget.spend(own.size());
    var clients = new FaultTargets(List.of(), Set.of(new Link(LinkFacts.CLIENTS, node)));
    var breaks = new ArrayList<Break>();
    // This includes clients that could not be opened, since they do not record their node.
    var idle =
        run.without(own.stream().map(Attempt::time).toList()).stream()
            .filter(gap -> gap.length() > resolution)
            .toList();
    idle.forEach(time -> breaks.add(new Break(time, clients)));

    var withoutResponse =
        own.stream()
            .filter(one -> one.to().equals(node))
            .filter(one -> one.lacksResponse() || one.time().length() > resolution)
            .map(Attempt::time)
            .toList();
    // A lossy client link also fails single attempts, so it counts only if no response arrives.
    var cutOff =
        run.splitAt(own.stream().filter(one -> !one.lacksResponse())).stream()
            .filter(gap -> gap.length() > resolution)
            .filter(gap -> withoutResponse.stream().anyMatch(gap::overlaps))
            .toList();
    var itself = new FaultTargets(List.of(node), Set.of());
    for (ActiveFault active : faults) {
      Budget.spend(withoutResponse.size());
      if (!active.isKnown() && canStop(active.fault(), node)) {
        Stream.concat(idle.stream(), withoutResponse.stream())
            .filter(active.span()::overlaps)
            .forEach(time -> breaks.add(new Break(time, itself)));
      } else if (Topology.hasClientLink(active.fault().targets().links(), node)) {
        cutOff.stream()
            .filter(active.span()::overlaps)
            .forEach(time -> breaks.add(new Break(time, clients)));
      }
    }
    return breaks;
  }

  private static boolean canStop(AppliedFault fault, String node) {
    return fault.targets().mayAffect(node)
        && Stream.of(
                FaultTrait.ENDS_PROCESS,
                FaultTrait.SUSPENDS_PROCESS,
                FaultTrait.MAY_CRASH_NODE,
                FaultTrait.DAMAGES_DATA)
            .anyMatch(fault::has);
  }

  /** Returns whether one path had no break for as long as the deadline, within an outage. */
  private boolean hadPath(Pair pair, Interval outage, List<Break> breaks, long deadline) {
    long begin = outage.begin();
    while (outage.end() - begin > deadline) {
      Budget.spend(breaks.size());
      var window = new Interval(begin, begin + deadline);
      var active = breaks.stream().filter(one -> one.time.overlaps(window)).toList();
      if (!Topology.of(mesh, active.stream().map(Break::targets).toList()).way(pair).isEmpty()) {
        return true;
      }
      begin = active.stream().mapToLong(one -> one.time.end()).reduce(outage.end(), Math::min) + 1;
    }
    return false;
  }

  private String describe(Pair pair, Interval outage) {
    String unknown =
        faults.stream()
            .filter(one -> !one.isKnown() && one.span().overlaps(outage))
            .map(one -> one.fault().kind())
            .distinct()
            .collect(Collectors.joining(" or "));
    return pair.describe(outage)
        + (unknown.isEmpty()
            ? ", although a path was intact, while the topology changed elsewhere: leave more time"
                + " between changes"
            : (", although a path seemed intact; the %s fault either broke it or exposed a bug:"
                    + " read the nodes' logs, or use only partitions, kills and pauses")
                .formatted(unknown));
  }
}
