package dev.ordeal.harness.internal.phases;

import dev.ordeal.checkers.internal.facts.FunctionCounts;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The condition that clients succeed: each frequent function, such as read and write, has succeeded
 * since the wait began. A rare function is not awaited, because it would delay every fault. Nor is
 * one that only prepared the load: while others succeed, it goes unsent for longer than it had been
 * in use.
 *
 * @param invocations how often each function was invoked; counted only during the first wait
 * @param successes how often each function has succeeded
 * @param recent the functions that have succeeded since the wait began, or that the load has left
 * @param awaited the frequent functions; empty during the first wait
 * @param unsent when each function last succeeded, unless it has been tried since
 * @param served the time of the first success since the wait began; negative before it
 */
public record ClientsSucceed(
    FunctionCounts invocations,
    FunctionCounts successes,
    Set<String> recent,
    Set<String> awaited,
    Map<String, Long> unsent,
    long served) {
  /** The first wait of a run, in which the frequent functions are those that clients invoke. */
  public static final ClientsSucceed NOTHING_SEEN =
      new ClientsSucceed(
          FunctionCounts.NONE, FunctionCounts.NONE, Set.of(), Set.of(), Map.of(), -1);

  /** Begins a wait for the functions that are frequent among some successful requests. */
  public static ClientsSucceed following(Requests served) {
    var times = new HashMap<String, Long>();
    served.by(served.history()::f).forEach((f, own) -> times.put(f, own.ended()));
    return new ClientsSucceed(
            FunctionCounts.NONE, FunctionCounts.of(served), Set.of(), Set.of(), times, -1)
        .again();
  }

  /** Returns the state after an event. */
  public ClientsSucceed after(Op event) {
    if (event.type() == Op.Type.INVOKE && !event.isNemesis() && awaited.isEmpty()) {
      return new ClientsSucceed(
          invocations.plus(event.f()), successes, recent, awaited, unsent, served);
    }
    return event.type() == Op.Type.OK ? succeeded(event) : this;
  }

  /** Returns the state after a success. */
  public ClientsSucceed succeeded(Op ok) {
    long first = served < 0 ? ok.time() : served;
    var more = new HashSet<>(recent);
    more.add(ok.f());
    unsent.forEach((f, last) -> {
      if (ok.time() - first > last) {
        more.add(f);
      }
    });
    var times = new HashMap<>(unsent);
    times.put(ok.f(), ok.time());
    return new ClientsSucceed(invocations, successes.plus(ok.f()), more, awaited, times, first);
  }

  /** Returns the state after an invocation or a failure of a function. */
  public ClientsSucceed tried(String f) {
    if (recent.contains(f) || !unsent.containsKey(f)) {
      return this;
    }
    var times = new HashMap<>(unsent);
    times.remove(f);
    return new ClientsSucceed(invocations, successes, recent, awaited, times, served);
  }

  /** Begins another wait, for the functions that have been succeeding. Some never do, by design. */
  public ClientsSucceed again() {
    return new ClientsSucceed(
        FunctionCounts.NONE,
        successes,
        Set.of(),
        successes.frequent(Thresholds.FREQUENT_SUCCESSES),
        unsent,
        -1);
  }

  /** Returns whether the wait is over. */
  public boolean isMet() {
    return recent.containsAll(frequent());
  }

  /** Returns the frequent functions that have not succeeded since the wait began. */
  public Set<String> missing() {
    var missing = new HashSet<>(frequent());
    missing.removeAll(recent);
    return missing;
  }

  private Set<String> frequent() {
    return awaited.isEmpty() ? invocations.frequent(Thresholds.FREQUENT_INVOCATIONS) : awaited;
  }
}
