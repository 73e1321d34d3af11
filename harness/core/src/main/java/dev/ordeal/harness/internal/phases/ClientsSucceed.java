package dev.ordeal.harness.internal.phases;

import dev.ordeal.checkers.internal.facts.FunctionCounts;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.Set;

/**
 * The condition that clients succeed: each frequent function, such as read and write, has succeeded
 * since the wait began. A rare function is not awaited, because it would delay every fault.
 *
 * @param invocations how often each function was invoked; counted only during the first wait
 * @param successes how often each function has succeeded
 * @param recent the functions that have succeeded since the wait began
 * @param awaited the frequent functions; empty during the first wait
 */
public record ClientsSucceed(
    FunctionCounts invocations, FunctionCounts successes, Set<String> recent, Set<String> awaited) {
  /** The first wait of a run, in which the frequent functions are those that clients invoke. */
  public static final ClientsSucceed NOTHING_SEEN =
      new ClientsSucceed(FunctionCounts.NONE, FunctionCounts.NONE, Set.of(), Set.of());

  /** Begins a wait for the functions that are frequent among some successful requests. */
  public static ClientsSucceed following(Requests served) {
    return new ClientsSucceed(FunctionCounts.NONE, FunctionCounts.of(served), Set.of(), Set.of())
        .again();
  }

  /** Returns the state after an event. */
  public ClientsSucceed after(Op event) {
    if (event.type() == Op.Type.INVOKE && !event.isNemesis() && awaited.isEmpty()) {
      return new ClientsSucceed(invocations.plus(event.f()), successes, recent, awaited);
    }
    return event.type() == Op.Type.OK ? succeeded(event.f()) : this;
  }

  /** Returns the state after a success of a function. */
  public ClientsSucceed succeeded(String f) {
    var more = new HashSet<>(recent);
    more.add(f);
    return new ClientsSucceed(invocations, successes.plus(f), more, awaited);
  }

  /** Begins another wait, for the functions that have been succeeding. Some never do, by design. */
  public ClientsSucceed again() {
    return new ClientsSucceed(
        FunctionCounts.NONE,
        successes,
        Set.of(),
        successes.frequent(Thresholds.FREQUENT_SUCCESSES));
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
