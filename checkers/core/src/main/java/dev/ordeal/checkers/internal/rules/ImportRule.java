package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.Findings;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.vocabulary.ImportTraits;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.Assumption;
import dev.ordeal.history.formats.Mapping;
import dev.ordeal.history.internal.callers.Callers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Withdraws a verdict that may be due to how a file was read, and not to the system. A mistake in
 * the mapping can make a correct system look broken, for example if registers start at 0 and not as
 * nil, or if the client logs its errors in the field of the result.
 */
public final class ImportRule {
  private ImportRule() {}

  /** Checks the history of a file, and its other readings if the verdict could depend on them. */
  public static Verdict check(Mapping.Details file, Checker checker) {
    Verdict verdict = check(file.history(), file, checker);
    if (verdict.validity() == Validity.VALID
        && !file.callers().isEmpty()
        && ImportTraits.of(checker.vocabulary()).contains(Mapping.Trait.SESSIONS)) {
      Verdict other = checker.check(Callers.rejoined(file.history(), file.callers()));
      verdict = other.validity() == Validity.INVALID ? other : verdict;
    }
    return switch (verdict.validity()) {
      case VALID -> ofPass(verdict, file, checker);
      case INVALID -> ofViolation(verdict, file, checker);
      default ->
          isUnreadable(verdict)
              ? verdict.withEvidence(
                  Evidence.noting(
                      "--type translates a result, as in cas.0=false, acquire.nil=fail, or"
                          + " read.=nil for an empty text."))
              : ofUndecided(verdict, file, checker);
    };
  }

  /** Checks one reading of a file. Only the checker sees the marks of {@link Callers}. */
  private static Verdict check(History reading, Mapping.Details file, Checker checker) {
    var vocabulary = checker.vocabulary();
    boolean needsCallers =
        vocabulary.functions().isEmpty()
            || ImportTraits.of(vocabulary).contains(Mapping.Trait.PROCESSES);
    Verdict verdict = Drains.check(Callers.marked(reading, file.callers(), needsCallers), checker);
    if (file.callers().isEmpty()) {
      return verdict;
    }
    // The message about an unreadable op quotes it, with its mark.
    Verdict plain = isUnreadable(verdict) ? Drains.check(reading, checker) : verdict;
    return Findings.withOps(isUnreadable(plain) ? plain : verdict, Callers::unmarked);
  }

  private static boolean isUnreadable(Verdict verdict) {
    return verdict.validity() == Validity.UNKNOWN
        && verdict.evidence().causes().stream()
            .anyMatch(gap -> gap.cause() == Gap.Cause.UNREADABLE_HISTORY);
  }

  private static Verdict ofPass(Verdict verdict, Mapping.Details file, Checker checker) {
    var notes = new ArrayList<>(file.limitations());
    for (Assumption one : file.doubts()) {
      List<Validity> others = outcomes(one, other -> check(other, file, checker)).toList();
      if (others.contains(Validity.INVALID) || others.isEmpty()) {
        return undecided("the history is valid only if " + one.question());
      } else if (others.contains(Validity.UNKNOWN)) {
        notes.add("It was not checked whether " + one.question() + ".");
      }
    }
    notes.addAll(UpdateResults.notes(file.history(), checker.vocabulary()));
    return verdict.withEvidence(Evidence.noting(Evidence.NoteKind.LIMITATION, notes));
  }

  /** Names each assumption without which the history would be decided. */
  private static Verdict ofUndecided(Verdict verdict, Mapping.Details file, Checker checker) {
    var notes =
        file.doubts().stream()
            .filter(one ->
                outcomes(one, other -> check(other, file, checker))
                    .anyMatch(other -> other != Validity.UNKNOWN))
            .map(one -> "The history is undecided only if " + one.question() + ".")
            .toList();
    return verdict.withEvidence(Evidence.noting(Evidence.NoteKind.LIMITATION, notes));
  }

  private static Verdict ofViolation(Verdict verdict, Mapping.Details file, Checker checker) {
    var reads = new Reads(checker.vocabulary(), file.history());
    if (verdict.counts().containsKey("thin-air-read") && reads.areUnrelated()) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          "no read returned any value that was written, so the results are in another form or"
              + " field: compare them with --preview");
    }
    return Stream.of(
            file.assumptions().stream(),
            reads.noStatus().stream(),
            lastHeal(file.history()).stream())
        .flatMap(Function.identity())
        .filter(one ->
            outcomes(one, other -> check(other, file, checker)).noneMatch(Validity.INVALID::equals))
        .findFirst()
        .map(one -> undecided("the history is invalid only if " + one.question()))
        .orElseGet(() ->
            verdict.withEvidence(
                Evidence.noting(
                    Evidence.NoteKind.LIMITATION, Reentrancy.notes(file.history(), checker))));
  }

  /**
   * Another tool's {@code heal} may end only a partition, and so leave a fault that the file ends
   * with another function elsewhere. A trial's final heal has its settings as the input.
   */
  private static Optional<Assumption> lastHeal(History history) {
    int heal = FinalHeal.position(history).orElse(-1);
    if (heal < 0 || FinalHeal.in(history).isPresent()) {
      return Optional.empty();
    }
    // The function recover ends only the faults that have no heal of their own.
    History weaker =
        History.of(
            history.stream()
                .map(op ->
                    op.isNemesis() && EventCodec.mayHold(op.f(), RunEvent.HealAll.class)
                        ? new Op(
                            op.index(),
                            op.time(),
                            op.process(),
                            op.type(),
                            "recover",
                            op.value(),
                            op.error())
                        : op)
                .toList());
    return FaultTimeline.inferred(weaker).faults().stream()
        .filter(fault -> !fault.isHealed() && fault.id().isEmpty())
        .findFirst()
        .map(fault ->
            new Assumption(
                () -> Stream.of(weaker),
                "its last heal also ended the %s, which has a heal of its own: record that too"
                    .formatted(fault.kind())));
  }

  private static Stream<Validity> outcomes(Assumption assumption, Checker checker) {
    return assumption.otherwise().get().map(other -> checker.check(other).validity());
  }

  private static Verdict undecided(String question) {
    return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, question);
  }

  /**
   * Returns a verdict for registers whose initial value the user did not state. A violation is
   * withdrawn if the history suggests another value for a missing one, and is valid with that.
   *
   * @param startingAt returns the checker for registers with an initial value
   */
  public static Verdict withUnknownInitial(
      Verdict verdict, Reads reads, Function<@Nullable Object, Checker> startingAt) {
    if (verdict.validity() != Validity.INVALID) {
      return verdict;
    } else if (reads.showZeroButNoNil()
        && startingAt.apply(0L).check(reads.history()).validity() == Validity.VALID) {
      return undecided(
          "no read returned nil, and the history is valid if the registers start at 0: if they do,"
              + " use --initial 0, and otherwise --initial=nil");
    }
    return reads
        .noSentinel()
        .filter(one -> outcomes(one, startingAt.apply(null)).allMatch(Validity.VALID::equals))
        .map(one -> undecided(one.question()))
        .orElse(verdict);
  }
}
