package dev.ordeal.checkers.internal.audit;

import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.audit.Mutants.Mutant;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Optional;

/** Finds out whether a checker that has accepted a history can reject anything. */
final class Sensitivity {
  private Sensitivity() {}

  /**
   * Returns a phrase that begins with a verb, unless the checker rejects a mutant. The beginning of
   * the history is tried first, so that the usual cost does not grow with the run.
   */
  static Optional<String> blindness(Subject subject, History history) {
    History sample = Subject.sampleOf(history);
    boolean isShownBySample =
        sample.size() < history.size()
            && !rejects(subject, sample)
            && accepted(subject, sample).isEmpty();
    return isShownBySample ? Optional.empty() : accepted(subject, history);
  }

  /** Returns a mutant in which the system has lost its data, if all of the checkers accept that. */
  static Optional<Mutant> unnoticedLoss(List<Subject> subjects, History history) {
    History sample = Subject.sampleOf(history);
    boolean isShownBySample =
        sample.size() < history.size()
            && Mutants.forgetful(sample).stream()
                .anyMatch(loss ->
                    subjects.stream()
                        .anyMatch(one -> rejects(one, loss.history()) && !rejects(one, sample)));
    return isShownBySample
        ? Optional.empty()
        : Mutants.forgetful(history)
            .filter(loss -> subjects.stream().allMatch(one -> one.accepts(loss.history())));
  }

  private static Optional<String> accepted(Subject subject, History history) {
    int count = 0;
    String example = "";
    for (var candidate : Mutants.of(history, subject.isModel())) {
      if (Deadline.current().isOver()) {
        break;
      }
      Mutant mutant = candidate.get().orElse(null);
      if (mutant == null) {
        continue;
      } else if (rejects(subject, mutant.history())) {
        return Optional.empty();
      }
      example = count++ == 0 ? ", such as one in which " + mutant.example() : example;
    }
    return Optional.of("rejected none of %d changed histories%s".formatted(count, example));
  }

  /** A search that exhausts its memory or its steps has found no way to accept the history. */
  private static boolean rejects(Subject subject, History history) {
    try {
      return subject
          .check(history)
          .filter(verdict -> verdict.validity() == Validity.INVALID || isExhausted(verdict))
          .isPresent();
    } catch (AssertionError _) {
      return true;
    }
  }

  private static boolean isExhausted(Verdict verdict) {
    return !Deadline.current().isOver()
        && verdict.evidence().causes().stream()
            .anyMatch(gap -> gap.cause() == Gap.Cause.CHECK_GAVE_UP);
  }
}
