package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that connected nodes can reach each other. While the topology is stable, attempts to reach
 * a connected node must not keep failing for longer than a time bound.
 *
 * @param mesh the links of the network
 * @param within the time in nanoseconds that the network may take to find a new path
 */
record Reachability(Mesh mesh, long within) {

  /** A series of consecutive failed attempts between one pair of nodes. */
  private record Silence(Route route, long since, List<Attempt> tries, long late) {
    long length() {
      return last().end() - since;
    }

    Attempt last() {
      return tries.get(tries.size() - 1);
    }
  }

  Verdict judge(History history, List<Attempt> attempts) {
    var tries = new HashMap<Pair, Tries>();
    attempts.stream()
        .sorted(Comparator.comparingLong(Attempt::begin))
        .forEach(one ->
            tries.computeIfAbsent(new Pair(one.from(), one.to()), any -> new Tries()).add(one));
    var run = new Interval(0, history.time(history.size() - 1));
    List<ActiveFault> faults = ActiveFault.in(history, tries);
    List<Rest> rests = Rest.of(run, faults, mesh);
    List<Route> all = Route.of(rests, tries);
    var loss = Loss.of(all);
    var routes = all.stream().filter(route -> route.rest().length() > within).toList();
    List<Silence> proven = proven(routes, loss);
    if (proven.isEmpty()) {
      var baseline = Loss.of(all.stream().filter(one -> one.rest().faults().isEmpty()).toList());
      return new RouteEvidence(mesh, within, loss, baseline)
          .verdict(routes, new UnstablePeriods(run, rests, faults, mesh, tries));
    }
    var findings = new Findings();
    proven.forEach(one -> findings.add(one.route.pair(), "unreachable", () -> anomaly(one)));
    return findings.verdict();
  }

  /**
   * Returns the silences that random loss does not explain, the longest first. Those of one period
   * count together. Each could have occurred in any long interval without a success, so its
   * probability is multiplied by the number of those intervals.
   */
  private List<Silence> proven(List<Route> routes, Loss loss) {
    long occasions =
        routes.stream()
            .flatMap(route -> route.betweenSuccesses().stream())
            .filter(interval -> interval.length() > within)
            .count();
    var unlikely = new ArrayList<Silence>();
    var probabilities = new HashMap<Long, Double>();
    for (Route route : routes) {
      for (Silence silence : silences(route)) {
        double probability = occasions * Math.pow(loss.assumedRate(route), (double) silence.late);
        if (probability < 1) {
          unlikely.add(silence);
          probabilities.merge(route.rest().begin(), probability, (one, other) -> one * other);
        }
      }
    }
    return unlikely.stream()
        .filter(one ->
            probabilities.getOrDefault(one.route.rest().begin(), 1.0)
                < Thresholds.VIOLATION_SIGNIFICANCE)
        .sorted(Comparator.comparingLong(Silence::length).reversed())
        .toList();
  }

  private List<Silence> silences(Route route) {
    var silences = new ArrayList<Silence>();
    route
        .tries()
        .silences(route.rest())
        .forEach((since, failed) -> {
          long late = failed.stream().filter(one -> one.begin() - since > within).count();
          if (late > 0 && failed.size() >= Thresholds.CONSECUTIVE_FAILURES) {
            silences.add(new Silence(route, since, failed, late));
          }
        });
    return silences;
  }

  private static Anomaly anomaly(Silence silence) {
    Pair pair = silence.route.pair();
    String because =
        "%s could not reach %s for %.1f s (%d attempts), although the path %s was intact"
            .formatted(
                pair.from(),
                pair.to(),
                silence.length() / 1e9,
                silence.tries.size(),
                String.join("-", silence.route.path()));
    Attempt first = silence.tries.get(0);
    Stream<Op> broken =
        silence.route.rest().faults().stream()
            .max(Comparator.comparingLong(fault -> fault.applied().time()))
            .map(AppliedFault::injection)
            .stream();
    Attempt last = silence.last();
    var witness =
        Stream.concat(
                broken,
                Stream.of(
                    first.invocation(), first.completion(), last.invocation(), last.completion()))
            .sorted(Comparator.comparingInt(Op::index))
            .toList();
    return new Anomaly("unreachable", because, witness);
  }
}
