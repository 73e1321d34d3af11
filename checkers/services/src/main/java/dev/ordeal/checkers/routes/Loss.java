package dev.ordeal.checkers.routes;

import dev.ordeal.checkers.internal.budget.Budget;
import java.util.List;

/**
 * An estimate of random loss. It samples only attempts between two successes of the same route, so
 * an outage does not raise it. Attempts of a node to reach itself cross no link, and do not count.
 *
 * @param lost the number of samples that failed
 * @param hops the sum of the samples' path lengths
 */
record Loss(long lost, long samples, long hops) {

  static Loss of(List<Route> routes) {
    long lost = 0;
    long samples = 0;
    long hops = 0;
    for (Route route : routes.stream().filter(one -> one.hops() > 0).toList()) {
      List<Attempt> attempts = route.attempts();
      Budget.spend(attempts.size());
      for (int i = 1; i < attempts.size() - 1; i++) {
        if (attempts.get(i - 1).isReached() && attempts.get(i + 1).isReached()) {
          lost += attempts.get(i).isReached() ? 0 : 1;
          samples++;
          hops += route.hops();
        }
      }
    }
    return new Loss(lost, samples, hops);
  }

  /**
   * Returns an upper estimate of the probability that an attempt on a route is lost. It is about
   * two standard deviations above the mean, and higher for a longer path than the samples had.
   */
  double atMost(Route route) {
    double length = Math.max(1, route.hops() * samples / (double) Math.max(1, hops));
    return Math.min(1, Math.pow(Math.sqrt((double) lost) + 1, 2) / samples * length);
  }

  /**
   * Returns the loss rate that the checker assumes for a route. It is zero if the run lost nothing.
   * Otherwise it is at least the route's own rate, since one link may lose more than the others.
   */
  double assumedRate(Route route) {
    Loss own = of(List.of(route));
    return lost == 0 ? 0 : Math.max(atMost(route), own.lost / (double) Math.max(1, own.samples));
  }

  /** Returns the probability that a loss rate causes at least this many failures. */
  static double probabilityOf(int failures, int attempts, double rate) {
    double fewer = 0;
    double logOfTerm = attempts * Math.log1p(-rate);
    for (int i = 0; i < failures && rate < 1; i++) {
      fewer += Math.exp(logOfTerm);
      logOfTerm += Math.log((attempts - i) * rate / ((i + 1) * (1 - rate)));
    }
    return 1 - fewer;
  }
}
