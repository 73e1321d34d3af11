package dev.ordeal.checkers.internal.audit;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.custom.Composite;
import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.internal.custom.Frames;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Confirms the verdict of a custom checker, as a probe confirms a fault. A violation must not be
 * due to the checker's state or to the type of a result, and a checker that has accepted a history
 * must reject some mutant of it. The conformance suite confirms the built-in checkers.
 */
public final class CheckerAudit {
  /** The name by which a workload declares that it has no checker. */
  public static final String NONE = "none";

  private final History history;

  /** The custom parts that have accepted the history. */
  private final List<Subject> accepting = new ArrayList<>();

  private boolean hasBuiltInPart;

  private CheckerAudit(History history) {
    this.history = history;
  }

  /** Returns whether the verdicts of a workload's checker need an audit. */
  public static boolean isNeeded(String name, Checker checker) {
    return !name.equals(NONE) && CustomCode.isIn(checker);
  }

  /** Returns a checker that audits each verdict of a workload's checker, if that is needed. */
  public static Checker around(String name, Checker checker) {
    return isNeeded(name, checker)
        ? history -> of(checker, history, checker.check(history))
        : checker;
  }

  /** Returns what remains of a checker's verdict on a history, within the current deadline. */
  public static Verdict of(Checker checker, History history, Verdict verdict) {
    var audit = new CheckerAudit(history);
    Verdict trusted = audit.withoutMistakes("", checker, verdict);
    return trusted.validity() == Validity.VALID ? trusted.withEvidence(audit.blindness()) : trusted;
  }

  /** Replaces the verdict of each part that has a mistake, and keeps those of the other parts. */
  private Verdict withoutMistakes(String name, Checker checker, Verdict verdict) {
    if (!CustomCode.isIn(checker)) {
      hasBuiltInPart = true;
      return verdict;
    } else if (checker instanceof Composite<?> composite) {
      var checkers = composite.parts();
      var parts = new LinkedHashMap<>(verdict.parts());
      parts.replaceAll((part, own) ->
          checkers.get(part) instanceof Checker inner ? withoutMistakes(part, inner, own) : own);
      boolean isSame =
          parts.keySet().stream().allMatch(part -> parts.get(part) == verdict.parts().get(part));
      return isSame ? verdict : Verdict.compose(parts);
    } else if (verdict.validity() == Validity.UNKNOWN) {
      return verdict;
    }
    var subject = new Subject(name, checker, verdict.stats().containsKey("model"));
    Optional<Verdict> mistake = KeptState.in(subject, history);
    if (mistake.isPresent()) {
      return mistake.get();
    } else if (verdict.validity() == Validity.INVALID) {
      return ResultTypes.mismatch(subject, history, verdict).orElse(verdict);
    }
    accepting.add(subject);
    return verdict;
  }

  /** Returns a finding if no part can fail, and otherwise names those that cannot. */
  private Evidence blindness() {
    var untested = new ArrayList<Obligation>();
    for (Subject subject : accepting) {
      Sensitivity.blindness(subject, history)
          .map(phrase ->
              Obligation.open(Obligation.Kind.CHECK, subject.name()).notApplicable("it " + phrase))
          .ifPresent(untested::add);
    }
    if (hasBuiltInPart || untested.size() < accepting.size() || untested.isEmpty()) {
      return Evidence.of(untested)
          .and(hasBuiltInPart || accepting.isEmpty() ? Evidence.none() : lossOfData());
    } else if (Deadline.current().isOver()) {
      return outOfTime();
    }
    String fix =
        accepting.getFirst().isModel()
            ? "the model compares call.output() if call.seen(), and that reads get what was written"
                + " to the same key"
            : "it compares all results, under the function names that the generator uses";
    String text = "The checker may be unable to fail: %s. Check that %s.";
    return Evidence.missing(
        Gap.Cause.CHECKER_UNCONFIRMED, "", text.formatted(untested.getFirst().detail(), fix));
  }

  /** A checker may accept a loss by design, as that of a cache does. */
  private Evidence lossOfData() {
    String text = "Loss of data: the checker also accepts empty results, as when %s.";
    var lines =
        Sensitivity.unnoticedLoss(accepting, history).map(loss -> text.formatted(loss.example()));
    return Evidence.noting(Evidence.NoteKind.UNTESTED, lines.stream().toList());
  }

  /** Returns the verdict of a checker that has thrown an exception. */
  public static Verdict ofFailure(Throwable thrown) {
    return Verdict.unknown(Gap.Cause.CHECKER_DEFECT, Frames.failure("the checker", thrown));
  }

  /** Returns the finding for an audit that has not ended in time. */
  public static Evidence outOfTime() {
    return Evidence.missing(
        Gap.Cause.CHECK_GAVE_UP,
        "",
        "The time for checking was over before the checker had rejected a changed history:"
            + " raise .stepTimeout(...).");
  }
}
