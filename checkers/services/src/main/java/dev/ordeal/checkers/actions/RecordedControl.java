package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.internal.fields.PlainFields;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The control at the end of a history. It also collects which control the checks need. */
final class RecordedControl {
  private final List<String> openLists;
  private final RunEvent.Control result;
  private final Optional<List<String>> formerBackground;
  private Optional<Need> need = Optional.empty();
  private Set<Symptom> accepted = Set.of();

  RecordedControl(History history) {
    openLists =
        Events.all(history, RunEvent.RunControl.class)
            .flatMap(one -> one.event().openLists().stream())
            .toList();
    result =
        Events.all(history, RunEvent.Control.class)
            .map(Events.Recorded::event)
            .findFirst()
            .orElse(RunEvent.Control.missing("the history has none"));
    int heal = FinalHeal.position(history).orElse(-1);
    formerBackground =
        heal < 0
            ? Optional.empty()
            : EventCodec.formerBackground(history.get(history.partner(heal)));
  }

  /** Returns the summary of a control's history, with one entry for each usable observer. */
  static Map<String, Object> summary(ActionHistory control) {
    var summary = new LinkedHashMap<String, Object>();
    FinalWindow end = control.end().filter(any -> control.objection().isEmpty()).orElse(null);
    for (Observed observer : control.observers()) {
      if (end != null
          && !observer.declared().rule().isInvariant()
          && !control.baseline(observer).isEmpty()
          && !observer.after(end.heal()).isEmpty()) {
        summary.put(observer.declared().name(), ControlRows.of(control, observer, end).plain());
      }
    }
    return summary;
  }

  /** Sets the anomalies that the user accepts. The shortest control suffices for those. */
  void accept(Set<Symptom> symptoms) {
    accepted = symptoms;
  }

  boolean isAccepted(Symptom symptom) {
    return accepted.contains(symptom) || accepted.contains(new Symptom(symptom.anomaly(), ""));
  }

  /** Returns whether the last result of an observer may have been cut off by a limit. */
  boolean isOpenList(Observed observer) {
    return openLists.contains(observer.declared().name());
  }

  /** Returns what an observer showed in the control, and records how long that has to be. */
  Optional<ControlRows> rows(Observed observer, Need least) {
    need = need.map(least::and).or(() -> Optional.of(least));
    return PlainFields.lenient(result.summary())
        .maybeObject(observer.declared().name())
        .map(ControlRows::read);
  }

  /**
   * Returns whether a run of format 14 had control sessions, and none had an observer's foreign
   * rows. That format does not record enough to compare rows one for one.
   */
  boolean wasFreeOfForeignRows(Observed observer) {
    String prefix = observer.declared().name() + ": ";
    return formerBackground
        .filter(kinds -> kinds.stream().noneMatch(kind -> kind.startsWith(prefix)))
        .isPresent();
  }

  /** Returns a clause on why {@link #rows} is empty. */
  String whyMissing() {
    return (result.folder().isEmpty()
            ? "there is no fault-free control, because "
            : "the fault-free control " + result.folder() + " is unusable, because ")
        + (result.problem().isEmpty() ? "the observer failed in it" : result.problem());
  }

  Optional<Need> need() {
    return need;
  }
}
