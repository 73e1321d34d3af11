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
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.history.internal.callers.Callers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a verdict is due to how a file was read, and not to the system. A mistake in
 * the mapping can make a correct system look broken, for example if registers start at 0 and not as
 * nil, or if the client logs its errors in the field of the result.
 *
 * <p>A misread op need not be in the witness that it causes, as a write that seems to have failed
 * shows. So the file is checked again without the assumption. If that proves no violation, the
 * doubt concerns all ops; otherwise there is none.
 */
public final class ImportRule {
  private ImportRule() {}

  /**
   * Checks the history of a file, and its other readings if the verdict could depend on them.
   *
   * @param ofReading returns the judge's verdict on one reading; see {@link #check}
   */
  public static Ruling review(Mapping.Details file, Checker checker, Checker ofReading) {
    Verdict verdict = ofReading.check(file.history());
    if (verdict.validity() == Validity.VALID
        && !file.callers().isEmpty()
        && ImportTraits.of(checker.vocabulary()).contains(Mapping.Trait.SESSIONS)) {
      Verdict other = checker.check(Callers.rejoined(file.history(), file.callers()));
      verdict = other.validity() == Validity.VALID ? verdict : other;
    }
    return switch (verdict.validity()) {
      case VALID -> new Ruling(ofPass(verdict, file, checker, ofReading));
      case INVALID -> ofViolation(verdict, file, checker, ofReading);
      case UNKNOWN -> new Ruling(verdict.withEvidence(ofUndecided(verdict, file, ofReading)));
    };
  }

  /** Checks one reading of a file. Only the checker sees the marks of {@link Callers}. */
  public static Ruling check(History reading, Mapping.Details file, Checker checker) {
    var vocabulary = checker.vocabulary();
    boolean needsCallers =
        vocabulary.functions().isEmpty()
            || ImportTraits.of(vocabulary).contains(Mapping.Trait.PROCESSES);
    Ruling marked = Drains.check(Callers.marked(reading, file.callers(), needsCallers), checker);
    if (file.callers().isEmpty()) {
      return marked;
    }
    // The message about an unreadable op quotes it, with its mark.
    Ruling plain = isUnreadable(marked.found()) ? Drains.check(reading, checker) : marked;
    Ruling ruling = isUnreadable(plain.found()) ? plain : marked;
    return new Ruling(Findings.withOps(ruling.found(), Callers::unmarked), ruling.doubts());
  }

  private static boolean isUnreadable(Verdict verdict) {
    return verdict.validity() == Validity.UNKNOWN
        && verdict.evidence().causes().stream()
            .anyMatch(gap -> gap.cause() == Gap.Cause.UNREADABLE_HISTORY);
  }

  /** A file is valid only if each of its other readings is known, and valid too. */
  private static Verdict ofPass(
      Verdict verdict, Mapping.Details file, Checker checker, Checker ofReading) {
    for (Assumption guess : file.doubts()) {
      List<Validity> others = outcomes(guess, ofReading).distinct().toList();
      if (!others.equals(List.of(Validity.VALID)) && !isForced(guess, file, checker)) {
        String text =
            others.equals(List.of(Validity.UNKNOWN))
                ? "the history is known to be valid only if "
                : "the history is valid only if ";
        return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, text + guess.question());
      }
    }
    var notes = new ArrayList<>(file.limitations());
    notes.addAll(UpdateResults.notes(file.history(), checker.vocabulary()));
    return verdict.withEvidence(Evidence.noting(Evidence.NoteKind.LIMITATION, notes));
  }

  /** Returns whether only the assumed reading has the operations that the checker declares. */
  private static boolean isForced(Assumption guess, Mapping.Details file, Checker checker) {
    Predicate<History> fits = reading -> checker.vocabulary().read(reading).isUnderstood();
    List<History> others = guess.otherwise().get().toList();
    return !others.isEmpty() && others.stream().noneMatch(fits) && fits.test(file.history());
  }

  /** Returns notes that name each assumption without which the history would be decided. */
  private static Evidence ofUndecided(Verdict verdict, Mapping.Details file, Checker ofReading) {
    if (isUnreadable(verdict)) {
      return Evidence.noting(
          "--type translates a result, as in cas.0=false, acquire.nil=fail, or read.=nil for an"
              + " empty text.");
    }
    var notes =
        file.doubts().stream()
            .filter(
                guess -> outcomes(guess, ofReading).anyMatch(other -> other != Validity.UNKNOWN))
            .map(guess -> "The history is undecided only if " + guess.question() + ".")
            .toList();
    return Evidence.noting(Evidence.NoteKind.LIMITATION, notes);
  }

  private static Ruling ofViolation(
      Verdict verdict, Mapping.Details file, Checker checker, Checker ofReading) {
    var reads = new Reads(checker.vocabulary(), file.history());
    var doubts = new ArrayList<Doubt>();
    if (verdict.counts().containsKey("thin-air-read") && reads.areUnrelated()) {
      String text =
          "no read returned any value that was written, so the results are in another form or"
              + " field: compare them with --preview";
      doubts.add(Doubt.about(reads::observes, new Gap(Gap.Cause.UNREADABLE_HISTORY, text)));
    }
    Stream.of(
            file.assumptions().stream(),
            reads.noStatus().stream(),
            lastHeal(file.history()).stream())
        .flatMap(Function.identity())
        .filter(guess -> outcomes(guess, ofReading).noneMatch(Validity.INVALID::equals))
        .findFirst()
        .ifPresent(
            guess -> doubts.add(doubt("the history is invalid only if " + guess.question())));
    var notes = doubts.isEmpty() ? Reentrancy.notes(file.history(), checker) : List.<String>of();
    return new Ruling(
        verdict.withEvidence(Evidence.noting(Evidence.NoteKind.LIMITATION, notes)), doubts);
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

  private static Doubt doubt(String question) {
    return Doubt.about(_ -> true, new Gap(Gap.Cause.CHECK_UNDECIDED, question));
  }

  /**
   * Reviews a verdict for registers whose initial value the user did not state. A violation is in
   * doubt if the history suggests another value for a missing one, and is valid with that.
   *
   * @param startingAt returns the checker for registers with an initial value
   */
  public static Ruling reviewInitial(
      Verdict verdict, Reads reads, Function<@Nullable Object, Checker> startingAt) {
    if (verdict.validity() != Validity.INVALID) {
      return new Ruling(verdict);
    } else if (reads.showZeroButNoNil()
        && startingAt.apply(0L).check(reads.history()).validity() == Validity.VALID) {
      String text =
          "no read returned nil, and the history is valid if the registers start at 0: if they do,"
              + " use --initial 0, and otherwise --initial=nil";
      return new Ruling(verdict, List.of(doubt(text)));
    }
    var doubts =
        reads.noSentinel().stream()
            .filter(
                guess -> outcomes(guess, startingAt.apply(null)).allMatch(Validity.VALID::equals))
            .map(guess -> doubt(guess.question()));
    return new Ruling(verdict, doubts.toList());
  }
}
