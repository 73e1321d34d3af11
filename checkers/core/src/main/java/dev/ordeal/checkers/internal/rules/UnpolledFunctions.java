package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase;
import dev.ordeal.checkers.internal.facts.Requests;
import dev.ordeal.checkers.internal.progress.Liveness;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FaultWindows;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the functions that had stopped working without a fault, and that the final phase did not
 * invoke. The recovery time excuses nothing here, because no such function was given that time.
 *
 * <p>A function that the final phase did invoke, a <em>polled</em> one, stands in for them, but
 * only at the times when it failed too.
 */
final class UnpolledFunctions {
  private final History history;
  private final FaultWindows faults;
  private final FinalWindow window;

  UnpolledFunctions(FaultTimeline timeline, FinalWindow window) {
    this.history = timeline.history();
    this.faults = timeline.windows();
    this.window = window;
  }

  /**
   * Returns a finding for each such function among some requests.
   *
   * @param where what follows the function's name in a finding, such as {@code " on n1"}
   * @param isLegal whether the last failures of a function are acceptable
   */
  List<Gap> in(Requests requests, String where, Predicate<Requests> isLegal) {
    var polled = new ArrayList<Requests>();
    var stopped = new ArrayList<Requests>();
    for (Requests all : requests.by(history::f).values()) {
      if (all.last() > window.heal()) {
        polled.add(all.where(at -> at < window.heal() && isFaultFree(at)));
      } else if (all.hasSuccess()) {
        stopped.add(all.sinceSuccess().where(this::isFaultFree));
      }
    }
    return stopped.stream()
        .filter(failing -> !failing.isEmpty() && !isLegal.test(failing))
        .filter(failing -> unshared(failing, polled).size() >= Thresholds.CONSECUTIVE_FAILURES)
        .map(failing -> finding(failing, where))
        .toList();
  }

  /**
   * Selects the failures during which each polled function worked. If they lasted long, scattered
   * errors of a polled function do not count: only several in a row show that it was down too.
   */
  private Requests unshared(Requests failing, List<Requests> polled) {
    long length = faults.faultFreeUntil(failing.ended()) - faults.faultFreeUntil(failing.began());
    boolean isLasting = Liveness.isLasting(length, window);
    Requests unshared = failing;
    for (Requests other : polled) {
      Set<Integer> errors =
          isLasting
              ? consecutiveErrors(other.after(failing.first()), Thresholds.CONSECUTIVE_FAILURES)
              : consecutiveErrors(other, 1);
      int[] invocations = other.invocations().toArray();
      unshared = unshared.where(at -> adjacent(invocations, at).noneMatch(errors::contains));
    }
    return unshared;
  }

  /** Returns the invocations that are part of a series of at least this many errors. */
  private Set<Integer> consecutiveErrors(Requests requests, int fewest) {
    var errors = new HashSet<Integer>();
    var series = new ArrayDeque<Integer>();
    for (int at : requests.invocations().toArray()) {
      if (isError(requests.end(at))) {
        series.add(at);
      } else {
        series.clear();
      }
      if (series.size() == fewest) {
        errors.addAll(series);
        series.remove();
      }
    }
    return errors;
  }

  /** Returns the invocations just before and just after a position. */
  private static IntStream adjacent(int[] invocations, int position) {
    int next = -Arrays.binarySearch(invocations, position) - 1;
    return Arrays.stream(
        invocations, Math.max(0, next - 1), Math.min(invocations.length, next + 1));
  }

  /** A rejection is a regular response, and so does not show an outage. */
  private boolean isError(int end) {
    return history.type(end) != Op.Type.OK && history.cause(end) != FailureCause.REJECTED;
  }

  private boolean isFaultFree(int at) {
    return !faults.meet(history.time(at), history.time(at));
  }

  private Gap finding(Requests failing, String where) {
    String f = history.f(failing.first());
    String text =
        "%s was not seen to recover: it failed without an active fault, in %s. Retry it in the"
            + " final generator.";
    return new Gap(
        Gap.Cause.NO_SUCCESS, f, Phase.Part.END, text.formatted(f + where, failing.summary()));
  }
}
