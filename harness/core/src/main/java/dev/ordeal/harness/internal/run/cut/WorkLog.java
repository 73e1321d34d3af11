package dev.ordeal.harness.internal.run.cut;

import dev.ordeal.checkers.actions.internal.Action.Attempt;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Entities;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the work that a system completes: the successes of each function, and the occurrences of
 * each effect. Moments are given as positions in the history. Thread-safe.
 */
final class WorkLog {
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Integer, Integer> attemptOfProcess = new HashMap<>();
  private final Map<Integer, Op> observing = new HashMap<>();
  private final Map<Declaration, Op> results = new LinkedHashMap<>();
  private final Map<Declaration, Integer> resultSince = new HashMap<>();
  private Flows flows = Flows.NONE;
  private int position;

  /**
   * One kind of work, for the operations that were invoked since some moment.
   *
   * @param done how many of the requested operations succeeded, or have the effect
   * @param knownUntil the moment up to which all completed work is counted
   */
  record Tally(long requested, long done, int knownUntil) {
    static final Tally NONE = new Tally(0, 0, 0);

    private Tally plus(Tally other) {
      return new Tally(requested + other.requested, done + other.done, knownUntil);
    }
  }

  synchronized void add(Op event) {
    position = event.index() + 1;
    if (Observers.isObservation(event.f())) {
      addObservation(event);
    } else if (!event.isNemesis()) {
      addLoad(event);
    }
  }

  private void addLoad(Op event) {
    Integer open = attemptOfProcess.remove(event.process());
    if (open == null) {
      attemptOfProcess.put(event.process(), attempts.size());
      attempts.add(new Attempt(event, event));
    } else {
      attempts.set(open, new Attempt(attempts.get(open).invocation(), event));
    }
  }

  private void addObservation(Op event) {
    Op invocation = observing.remove(event.process());
    if (invocation == null) {
      observing.put(event.process(), event);
      flows = flows.kinds().isEmpty() ? Flows.in(event) : flows;
    } else {
      Declaration.in(invocation)
          .filter(one -> one.rule().isRequired() || one.rule() == Rule.AT_MOST_ONCE)
          .ifPresent(effect -> addResult(effect, invocation.index(), event));
    }
  }

  /** Adds the completion of an observation that began at a moment. */
  synchronized void addResult(Declaration effect, int began, Op completion) {
    if (completion.type() == Op.Type.OK) {
      results.put(effect, completion);
      resultSince.put(effect, began);
    }
  }

  /** Returns the effects that a workload does not observe under load. */
  synchronized List<Declaration> optionalEffects() {
    return results.keySet().stream().filter(one -> !one.rule().isRequired()).toList();
  }

  synchronized int now() {
    return position;
  }

  /** Returns the work that was requested since a moment, by a name that suits messages. */
  synchronized Map<String, Tally> since(int moment) {
    var tallies = new LinkedHashMap<String, Tally>();
    for (Attempt attempt : attempts) {
      if (attempt.invocation().index() >= moment) {
        var one = new Tally(1, attempt.outcome() == Op.Type.OK ? 1 : 0, position);
        tallies.merge(attempt.kind(), one, Tally::plus);
      }
    }
    if (!results.isEmpty()) {
      addEffects(moment, tallies);
    }
    return tallies;
  }

  private void addEffects(int moment, Map<String, Tally> tallies) {
    var entities = new Entities(flows, results.keySet(), attempts, Map.of(), results);
    results.forEach((effect, result) -> {
      var seen = entities.counts(effect, result).keySet();
      int until = resultSince.getOrDefault(effect, 0);
      entities.all().stream()
          .flatMap(entity -> Stream.ofNullable(entity.actions().get(effect.subject())))
          .filter(action -> action.invocation().index() >= moment)
          .map(action -> new Tally(1, seen.contains(action.id()) ? 1 : 0, until))
          .forEach(one -> tallies.merge("the effect " + effect.name(), one, Tally::plus));
    });
  }
}
