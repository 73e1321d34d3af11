package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence.Span;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.recovery.Availability.Sequel;
import dev.ordeal.checkers.internal.recovery.Availability.Spell;
import dev.ordeal.checkers.internal.recovery.AvailabilityMeter;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Reports faults during which no operation succeeded.
 *
 * <p>A safe system may be unavailable during a fault. If the system served clients again
 * afterwards, those results were checked, so the outage is only mentioned in a note. If nothing
 * succeeded afterwards either, the run does not show that the system tolerated the fault, which is
 * reported as an evidence gap.
 */
final class Standstills {
  private static final String NOTHING_SHOWN = "No operation succeeded after ";
  private static final String NOTHING_REQUESTED = "No operation was invoked after ";

  private final Map<String, List<Spell>> kinds = new LinkedHashMap<>();

  /**
   * When each fault had taken effect, if clients invoked operations while it was being injected.
   */
  private final Map<Spell, Long> slowInjections = new IdentityHashMap<>();

  Standstills(FaultTimeline timeline, Set<String> exempt) {
    var faults = timeline.faults().iterator();
    History history = timeline.history();
    for (Spell window : AvailabilityMeter.measure(timeline, exempt).spells()) {
      kinds.computeIfAbsent(window.kind(), none -> new ArrayList<>()).add(window);
      AppliedFault fault = faults.next();
      if (window.sequel() != Sequel.SUCCESS
          && IntStream.range(fault.began().position(), fault.applied().position())
              .anyMatch(
                  at -> history.type(at) == Op.Type.INVOKE && Observers.isLoad(history, at))) {
        slowInjections.put(window, fault.applied().time());
      }
    }
  }

  /** Returns the words that follow "after" for a fault. */
  private String moment(String kind, Spell window) {
    String fault = kind + " " + words(window.span());
    Long applied = slowInjections.get(window);
    return applied == null
        ? fault
        : Notation.moment(applied) + ", when " + fault + " had taken effect";
  }

  /**
   * Returns a gap for each kind of fault after which nothing succeeded. If the system tolerated
   * earlier faults of the kind, the last one counts only if clients continued after its heal.
   * Otherwise the history merely ends during that fault.
   */
  List<Gap> gaps() {
    var gaps = new ArrayList<Gap>();
    kinds.forEach((kind, spells) -> {
      Spell first = spells.get(0);
      Spell last = spells.get(spells.size() - 1);
      if (first.sequel() == Sequel.CUT_OFF || first.sequel() == Sequel.FAILURE) {
        gaps.add(gap(kind, first, "so the run does not show that the system tolerates this fault"));
      } else if (last.sequel() == Sequel.FAILURE) {
        gaps.add(gap("the last " + kind, last, "so the system never recovered"));
      }
    });
    return gaps;
  }

  private Gap gap(String kind, Spell window, String consequence) {
    return Gap.of(
        Gap.Cause.NOTHING_AFTER_FAULT,
        window.kind(),
        NOTHING_SHOWN + moment(kind, window) + ", " + consequence + error(window) + ".");
  }

  /** Returns a gap for each kind of fault after which no operation was invoked. */
  List<Gap> silences(Set<String> momentary) {
    return kinds.entrySet().stream()
        .filter(kind -> kind.getValue().get(0).sequel() == Sequel.SILENCE)
        .filter(kind -> !momentary.contains(kind.getKey()))
        .map(kind ->
            NOTHING_REQUESTED
                + moment(kind.getKey(), kind.getValue().get(0))
                + ", so the run does not show that the system tolerates this fault.")
        .map(text -> new Gap(Gap.Cause.NOTHING_AFTER_FAULT, text))
        .toList();
  }

  /**
   * Returns a note for each of the given kinds, which overlapped no operation, if an operation
   * succeeded later.
   */
  List<String> unmet(Set<String> some) {
    return kinds.entrySet().stream()
        .filter(kind -> some.contains(kind.getKey()))
        .map(kind -> kind.getValue().get(0))
        .filter(window -> window.sequel() == Sequel.SUCCESS)
        .map(window ->
            "No client operation was in flight during "
                + window.kind()
                + " "
                + words(window.span())
                + ".")
        .toList();
  }

  /**
   * Returns a note for each kind of fault during which nothing succeeded, if something did later.
   */
  List<String> notes() {
    var notes = new ArrayList<String>();
    kinds.forEach((kind, spells) -> {
      var unsuccessful = spells.stream().filter(window -> window.of(Set.of()).isInVain()).toList();
      if (!unsuccessful.isEmpty() && spells.get(0).sequel() == Sequel.SUCCESS) {
        notes.add(note(kind, unsuccessful, spells.size()));
      }
    });
    return notes;
  }

  private static String note(String kind, List<Spell> unsuccessful, int all) {
    Spell first = unsuccessful.get(0);
    int tried = first.of(Set.of()).tried();
    String during =
        all == 1
            ? "the " + kind + " fault"
            : "%d of %d %s faults".formatted(unsuccessful.size(), all, kind);
    String when = unsuccessful.size() == 1 ? " %s:" : ". During the first of these %s,";
    return "No operation succeeded during "
        + during
        + when.formatted(words(first.span()))
        + " "
        + tried
        + (tried == 1 ? " was" : " were")
        + " attempted"
        + error(first)
        + ".";
  }

  private static String error(Spell window) {
    return window.error().isEmpty() ? "" : "; " + window.error().replaceAll("[.\\s]+$", "");
  }

  private static String words(Span span) {
    Optional<String> to = span.to().map(Standstills::seconds);
    return "(" + seconds(span.from()) + to.map(end -> " to " + end).orElse(", never healed") + ")";
  }

  private static String seconds(Duration time) {
    return Notation.moment(time.toNanos());
  }
}
