package dev.ordeal.checkers;

import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.timeline.internal.shared.PlanMarks;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.shared.FinalHeal;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The end of a history, after all faults were healed: what some promises are about.
 *
 * <p>A trial marks where it begins by {@code heal}. Histories of other tools, and of trials that
 * were killed, have no such mark. Where no fault was injected, or each was taken back, there is
 * nothing to come back from; else nobody can tell what would have been.
 */
public final class EndPhase {
  private static final String BREAKS_OFF = "break-off";

  /** How other tools name what ends a fault. */
  private static final Pattern ENDS =
      Pattern.compile("(heal|stop|end|recover|resume|restart|reset|repair|restore|undo)\\b.*");

  private EndPhase() {}

  /** The position of the completion that heals for good, if no fault comes after it. */
  public static OptionalInt begin(History history) {
    return FinalHeal.position(history);
  }

  /** The completions that are ok of what clients invoked after a position. */
  public static Stream<Op> oks(History history, int after, String f) {
    return IntStream.range(after + 1, history.size())
        .filter(at -> history.type(at) == Type.OK && history.f(at).equals(f))
        .filter(at -> history.process(at) != Op.NEMESIS && history.partner(at) > after)
        .mapToObj(history::get);
  }

  /** Whether no fault was injected, or the last thing that the nemesis did was to end one. */
  public static boolean isCalm(History history) {
    for (int at = history.size() - 1; at >= 0; at--) {
      if (history.process(at) == Op.NEMESIS && !PlanMarks.isMark(history.f(at))) {
        return history.type(at) == Type.INFO && ends(history, at) && !hasActiveFault(history);
      }
    }
    return true;
  }

  /** Faults with an id are healed one by one, so the last heal may have left others active. */
  private static boolean hasActiveFault(History history) {
    return FaultTimeline.inferred(history).faults().stream()
        .anyMatch(fault -> !fault.id().isEmpty() && !fault.isHealed());
  }

  /** Who kills processes ends that by a start; to others it is the start of a fault. */
  private static boolean ends(History history, int at) {
    String f = history.f(at);
    return ENDS.matcher(f).matches()
        || f.equals("start") && history.last(Type.INFO, "kill").filter(Op::isNemesis).isPresent();
  }

  /**
   * The same history, told as one that breaks off: what clients had not yet done in its end phase
   * convicts nobody, for they may have had time left.
   */
  public static History brokenOff(History history) {
    if (begin(history).isEmpty()) {
      return history;
    }
    var cut = History.builder();
    history.forEach(cut::add);
    long last = history.time(history.size() - 1);
    cut.add(new Op(history.size(), last, Op.NEMESIS, Type.INVOKE, BREAKS_OFF, null, null));
    return cut.build();
  }

  /** The verdict on a promise of the end where there was nothing to come back from. */
  public static Verdict skipped() {
    return Verdict.valid().withStats(Map.of("skipped", "the history has no heal mark"));
  }

  /**
   * The verdict on a promise that nothing but the end shows, for a history that has none.
   *
   * @param what what cannot be told, as in {@code whether everybody gets the lock}
   */
  public static Verdict untold(String what) {
    return Verdict.unknown(
        what
            + " only shows after the final heal, and the history ends before it: let the trial run"
            + " to its end");
  }
}
