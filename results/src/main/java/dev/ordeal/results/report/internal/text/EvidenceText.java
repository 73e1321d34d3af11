package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.timeline.TriggersOf;
import dev.ordeal.history.History;
import dev.ordeal.results.report.internal.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Formats the part of a verdict that shows what the run really tested, and the hints on how to
 * close each evidence gap.
 */
public final class EvidenceText {

  private static final int NAME_WIDTH = 30;
  private static final int TRIGGER_WIDTH = 60;

  private EvidenceText() {}

  public static String operations(Evidence evidence) {
    var texts = new ArrayList<String>();
    for (Map.Entry<String, Tally> entry : evidence.operations().entrySet()) {
      Tally tally = entry.getValue();
      texts.add(
          ValueText.escape(entry.getKey(), NAME_WIDTH)
              + ": "
              + tally.ok()
              + " ok"
              + (tally.fail() == 0 ? "" : ", " + tally.fail() + " fail")
              + (tally.info() == 0 ? "" : ", " + tally.info() + " info"));
    }
    return texts.isEmpty() ? "none" : String.join("; ", texts);
  }

  /** Formats the triggers of the plan and when they fired; empty if the plan has none. */
  public static String triggers(History history) {
    var texts = new ArrayList<String>();
    for (var trigger : TriggersOf.history(history)) {
      if (trigger.when().startsWith("sweep ")) {
        // The last wait of a sweep never fires, and the "points:" line reports its coverage.
        continue;
      }
      int hits = trigger.hits().size();
      var came =
          hits == 0
              ? "never fired"
              : "fired " + hits + " of " + trigger.watched() + " times, " + times(trigger.hits());
      texts.add(ValueText.escape(trigger.when(), TRIGGER_WIDTH) + ": " + came);
    }
    return String.join("; ", texts);
  }

  private static String times(List<Long> hits) {
    var first = "at " + OpLines.seconds(hits.get(0));
    return hits.size() == 1
        ? first
        : "first " + first + ", last " + OpLines.seconds(hits.get(hits.size() - 1)).strip();
  }

  /** Returns the hints for these findings: that of each code, or a more specific one. */
  public static List<String> hints(List<Gap> findings, String moreTime) {
    return findings.stream()
        .map(gap -> hint(gap, moreTime))
        .filter(hint -> !hint.isEmpty())
        .distinct()
        .toList();
  }

  private static String hint(Gap gap, String moreTime) {
    String usual = gap.cause().hint();
    String name = gap.function().isEmpty() ? gap.subject() : gap.function();
    String function = ValueText.escape(name, NAME_WIDTH);
    return switch (gap.cause()) {
      case NOT_INVOKED, NO_SUCCESS -> hintInPhase(gap, function);
      case HARDLY_EXERCISED ->
          usual
              + "; if this function is allowed to keep failing, use .expectsNothingOf(\""
              + function
              + "\")";
      case FAULT_NOT_APPLIED -> moreTime;
      default -> usual;
    };
  }

  private static String hintInPhase(Gap gap, String function) {
    boolean isUntried = gap.cause() == Gap.Cause.NOT_INVOKED;
    return switch (gap.part()) {
      case ANYTIME ->
          isUntried ? gap.cause().hint() : gap.cause().hint().replace("that function", function);
      case BEFORE -> "start the first fault later";
      case DURING ->
          isUntried
              ? "make sure that the fault is injected, make it last longer, or raise the rate"
              : "if the system may be unavailable during that fault by design, do not require"
                  + " success then";
      case AFTER ->
          isUntried
              ? "heal the faults earlier, or run for longer"
              : "leave more time between faults, or find out why the system does not recover";
      case END ->
          isUntried
              ? "add a final generator to the workload"
              : "find out why it does not recover, or raise .recovery(...)";
    };
  }
}
