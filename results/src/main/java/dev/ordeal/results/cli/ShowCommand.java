package dev.ordeal.results.cli;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.history.History;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.PrintedOps;
import dev.ordeal.results.internal.recheck.ReplacedVerdicts;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.report.internal.ExperimentText;
import dev.ordeal.results.report.internal.FailureText;
import dev.ordeal.results.report.internal.PhaseText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.internal.ExperimentJson;
import dev.ordeal.results.run.internal.Json;
import dev.ordeal.results.run.internal.RunJson;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code show} command: prints the verdict of a run, or a summary of an unfinished run. */
@Command(
    name = "show",
    description =
        "Prints the verdict and the statistics of a run, or a summary if it is unfinished.",
    mixinStandardHelpOptions = true)
final class ShowCommand extends RunArgument implements Callable<Integer> {

  @Option(
      names = "--ops",
      paramLabel = "N",
      description = "Also print the last N ops of the history.")
  private int ops;

  @Option(
      names = "--all",
      description = "Explain every stored anomaly, and not only the first of each kind.")
  private boolean all;

  @Option(names = "--json", description = "Print run.json and verdict.json as one JSON object.")
  private boolean json;

  @Option(names = "--phases", description = "Also print the phase timings that each node logged.")
  private boolean phases;

  @Override
  public Integer call() {
    StoredRun run = run();
    Optional<Conclusion> conclusion = run.conclusion();
    Optional<String> missing = run.missing();
    if (json) {
      var both = new LinkedHashMap<String, @Nullable Object>();
      both.put("directory", run.directory().toString());
      both.put("run", RunJson.plain(run.info()));
      both.put("conclusion", conclusion.map(RunJson::plain).orElse(null));
      StoredExperiments.in(run.directory())
          .ifPresent(list ->
              both.put(
                  "experiments", list.judge().rows().stream().map(ExperimentJson::plain).toList()));
      missing.ifPresent(problem -> both.put("missing", problem));
      out().print(Json.print(both));
    } else {
      out().print(run.details());
      conclusion.filter(any -> missing.isEmpty()).ifPresent(end -> printAnomalies(run, end));
      ReplacedVerdicts.original(run)
          .map(Conclusion::outcome)
          .filter(first -> !conclusion.map(Conclusion::outcome).equals(Optional.of(first)))
          .ifPresent(first ->
              out()
                  .printf(
                      "recheck --write replaced the first outcome, which was %s: see"
                          + " verdict.1.json%n",
                      first.word()));
    }
    if (phases) {
      out().print(PhaseText.table(conclusion.map(Conclusion::phases).orElseGet(run::phases)));
    }
    if (ops > 0) {
      History history = run.history();
      out().print(PrintedOps.of(history.stream().skip(Math.max(0, history.size() - ops)).toList()));
    }
    out().flush();
    return ExitCode.of(conclusion, missing);
  }

  private void printAnomalies(StoredRun run, Conclusion end) {
    var list = StoredExperiments.in(run.directory());
    if (list.isEmpty()) {
      out().print(FailureText.others(run.info(), run.history(), end, run.directory(), all));
    } else if (all) {
      var view = list.get().view(run.info(), list.get().judge(), Optional.of(end));
      view.judge().rows().stream()
          .filter(row -> row.status() == ExperimentResult.Status.FAILED)
          .forEach(row -> out().print("\n" + ExperimentText.of(view, row)));
    }
  }
}
