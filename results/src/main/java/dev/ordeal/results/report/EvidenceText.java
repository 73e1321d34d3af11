package dev.ordeal.results.report;

import dev.ordeal.checkers.Availability.Spell;
import dev.ordeal.checkers.Availability.Tries;
import dev.ordeal.checkers.AvailabilityOf;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.FaultTally;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Phase.Part;
import dev.ordeal.checkers.TriggersOf;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a verdict rests on, in numbers, and what would mend what is missing. */
final class EvidenceText {
  static final String MORE_TIME = "run for longer, or let the first fault come sooner";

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

  /**
   * Which share of the requests succeeded while each kind of fault was in force; empty if there was
   * one kind, for the storm tells of all together.
   */
  static String served(Evidence evidence, History history, Map<String, String> faultKinds) {
    if (evidence.faults().size() < 2) {
      return "";
    }
    var byKind = new LinkedHashMap<String, Tries>();
    for (Spell spell : AvailabilityOf.history(history, faultKinds).spells()) {
      byKind.merge(spell.kind(), spell.of(Set.of()), Tries::plus);
    }
    if (byKind.size() < 2) {
      return "";
    }
    return byKind.entrySet().stream()
        .filter(kind -> kind.getValue().tried() > 0)
        .map(kind -> ValueText.escape(kind.getKey(), NAME_WIDTH) + " " + share(kind.getValue()))
        .collect(Collectors.joining("; "));
  }

  private static String share(Tries tries) {
    return String.format(Locale.ROOT, "%.1f %%", 100.0 * tries.ok() / tries.tried());
  }

  /** What the plan waited for, and whether and when it came; empty if it waited for nothing. */
  static String triggers(History history) {
    var texts = new ArrayList<String>();
    for (var trigger : TriggersOf.history(history)) {
      int hits = trigger.hits().size();
      var came =
          hits == 0
              ? "never hit"
              : "hit " + hits + " of " + trigger.watched() + ", " + times(trigger.hits());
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

  /** What to do about each thing that the numbers show to be missing. */
  static List<String> cures(Evidence evidence, String moreTime) {
    Set<String> cures = new LinkedHashSet<>();
    evidence
        .operations()
        .forEach(
            (f, tally) -> {
              if (tally.ok() == 0 && isMissed(evidence, f)) {
                String name = ValueText.escape(f, NAME_WIDTH);
                cures.add("look at the client's " + name + ", and at its answers in history.jsonl");
              }
            });
    boolean isUnappliedExplained =
        evidence.causes().stream()
            .map(Gap::cause)
            .anyMatch(cause -> cause == Gap.Cause.NO_TARGET || cause == Gap.Cause.FAILED_STEP);
    evidence.causes().forEach(gap -> hint(gap).ifPresent(cures::add));
    for (FaultTally tally : evidence.faults().values()) {
      if (!tally.unprobed().isEmpty()) {
        continue;
      }
      if (tally.applied() == 0) {
        if (!isUnappliedExplained) {
          cures.add(moreTime);
        }
      } else if (tally.bit() == 0) {
        cures.add("look at what the probe saw, and whether the backend does what it was asked");
      } else if (tally.inFlight() == 0) {
        cures.add("raise the concurrency or the rate, or let faults last longer");
      }
    }
    return List.copyOf(cures);
  }

  /** What is exempt may fail without being missed. */
  private static boolean isMissed(Evidence evidence, String f) {
    return evidence.causes().stream().anyMatch(gap -> gap.function().equals(f));
  }

  private static Optional<String> hint(Gap gap) {
    return switch (gap.cause()) {
      case NOT_INVOKED -> Optional.of(cure(gap.part(), true));
      case NO_SUCCESS ->
          Optional.of(gap.part())
              .filter(part -> part != Part.ANYTIME)
              .map(part -> cure(part, false));
      case NOTHING_AFTER_FAULT ->
          Optional.of("heal the fault, and let clients go on until something succeeds again");
      case HARDLY_EXERCISED ->
          Optional.of(
              "leave more time between faults, or find out why clients do not recover; if it may"
                  + " keep failing: .expectsNothingOf(\""
                  + gap.function()
                  + "\")");
      case NODE_NOT_REACHED ->
          Optional.of("check the address that the connector uses for that node");
      case NODE_NOT_RECOVERED ->
          Optional.of(
              "read that node's log; if it is only slow, raise .recovery(...) and retry until ok");
      case OVERLAPPING_FAULT ->
          Optional.of(
              "give that fault time without the other: Mix.of(...).or(...), a.then(b), or longer"
                  + " periods; a crash lasts until its node is ready again");
      case NO_TARGET ->
          Optional.of(
              "see that there are such nodes; the backend is told who leads by .leader(...)");
      case FAILED_STEP ->
          Optional.of("fix the injection or heal that failed; the plan cannot go on without it");
      case INTERRUPTED, OTHER -> Optional.empty();
    };
  }

  private static String cure(Part part, boolean isUntried) {
    return switch (part) {
      case ANYTIME -> "let the generator invoke it, or do not expect it";
      case BEFORE -> "let the first fault come later";
      case DURING ->
          isUntried
              ? "let the fault come, last longer, or raise the rate"
              : "if the system may be unavailable then by design, do not expect it there";
      case AFTER ->
          isUntried
              ? "let faults end sooner, or run for longer"
              : "leave the system more time between faults, or look why it does not come back";
      case END ->
          isUntried
              ? "give the workload a final generator"
              : "look why the system does not come back, or leave it more time: .recovery(...)";
    };
  }
}
