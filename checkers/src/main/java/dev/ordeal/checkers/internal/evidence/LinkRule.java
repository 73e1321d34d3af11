package dev.ordeal.checkers.internal.evidence;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import java.util.ArrayList;
import java.util.List;

/** Decides whether the links of a run carried the real traffic and met their faults. */
public final class LinkRule {
  private LinkRule() {}

  /** Returns the obligations and findings about links. */
  public static Evidence check(RunFacts facts) {
    var agenda = Agenda.of(facts.timeline());
    var notes = new ArrayList<>(agenda.notes());
    if (facts.recorded().measurements().get("links") instanceof List<?> measured) {
      measured.forEach(note -> notes.add(String.valueOf(note)));
    }
    return Evidence.missing(agenda.gaps()).and(Evidence.noting(NoteKind.UNTESTED, notes));
  }
}
