package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.EvidenceOf;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.vocabulary.VocabularySignatures;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.Assumption;
import dev.ordeal.history.formats.Mapping;
import dev.ordeal.results.report.ReportPage;
import dev.ordeal.results.report.VerdictText;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code check} command: checks a history file recorded by Ordeal or by another tool. */
@Command(
    name = "check",
    description =
        "Checks a history file for linearizability against a model, for an isolation level, or with"
            + " a named checker.",
    mixinStandardHelpOptions = true)
final class CheckCommand extends FileArgument implements Callable<Integer> {

  @Mixin private CheckerChoice choice = new CheckerChoice();

  @Option(
      names = "--report",
      paramLabel = "OUT",
      description = "Also write a self-contained HTML report to this file.")
  private @Nullable Path page;

  @Mixin private CheckerRunner runner = new CheckerRunner();

  @Override
  public Integer call() {
    Checker checker = choice.checker();
    protectFrom(page);
    History history = History.builder().build();
    Verdict verdict;
    try (var progress = ProgressLine.onTerminal(err())) {
      Optional<Mapping.Result> imported =
          runner.reading(
              () ->
                  read(progress, new VocabularySignatures(checker.vocabulary()), choice.traits()));
      if (imported.isEmpty()) {
        verdict =
            Verdict.unknown(
                Gap.Cause.CHECK_GAVE_UP,
                "the time ended before the file was read: allow more time with --within");
      } else {
        history = choice.withInitial(imported.get().history(), checker);
        progress.checking(history.size());
        verdict =
            check(checker, history, imported.get().assumptions())
                .withEvidence(EvidenceOf.recorded(history));
      }
    }
    Conclusion conclusion = Conclusion.of(verdict, Instant.now());
    String text = VerdictText.ofFile(name(), history, conclusion);
    out().print(text);
    printNotes(out());
    if (page != null) {
      PageFile.write(page, ReportPage.ofFile(name(), history, conclusion, text));
      out().println("  report:      " + page);
    }
    return ExitCode.of(Optional.of(conclusion));
  }

  /** A violation that rests on an assumption of the import is inconclusive. */
  private Verdict check(Checker checker, History history, List<Assumption> assumptions) {
    Verdict verdict = runner.by(checker, history);
    if (verdict.validity() != Validity.INVALID) {
      return verdict;
    }
    if (verdict.counts().containsKey("thin-air-read")
        && new Reads(checker.vocabulary(), history).areUnrelated()) {
      return Verdict.unknown(
          Gap.Cause.UNREADABLE_HISTORY,
          "no read returned any value that was written, so the results are in another form or"
              + " field: compare them with --preview");
    }
    for (Assumption assumption : assumptions) {
      if (assumption
          .otherwise()
          .get()
          .map(other -> choice.withInitial(other, checker))
          .noneMatch(other -> runner.by(checker, other).validity() == Validity.INVALID)) {
        return Verdict.unknown(Gap.Cause.CHECK_UNDECIDED, assumption.question());
      }
    }
    return verdict;
  }
}
