package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EndPhase;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.finalstate.FinalReads;
import dev.ordeal.checkers.internal.progress.EarlierPhase;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no transaction remains in doubt after the final heal. The {@code doubts} operation
 * returns {@code {txns [id ...]}}: the transactions whose outcome a node does not know.
 *
 * <p>If a node's last response still lists a transaction, the checker measures for how long after
 * the heal that node has listed it without interruption. It reports a violation in two cases:
 *
 * <ul>
 *   <li>That duration is at least one second, and also at least half of the time between the heal
 *       and the end of the history.
 *   <li>The recovery time is over, and that duration is at least the stability period, which is how
 *       long the final phase requires a state to persist.
 * </ul>
 *
 * <p>Any other transaction that is still in doubt makes the verdict inconclusive.
 */
final class DecidedTransactions implements Checker {
  private static final String DOUBTS = "doubts";

  /** The first and the last of a series of consecutive responses that list a transaction. */
  private record DoubtPeriod(Op first, Op last) {}

  @Override
  public Verdict check(History history) {
    if (history.invocations().noneMatch(at -> history.f(at).equals(DOUBTS))) {
      String skipped = "no client queried the nodes for in-doubt transactions";
      return Verdict.valid().withStats(Map.of("skipped", skipped));
    }
    var begin = EndPhase.begin(history);
    if (begin.isEmpty()) {
      return withoutEnd(history);
    }
    Op heal = history.get(begin.getAsInt());
    var last = reportedAfter(history, heal.index());
    if (last.isEmpty()) {
      return Verdict.unknown(
          Gap.Cause.FINAL_STATE_UNKNOWN,
          "no query for in-doubt transactions (doubts) succeeded after the final heal");
    }
    return judge(history, heal, last);
  }

  /**
   * Checks a history without a final heal. It passes if no fault is active and no doubt remains.
   */
  private Verdict withoutEnd(History history) {
    if (!EndPhase.isCalm(history)) {
      return EndPhase.untold("whether every transaction is decided");
    }
    return reportedAfter(history, -1).values().stream()
        .flatMap(periods -> periods.keySet().stream())
        .findFirst()
        .map(id -> EndPhase.untold("whether transaction " + id + ", still in doubt, is decided"))
        .orElseGet(() -> EarlierPhase.skippedUnlessFailed(history, this::check));
  }

  /** A retired process cannot poll again, so its responses count only if its node is known. */
  private static Map<String, Map<Object, DoubtPeriod>> reportedAfter(
      History history, int position) {
    var finals = new FinalReads(history, -1);
    var last = new TreeMap<String, Map<Object, DoubtPeriod>>();
    for (Op op : history.clientOps().filter(op -> op.index() > position).toList()) {
      String reader = finals.reader(op.process());
      if (op.type() == Type.INFO && !finals.namesNodes()) {
        last.remove(reader);
      } else if (op.type() == Type.OK && op.f().equals(DOUBTS)) {
        last.put(reader, periods(last.getOrDefault(reader, Map.of()), op));
      }
    }
    return last;
  }

  private static Map<Object, DoubtPeriod> periods(Map<Object, DoubtPeriod> before, Op completion) {
    var now = new LinkedHashMap<Object, DoubtPeriod>();
    for (Object id : ids(completion)) {
      DoubtPeriod known = before.get(id);
      now.put(id, new DoubtPeriod(known == null ? completion : known.first(), completion));
    }
    return now;
  }

  private static List<Object> ids(Op completion) {
    var ids = new ArrayList<Object>();
    if (completion.value() instanceof Map<?, ?> map && map.get("txns") instanceof List<?> txns) {
      txns.forEach(id -> ids.add(Objects.requireNonNullElse(id, "nil")));
    } else {
      ids.add("a response without txns: " + completion.value());
    }
    return ids;
  }

  private static Verdict judge(
      History history, Op heal, Map<String, Map<Object, DoubtPeriod>> last) {
    long half =
        Math.max(
            Thresholds.SHORTEST_DOUBT.toNanos(),
            (history.time(history.size() - 1) - heal.time()) / Thresholds.STUCK_DIVISOR);
    var anomalies = new ArrayList<Anomaly>();
    var finals = new FinalReads(history, Long.MAX_VALUE);
    int undecided = 0;
    for (var periods : last.entrySet()) {
      for (var period : periods.getValue().entrySet()) {
        Op first = period.getValue().first();
        Op end = period.getValue().last();
        long lasted = end.time() - first.time();
        boolean isOverdue = finals.isAtDeadline(end) && lasted >= finals.stability().toNanos();
        if (finals.isSlow() || (lasted < half && !isOverdue)) {
          undecided++;
        } else if (anomalies.isEmpty()) {
          anomalies.add(inDoubt(history, heal, period.getKey(), first, end));
        }
      }
    }
    var stats = new LinkedHashMap<String, @Nullable Object>();
    stats.put("asked", (long) last.size());
    stats.put("in-doubt", last.values().stream().mapToLong(Map::size).sum());
    if (!anomalies.isEmpty()) {
      return Verdict.of(anomalies).withStats(stats);
    }
    if (undecided > 0) {
      return Verdict.unknown(
              Gap.Cause.FINAL_STATE_UNKNOWN,
              undecided + " transactions were still in doubt when the run ended")
          .withStats(stats);
    }
    String reason = last.size() + " nodes or clients report no transaction in doubt";
    return new Verdict(Validity.VALID, List.of(), reason, Evidence.none(), stats, Map.of());
  }

  private static Anomaly inDoubt(History history, Op heal, Object id, Op first, Op last) {
    return new Anomaly(
        "in-doubt-for-ever",
        "transaction %s is in doubt at p%d's node from %s to %s, after the final heal"
            .formatted(
                id, first.process(), Notation.moment(first.time()), Notation.moment(last.time())),
        List.of(heal, history.invocation(first), first, history.invocation(last), last).stream()
            .distinct()
            .sorted(Comparator.comparingInt(Op::index))
            .toList());
  }
}
