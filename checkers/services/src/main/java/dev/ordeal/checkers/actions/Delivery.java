package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.actions.internal.Action;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.actions.internal.Tracers;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * How the acknowledged actions reached one effect, which distinguishes a stall from a loss.
 *
 * <p>The effect has <em>stalled</em> if even actions of the final phase, which met no fault, wait
 * for it in vain. They may be only some of those actions, as when one partition has stalled. No
 * action that lacks a stalled effect is known to be lost. A system that has dropped a share of its
 * actions from the beginning has not stalled.
 */
final class Delivery {

  private final ActionHistory run;
  private final Observed observer;
  private final FinalWindow end;
  private final List<Action> acknowledged;

  /** The acknowledged actions of the final phase that have had half of the recovery time. */
  private final List<Action> finals;

  /** The entities with unknown actions that arrived before any of the final phase was seen to. */
  private final Set<Object> anonymous = new HashSet<>();

  /** The position of the first acknowledgement whose effect is missing, or 0. */
  private final int queueEnd;

  Delivery(ActionHistory run, Observed observer, FinalWindow end) {
    this.run = run;
    this.observer = observer;
    this.end = end;
    acknowledged = run.acknowledged(observer);
    finals =
        acknowledged.stream()
            .filter(one -> !isOfLoad(one) && one.last().time() <= end.halfway())
            .toList();
    queueEnd =
        acknowledged.stream()
            .filter(this::isMissing)
            .mapToInt(one -> one.last().index())
            .min()
            .orElse(0);
    observer.results().stream()
        .skip(Math.max(0, observer.before(end.heal()).size() - 1))
        .map(result -> observer.counts(result).keySet())
        .takeWhile(
            ids -> ids.stream().map(run::action).allMatch(one -> one == null || isOfLoad(one)))
        .forEach(anonymous::addAll);
    anonymous.removeIf(id -> run.entities().anonymous(id).isEmpty());
  }

  private boolean isOfLoad(Action action) {
    return action.invocation().index() < end.heal();
  }

  private long loadSize() {
    return acknowledged.stream().filter(this::isOfLoad).count();
  }

  private boolean isMissing(Action action) {
    return !observer.counts(observer.last()).containsKey(action.id());
  }

  private long backlog(Op result) {
    var ids = observer.counts(result).keySet().stream().filter(this::mayBeAhead);
    return run.entities().backlog(observer.declared(), ids);
  }

  /** Returns whether an entity may be of the load, or queued before the first missing action. */
  private boolean mayBeAhead(Object id) {
    Action action = run.action(id);
    return action == null
        ? anonymous.contains(id)
        : action.invocation().index() < Math.max(end.heal(), queueEnd);
  }

  /**
   * Returns whether older actions were seen to arrive until the end, as in a view that is rebuilt.
   */
  boolean isRefilling() {
    return end.isCutShort()
        || Trend.continues(Trend.improvements(observer, end, this::backlog), end);
  }

  /** Returns whether older actions may still have been arriving. */
  boolean isCatchingUp() {
    return Trend.isImproving(observer, end, this::backlog)
        || (observer.declared().rule().isRequired()
            && finals.stream().anyMatch(this::isMissing)
            && Trend.improvements(observer, end, this::backlog).stream()
                .anyMatch(time -> time > end.halfway()));
  }

  /**
   * Returns whether all of the newest actions wait: those of the final phase that have had the
   * time, or else the last two of the load and any later ones.
   */
  private boolean isTotal() {
    long load = loadSize();
    return (!finals.isEmpty() || load >= 2)
        && acknowledged.stream().skip(finals.isEmpty() ? load - 2 : load).allMatch(this::isMissing);
  }

  /**
   * Returns whether the run had faults, but the consumer was seen to run at most once before the
   * final heal, and left work for later.
   */
  boolean hasHardlyRunUnderFaults() {
    long atHeal = backlog(observer.after(end.heal()).get(0));
    var samples = observer.before(end.heal());
    long batches =
        LongStream.concat(samples.stream().mapToLong(this::backlog), LongStream.of(atHeal))
            .filter(size -> size < 0)
            .distinct()
            .limit(2)
            .count();
    boolean isSampled =
        samples.stream().anyMatch(sample -> run.faults().isActive(0, sample.time()));
    return observer.declared().rule() != Rule.COMPENSATION
        && run.faults().isActive(0, end.start())
        && (batches == 0 || (batches == 1 && isSampled))
        && backlog(observer.last()) < atHeal;
  }

  /** Returns the description of the stall, if the effect has stalled. */
  Optional<String> stall() {
    var waiting =
        acknowledged.stream()
            .dropWhile(one -> !isMissing(one) || observer.hasDropped(one.id()))
            .toList();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    Action first = waiting.get(0);
    long missing = waiting.stream().filter(this::isMissing).count();
    boolean isTotal = isTotal() || (missing == waiting.size() && finals.contains(first));
    boolean hasOnset =
        Math.pow(1 - (double) missing / waiting.size(), acknowledged.size() - waiting.size())
                < Thresholds.SIGNIFICANCE
            || run.lastPassedCheck() > 0
            || run.faults().isActive(first.invocation().time(), first.last().time());
    boolean lasts =
        missing > 1
            && finals.stream()
                .skip(Math.max(finals.size() / 2, finals.size() - Tracers.decisive(loadSize())))
                .anyMatch(this::isMissing);
    if (!isTotal && !(hasOnset && lasts)) {
      return Optional.empty();
    }
    var arrivals = Trend.improvements(observer, end, this::backlog);
    return Optional.of(
        ("%s %d of the %d actions acknowledged since %s lack it, and that backlog has not shrunk"
                + " since %s. The first of them ran %s%s")
            .formatted(
                isTotal ? "The effect has stalled:" : "The effect has stalled in part:",
                missing,
                waiting.size(),
                Notation.moment(first.last().time()),
                arrivals.isEmpty()
                    ? "the final heal"
                    : Notation.moment(arrivals.get(arrivals.size() - 1)),
                run.faults().during(first.invocation().time(), first.last().time()),
                run.faults()
                    .silences()
                    .map(names ->
                        ". The effect's consumer probably still waits on a connection that met "
                            + names)
                    .orElse("")));
  }
}
