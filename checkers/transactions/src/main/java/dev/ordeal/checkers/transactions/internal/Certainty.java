package dev.ordeal.checkers.transactions.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a transaction history in which the indeterminate operations are resolved. Those whose
 * effect was observed complete before the read that observed them, and the others are omitted.
 *
 * <p>This speeds up the search for a serial order, which would otherwise have to try each
 * indeterminate operation at every later point. An operation whose effect was observed had taken
 * effect when that reader completed. An operation whose effect was never observed need not have
 * happened. The rewritten history has a valid order if and only if the original has one.
 */
public final class Certainty {
  private final History original;
  private final Map<Integer, Certain> certain = new HashMap<>();
  private final Map<Integer, List<Op>> byDeadline = new HashMap<>();

  /** The ops that precede the history, by the positions that stand for them in a witness. */
  private final Map<Integer, Op> prelude = new LinkedHashMap<>();

  /**
   * The resolution of an indeterminate operation.
   *
   * @param deadline the position of the completion that observed its effect; -1 if it is omitted
   * @param value the part of it that took effect, used as both its input and its result
   */
  private record Certain(int deadline, @Nullable Object value) {}

  public Certainty(History original) {
    this.original = original;
  }

  /** Adds a successful operation before all others. A witness shows its evidence instead. */
  public void beginWith(Op invocation, Op evidence) {
    Op first = invocation.withProcess(evidence.process()).withTime(original.time(0));
    prelude.put(evidence.index(), first);
    prelude.put(
        original.partner(evidence.index()),
        first.ok().withProcess(first.process()).withTime(first.time()));
  }

  /** Omits an operation that need not have taken effect. */
  public void leaveOut(Op invocation) {
    certain.put(invocation.index(), new Certain(-1, null));
  }

  /**
   * Records that {@code effect} of an operation took place before the position {@code deadline}.
   */
  public void happened(Op invocation, int deadline, @Nullable Object effect) {
    certain.put(invocation.index(), new Certain(deadline, effect));
    byDeadline
        .computeIfAbsent(deadline, any -> new ArrayList<>())
        .add(invocation.withValue(effect));
  }

  /** Checks the rewritten history, and returns the verdict with the positions of the original. */
  public Verdict judge(Checker checker) {
    var ops = new ArrayList<>(prelude.values());
    var places = new ArrayList<>(prelude.keySet());
    for (int at = 0; at < original.size(); at++) {
      for (Op begun : byDeadline.getOrDefault(at, List.of())) {
        int end = original.partner(begun.index());
        ops.add(begun.ok().withProcess(begun.process()).withTime(original.time(at)));
        places.add(end < 0 ? begun.index() : end);
      }
      Op op = original.get(at);
      Certain known = certain.get(op.type() == Type.INVOKE ? at : original.partner(at));
      if (known == null) {
        ops.add(op);
        places.add(at);
      } else if (known.deadline() >= 0 && op.type() == Type.INVOKE) {
        ops.add(op.withValue(known.value()));
        places.add(at);
      }
    }
    if (!prelude.isEmpty()) {
      // Operations that touch are concurrent.
      ops.subList(prelude.size(), ops.size()).replaceAll(op -> op.withTime(op.time() + 1));
    }
    return remapped(checker.judge(Reading.ofPlain(History.of(ops))), places);
  }

  private Verdict remapped(Verdict verdict, List<Integer> places) {
    var anomalies =
        verdict.anomalies().stream()
            .map(anomaly ->
                new Anomaly(
                    anomaly.name(),
                    anomaly.because(),
                    anomaly.witness().stream()
                        .map(op -> places.get(op.index()))
                        .distinct()
                        .sorted()
                        .map(original::get)
                        .toList(),
                    anomaly.argument(),
                    original.get(places.get(anomaly.breaks().index()))))
            .toList();
    var stats = new LinkedHashMap<String, @Nullable Object>(verdict.stats());
    if (stats.get("linearization") instanceof List<?> order) {
      stats.put("linearization", order.stream().map(at -> original(at, places)).toList());
    }
    if (stats.get("precedence") instanceof List<?> edges) {
      stats.put(
          "precedence",
          edges.stream()
              .map(edge -> ((List<?>) edge).stream().map(at -> original(at, places)).toList())
              .toList());
    }
    return new Verdict(
        verdict.validity(),
        anomalies,
        verdict.reason(),
        verdict.evidence(),
        stats,
        verdict.parts(),
        verdict.counts());
  }

  private static int original(@Nullable Object place, List<Integer> places) {
    return place instanceof Number number ? places.get(number.intValue()) : -1;
  }
}
