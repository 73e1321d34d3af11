package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.ClientRequests;
import dev.ordeal.checkers.internal.facts.ClientRequests.Tally;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.TreeMap;

/** Matches the successful operations of a run with the requests at the clients' proxies. */
final class RequestMatching {
  private RequestMatching() {}

  /**
   * Returns the matches of each function. The final phase is left out, because each of its
   * operations may open a connection, whose handshake would match.
   *
   * @param origin the {@link System#nanoTime} of the history's time 0
   */
  static ClientRequests of(History history, long origin, RequestTimes times) {
    List<Long> requests = times.sorted();
    var tallies = new TreeMap<String, Tally>();
    int end = FinalHeal.position(history).orElse(history.size());
    int next = 0;
    int taken = -1;
    for (int at = 0; at < end; at++) {
      if (history.type(at).completes()
          || !Observers.isLoad(history, at)
          || history.outcome(at) != Op.Type.OK) {
        continue;
      }
      long invoked = origin + history.time(at);
      long completed = origin + history.time(history.partner(at));
      while (next < requests.size() && requests.get(next) < invoked) {
        next++;
      }
      long lead = next < requests.size() ? requests.get(next) - invoked : Long.MAX_VALUE;
      long lag = next > 0 ? invoked - requests.get(next - 1) : Long.MAX_VALUE;
      Tally one = classify(history.f(at), lead, lag, completed - invoked + times.error());
      boolean isMatched = one.isolated() + one.prompt() > 0;
      // Operations that share a request, as a batch does, are one observation.
      if (completed <= times.until() && !(isMatched && next == taken)) {
        taken = isMatched ? next : taken;
        tallies.merge(one.f(), one, RequestMatching::sum);
      }
    }
    return new ClientRequests(List.copyOf(tallies.values()));
  }

  /**
   * Returns the tally of one operation.
   *
   * @param lead the time from its invocation to the next request
   * @param lag the time from the previous request to its invocation
   */
  private static Tally classify(String f, long lead, long lag, long duration) {
    if (lead > duration) {
      return new Tally(f, 0, 0, 0, 1);
    } else if (lag > duration) {
      return new Tally(f, 1, 0, 0, 0);
    }
    return lead < lag ? new Tally(f, 0, 1, 0, 0) : new Tally(f, 0, 0, 1, 0);
  }

  private static Tally sum(Tally one, Tally other) {
    return new Tally(
        one.f(),
        one.isolated() + other.isolated(),
        one.prompt() + other.prompt(),
        one.late() + other.late(),
        one.silent() + other.silent());
  }
}
