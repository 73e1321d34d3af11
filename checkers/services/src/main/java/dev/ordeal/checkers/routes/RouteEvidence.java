package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Decides whether a routing history without a proven violation is valid or inconclusive. Clients
 * only sample the routes, so a broken route may have left too few failures for a proof.
 *
 * @param mesh the links of the network
 * @param within the time in nanoseconds that the network may take to find a new path
 * @param loss the random loss in the whole run
 * @param baseline the random loss while no fault was active
 */
record RouteEvidence(Mesh mesh, long within, Loss loss, Loss baseline) {
  private static final String SAMPLE_MORE =
      "give clients a timeout well below half the bound, or raise the concurrency or the pace";

  /** Returns the verdict, given the routes of all stable periods that outlast the time bound. */
  Verdict verdict(List<Route> all, UnstablePeriods unstable) {
    var routes = all.stream().filter(route -> route.hops() > 0).toList();
    Optional<Link> spare = mesh.spareLink();
    long changes =
        all.stream()
            .map(Route::rest)
            .filter(rest -> rest.length() > deadline())
            .distinct()
            .map(rest -> rest.topology().intact())
            .filter(left -> spare.isPresent() ? mesh.needsDetour(left) : !left.equals(mesh))
            .count();
    if (changes == 0) {
      return Verdict.unknown(Gap.Cause.NOTHING_TO_CHECK, missingFault(spare));
    }
    return first(routes, this::unobserved)
        .or(() -> first(routes, this::waited))
        .or(() -> lateFailures(routes))
        .or(() ->
            first(routes, route -> intermittent(route, Thresholds.SIGNIFICANCE / routes.size())))
        .or(() -> unstable.unexplainedOutage(deadline(), within / 2))
        .map(doubt -> Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, doubt))
        .orElseGet(() -> Verdict.valid().withStats(Map.of("changes", changes)));
  }

  private String missingFault(Optional<Link> spare) {
    return ("no fault %s for more than %s s without another change: partition one link%s for"
            + " longer, while no other fault is active")
        .formatted(
            spare.isPresent() ? "forced a detour" : "broke a link between neighbours",
            deadline() / 1e9,
            spare.map(link -> ", such as %s|%s,".formatted(link.from(), link.to())).orElse(""));
  }

  private static Optional<String> first(
      List<Route> routes, Function<Route, Optional<String>> doubt) {
    return routes.stream().flatMap(route -> doubt.apply(route).stream()).findFirst();
  }

  /**
   * Returns by when a route must have succeeded. An attempt that begins just before the route
   * converges may fail, so this allows half the bound for its timeout and the next attempt.
   */
  private long deadline() {
    return within + within / 2;
  }

  /** Reports a route that was not seen to converge in time, or not seen to work after the bound. */
  private Optional<String> unobserved(Route route) {
    if (route.tries().isEmpty()) {
      return Optional.of(
          "no client of %s tried to reach %s: raise the concurrency to at least %d"
              .formatted(route.pair().from(), route.pair().to(), mesh.neighbours().size()));
    }
    List<Interval> intervals = route.betweenSuccesses();
    Interval first = intervals.get(0);
    Interval last = intervals.get(intervals.size() - 1);
    if (route.rest().length() <= deadline()) {
      return route.isReached()
          ? Optional.empty()
          : Optional.of(tooRarely(route, first, "leave more time between changes, "));
    } else if (first.length() > deadline()) {
      return Optional.of(tooRarely(route, first, ""));
    }
    // Before the bound, a route may still work because the network has not noticed the change.
    return last.begin() - route.rest().begin() > within
        ? Optional.empty()
        : Optional.of(tooRarely(route, last, "leave more time between changes, "));
  }

  private static String tooRarely(Route route, Interval interval, String advice) {
    return "%s, although a path was intact, but tried too rarely to prove a violation: %s%s"
        .formatted(route.pair().describe(interval), advice, SAMPLE_MORE);
  }

  /** Reports a route that may have failed after it converged, while its clients waited. */
  private Optional<String> waited(Route route) {
    return route.betweenSuccesses().stream()
        .filter(interval -> interval.length() > deadline())
        .filter(interval -> route.tries().longestWait(interval.begin(), interval.end()) > within)
        .findFirst()
        .map(interval ->
            "%s, and waited longer than the bound for one response: %s"
                .formatted(route.pair().describe(interval), SAMPLE_MORE));
  }

  /** Reports late failures, if there are more than random loss explains. */
  private Optional<String> lateFailures(List<Route> routes) {
    var late = new ArrayList<Attempt>();
    double expected = 0;
    for (Route route : routes) {
      List<Attempt> own = route.late(within);
      late.addAll(own);
      expected += own.isEmpty() ? 0 : own.size() * loss.assumedRate(route);
    }
    var failed = late.stream().filter(one -> !one.isReached()).toList();
    if (Loss.probabilityOf(failed.size(), late.size(), expected / late.size())
        >= Thresholds.SIGNIFICANCE) {
      return Optional.empty();
    }
    Attempt first = failed.get(0);
    return Optional.of(
        ("%s failed to reach %s at %.1f s, when the route should have converged, but too rarely to"
                + " prove a violation: %s")
            .formatted(first.from(), first.to(), first.begin() / 1e9, SAMPLE_MORE));
  }

  /** Reports a route that, after the bound, fails again and again between successes. */
  private Optional<String> intermittent(Route route, double significance) {
    var attempts =
        route.attempts().stream()
            .filter(one -> one.begin() - route.rest().begin() > within)
            .toList();
    var afterSuccess =
        IntStream.range(1, attempts.size())
            .filter(i -> attempts.get(i - 1).isReached())
            .mapToObj(attempts::get)
            .toList();
    int newFailures = (int) afterSuccess.stream().filter(one -> !one.isReached()).count();
    if (Loss.probabilityOf(newFailures, afterSuccess.size(), baseline.atMost(route))
        >= significance) {
      return Optional.empty();
    }
    return Optional.of(
        ("%d of %d attempts of %s to reach %s failed between %.1f s and %.1f s, far more than"
                + " random loss explains: check whether some traffic still takes a broken path")
            .formatted(
                attempts.stream().filter(one -> !one.isReached()).count(),
                attempts.size(),
                route.pair().from(),
                route.pair().to(),
                attempts.get(0).begin() / 1e9,
                route.rest().end() / 1e9));
  }
}
