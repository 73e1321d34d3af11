package dev.ordeal.checkers;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Locates the final phase of a history, which begins when all faults have been healed. Some
 * guarantees, such as liveness, can only be checked in that phase.
 *
 * <p>A trial marks the beginning of the phase with the nemesis op {@code heal}. That op is missing
 * from histories of other tools, and from histories of trials that were killed. If such a history
 * has no faults, or all its faults were healed, no final phase is needed. Otherwise the history
 * does not show whether the system would have recovered.
 */
public final class EndPhase {
  private EndPhase() {}

  /**
   * Returns the position in the history at which the final phase begins: the completion of the
   * nemesis op that heals all faults. Returns empty if there is no such op, or if another fault
   * follows it.
   */
  public static OptionalInt begin(History history) {
    return FinalHeal.position(history);
  }

  /**
   * Returns the {@code ok} completions of the client operations of function {@code f} that were
   * invoked after the given position.
   */
  public static Stream<Op> oks(History history, int after, String f) {
    return IntStream.range(after + 1, history.size())
        .filter(at -> history.type(at) == Type.OK && history.f(at).equals(f))
        .filter(at -> history.process(at) != Op.NEMESIS && history.partner(at) > after)
        .mapToObj(history::get);
  }

  /**
   * Returns whether no fault is active at the end of the history. That is the case if a heal of its
   * own kind has ended each fault, and no op of the nemesis is in flight.
   */
  public static boolean isCalm(History history) {
    for (int at = history.size() - 1; at >= 0; at--) {
      if (history.process(at) == Op.NEMESIS && !EventCodec.isMark(history.f(at))) {
        return history.type(at) == Type.INFO
            && FaultTimeline.inferred(history).faults().stream().allMatch(AppliedFault::isHealed);
      }
    }
    return true;
  }

  /**
   * Returns a copy of a history with a marker that the run was interrupted. With this marker, an
   * operation that never succeeded in the final phase is not a violation, because it might have
   * succeeded with more time. A history without a final phase is returned unchanged.
   */
  public static History brokenOff(History history) {
    if (begin(history).isEmpty()) {
      return history;
    }
    var cut = History.builder();
    history.forEach(cut::add);
    long last = history.time(history.size() - 1);
    cut.add(new RunEvent.BreakOff().op().withProcess(Op.NEMESIS).withTime(last));
    return cut.build();
  }

  /**
   * Returns a valid verdict that records that a check of the final phase was skipped. Use it for a
   * history that has no final phase and needs none, because there is no fault to recover from.
   */
  public static Verdict skipped() {
    return Verdict.valid().withStats(Map.of("skipped", "the history has no final heal"));
  }

  /**
   * Returns an unknown verdict that explains that a guarantee could not be checked, because the
   * history ends before its final phase.
   *
   * @param what the open question, such as {@code whether every client gets the lock}
   */
  public static Verdict untold(String what) {
    return Verdict.unknown(
        Gap.Cause.FINAL_STATE_UNKNOWN,
        what
            + " can only be decided after the final heal, but the history ends before it: let the"
            + " trial run to its end");
  }
}
