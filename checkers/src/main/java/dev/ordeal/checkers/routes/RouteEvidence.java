package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a routing history without a proven violation is valid or inconclusive. Clients
 * only sample the routes, so a broken route may have left too few failures for a proof.
 *
 * @param mesh the links of the network
 * @param within the time in nanoseconds that the network may take to find a new path
 * @param tries the attempts of each pair that has any
 */
record RouteEvidence(Mesh mesh, long within, Map<Pair, Tries> tries) {
  /** Random loss explains failures if it causes as many with at least this probability. */
  private static final double PLAUSIBLE = 0.01;

  /** The longest wait, in time bounds, that leaves a route sufficiently sampled. */
  private static final int LONGEST_WAIT = 2;

  /** A pair that some path connected throughout a stable period. */
  private record Route(Rest rest, Pair pair, Tries tries) {
    boolean isReached() {
      return tries.firstSuccess(rest).isPresent();
    }
  }

  /**
   * Returns the verdict.
   *
   * @param loss the share of attempts that fail although the route works
   */
  Verdict verdict(List<Rest> rests, double loss) {
    var longRests = rests.stream().filter(rest -> rest.length() > within).toList();
    var faults = longRests.stream().filter(rest -> !rest.whole().equals(mesh)).toList();
    if (faults.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.NOTHING_TO_CHECK,
          ("no fault broke a link between neighbours for more than %s s without another change:"
                  + " cut one of those links for longer")
              .formatted(within / 1e9));
    }
    var routes = longRests.stream().flatMap(this::routes).toList();
    var doubt =
        routes.stream()
            .flatMap(route -> longWait(route).stream())
            .findFirst()
            .or(() -> onlyFailures(routes))
            .or(() -> lateFailures(routes, loss));
    if (doubt.isPresent()) {
      return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, doubt.get());
    }
    var untested = faults.stream().flatMap(rest -> untested(rest).stream()).toList();
    long changes = faults.size() - untested.size();
    return changes == 0
        ? Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, untested.get(0))
        : Verdict.valid().withStats(Map.of("changes", changes));
  }

  private Stream<Route> routes(Rest rest) {
    return tries.entrySet().stream()
        .filter(own -> rest.connects(own.getKey()))
        .map(own -> new Route(rest, own.getKey(), own.getValue()));
  }

  /**
   * Finds a route that was not sampled because a client of its source waited for a response. The
   * network may have found the path at any time during that wait.
   */
  private Optional<String> longWait(Route route) {
    long begin = route.rest.begin();
    long end = route.tries.firstSuccess(route.rest).orElse(route.rest.end());
    if (end - begin <= LONGEST_WAIT * within) {
      return Optional.empty();
    }
    long wait =
        tries.entrySet().stream()
            .filter(own -> own.getKey().from().equals(route.pair.from()))
            .mapToLong(own -> own.getValue().longestWait(begin, end))
            .reduce(0, Math::max);
    return wait <= LONGEST_WAIT * within
        ? Optional.empty()
        : Optional.of(
            ("a client of %s waited %.1f s for one response, so the run cannot show that the route"
                    + " to %s converged within %s s: give clients a timeout of at most that")
                .formatted(route.pair.from(), wait / 1e9, route.pair.to(), within / 1e9));
  }

  private static Optional<String> onlyFailures(List<Route> routes) {
    return routes.stream()
        .filter(route -> !route.isReached() && route.tries.hasFailedIn(route.rest))
        .findFirst()
        .map(
            route ->
                ("%s never reached %s %s, although a path was intact, but tried too rarely to prove"
                        + " a violation: leave more time between changes, or shorten the clients'"
                        + " timeout")
                    .formatted(route.pair.from(), route.pair.to(), when(route.rest)));
  }

  /** Finds more failures after the time bound than random loss explains. */
  private Optional<String> lateFailures(List<Route> routes, double loss) {
    var late = routes.stream().flatMap(route -> route.tries.late(route.rest, within)).toList();
    var failed = late.stream().filter(one -> !one.isReached()).toList();
    return probabilityOf(failed.size(), late.size(), loss) >= PLAUSIBLE
        ? Optional.empty()
        : Optional.of(
            ("%s failed to reach %s at %.1f s, when the route should have converged, but too rarely"
                    + " to prove a violation: use more clients, or shorten their timeout")
                .formatted(failed.get(0).from(), failed.get(0).to(), failed.get(0).begin() / 1e9));
  }

  /** Returns the probability that random loss causes at least this many failures. */
  private static double probabilityOf(int failures, int attempts, double loss) {
    double fewer = 0;
    double logOfTerm = attempts * Math.log1p(-loss);
    for (int i = 0; i < failures; i++) {
      Budget.spend(1);
      fewer += Math.exp(logOfTerm);
      logOfTerm += Math.log((attempts - i) * loss / ((i + 1) * (1 - loss)));
    }
    return 1 - fewer;
  }

  /** Returns why a fault did not test every route, or empty if it did. */
  private Optional<String> untested(Rest rest) {
    return routes(rest)
        .filter(route -> !route.isReached())
        .findFirst()
        .map(
            route ->
                ("no fault lasted until every connected pair of nodes had succeeded; %s did not"
                        + " reach %s %s: use longer faults, or shorten the clients' timeout")
                    .formatted(route.pair.from(), route.pair.to(), when(rest)));
  }

  private static String when(Rest rest) {
    return "between %.1f s and %.1f s".formatted(rest.begin() / 1e9, rest.end() / 1e9);
  }
}
