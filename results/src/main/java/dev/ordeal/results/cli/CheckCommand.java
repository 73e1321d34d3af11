package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.checkers.vocabulary.internal.VocabularySignatures;
import dev.ordeal.history.History;
import dev.ordeal.history.formats.internal.Mapping;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.VerdictText;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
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
    IntFunction<String> places = at -> "";
    try (var progress = ProgressLine.onTerminal(err())) {
      Optional<Mapping.Details> imported =
          runner.reading(() ->
              read(
                  progress,
                  new VocabularySignatures(checker.vocabulary()),
                  choice.traits(checker)));
      if (imported.isEmpty()) {
        verdict =
            Verdict.unknown(
                Gap.Cause.CHECK_GAVE_UP,
                "the time ended before the file was read: allow more time with --within");
      } else {
        Checker typed = choice.checkerOf(imported.get());
        Mapping.Details file = choice.withInitial(imported.get(), typed);
        history = file.history();
        places = file.places();
        progress.checking(history.size());
        verdict = Judge.verdictOfFile(file, runner.limiting(typed));
      }
    }
    Conclusion conclusion = Conclusion.of(verdict, Instant.now());
    String text = VerdictText.ofFile(name(), history, conclusion, places);
    out().print(text);
    printNotes(out());
    if (page != null) {
      PageFile.write(page, ReportPage.ofFile(name(), history, conclusion, text));
      out().println("  report:      " + page);
    }
    return ExitCode.of(Optional.of(conclusion));
  }
}
