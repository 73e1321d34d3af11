package dev.ordeal.results.report;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase.Part;
import dev.ordeal.checkers.TriggersOf;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Formats the part of a verdict that shows what the run really tested, and the hints on how to
 * close each evidence gap.
 */
final class EvidenceText {
  static final String MORE_TIME = "run for longer, or start the first fault earlier";

  private static final int NAME_WIDTH = 30;
  private static final int TRIGGER_WIDTH = 60;

  private EvidenceText() {}

  static String operations(Evidence evidence) {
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
  static String triggers(History history) {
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

  /** Returns a hint for each gap in the evidence. */
  static List<String> hints(Evidence evidence, String moreTime) {
    Set<String> hints = new LinkedHashSet<>();
    evidence
        .operations()
        .forEach(
            (f, tally) -> {
              if (tally.ok() == 0 && isMissed(evidence, f)) {
                String name = ValueText.escape(f, NAME_WIDTH);
                hints.add(
                    "check how the client implements "
                        + name
                        + ", and see its results in history.jsonl");
              }
            });
    boolean isUnappliedExplained =
        evidence.causes().stream()
            .map(Gap::cause)
            .anyMatch(cause -> cause == Gap.Cause.NO_TARGET || cause == Gap.Cause.FAILED_STEP);
    evidence.causes().forEach(gap -> hint(gap).ifPresent(hints::add));
    for (FaultTally tally : evidence.faults().values()) {
      if (!tally.unprobed().isEmpty()) {
        continue;
      }
      if (tally.applied() == 0) {
        if (!isUnappliedExplained) {
          hints.add(moreTime);
        }
      } else if (tally.bit() == 0) {
        hints.add(
            "check what the probe observed, and whether the backend really injects the fault");
      } else if (tally.inFlight() == 0) {
        hints.add("raise the concurrency or the rate, or make the faults last longer");
      }
    }
    return List.copyOf(hints);
  }

  /** Returns whether a gap names this function. An exempt function may fail without a gap. */
  private static boolean isMissed(Evidence evidence, String f) {
    return evidence.causes().stream().anyMatch(gap -> gap.function().equals(f));
  }

  private static Optional<String> hint(Gap gap) {
    return switch (gap.cause()) {
      case NOT_INVOKED -> Optional.of(hint(gap.part(), true));
      case NO_SUCCESS ->
          Optional.of(gap.part())
              .filter(part -> part != Part.ANYTIME)
              .map(part -> hint(part, false));
      case NOTHING_AFTER_FAULT ->
          Optional.of(
              "heal the fault, and keep the clients running until an operation succeeds again");
      case HARDLY_EXERCISED ->
          Optional.of(
              "leave more time between faults, or find out why clients do not recover; if this"
                  + " function is allowed to keep failing, use .expectsNothingOf(\""
                  + gap.function()
                  + "\")");
      case NODE_NOT_REACHED ->
          Optional.of("check the address that the connector uses for that node");
      case NODE_NOT_RECOVERED ->
          Optional.of(
              "read that node's log; if it is merely slow, raise .recovery(...) and retry until"
                  + " ok");
      case OVERLAPPING_FAULT ->
          Optional.of(
              "keep the two faults from overlapping: use Mix.of(...).or(...), a.then(b) or longer"
                  + " periods; a crash lasts until its node is ready again");
      case NO_TARGET ->
          Optional.of(
              gap.text().endsWith(" is down.") || gap.text().endsWith(" are down.")
                  ? "read the log of the node that is down, unless another fault killed it; if a"
                      + " service exits on errors by design, use Service.restartsOnExit()"
                  : "make sure that the nodes that the fault targets exist; to target the leader,"
                      + " configure .leader(...) on the backend");
      case FAILED_STEP ->
          Optional.of("fix the injection or heal that failed; the plan cannot continue without it");
      default -> Optional.empty();
    };
  }

  private static String hint(Part part, boolean isUntried) {
    return switch (part) {
      case ANYTIME -> "make the generator invoke that function, or do not require it to succeed";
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
              : "find out why the system does not recover, or allow more time with .recovery(...)";
    };
  }
}
