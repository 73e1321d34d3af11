package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.results.StoredExperiments;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.internal.recheck.ReplacedVerdicts;
import dev.ordeal.results.report.ExperimentText;
import dev.ordeal.results.report.ValueText;
import dev.ordeal.results.report.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The {@code recheck} command: checks a stored history again. */
@Command(
    name = "recheck",
    description = "Checks the history of a stored run again, with its own checker or another one.",
    mixinStandardHelpOptions = true)
final class RecheckCommand extends RunArgument implements Callable<Integer> {

  @Mixin private CheckerChoice choice = new CheckerChoice();

  @Option(
      names = "--write",
      description = "Store the new verdict, and keep the replaced one as verdict.N.json.")
  private boolean write;

  @Mixin private CheckerRunner runner = new CheckerRunner();

  /** The checks of the trial that the chosen checker lacks. */
  private final Set<String> notRepeated = new LinkedHashSet<>();

  @Override
  public Integer call() {
    StoredRun run = writable(run());
    RunInfo info = run.info();
    Optional<String> missing = run.missing();
    Optional<Conclusion> stored = run.conclusion();
    Reading reading = run.reading();
    var experiments = StoredExperiments.in(run.directory());
    var sessions = new LinkedHashMap<StoredRun, Conclusion>();
    Conclusion now;
    if (experiments.isPresent()) {
      ExperimentJudge judge = experiments.get().judge(session -> ofSession(session, sessions));
      now = concluded(run, Recheck.ofExperiments(run, judge));
      out().print(ExperimentText.render(experiments.get().view(info, judge, Optional.of(now))));
    } else {
      now = concluded(run, verdict(run, reading.history(), missing));
      out().print(VerdictText.render(info, reading.history(), now, run.directory()));
    }
    reading.torn().ifPresent(torn -> out().println("history.jsonl: " + torn));
    missing.ifPresent(
        problem -> out().println(problem + ": this verdict covers only the remaining ops"));
    out().println(comparison(stored, now.verdict().orElseThrow()));
    printNotRepeated(info, missing);
    if (write && missing.isPresent()) {
      out()
          .println(
              "not stored: the history is now incomplete, so the earlier verdict, which covers more"
                  + " of it, is kept");
    } else if (write) {
      sessions.forEach((session, end) -> replace(session, end, session.history()));
      Optional<Path> kept = replace(run, now, reading.history());
      out().println("stored in verdict.json and verdict.txt");
      kept.ifPresent(file -> out().println("the replaced verdict is in " + file.getFileName()));
    }
    out().flush();
    return ExitCode.of(Optional.of(now), missing);
  }

  /**
   * Rechecks a session. One that was cut short can prove a violation, but its lack of evidence says
   * nothing about the experiments that had passed.
   */
  private Optional<Verdict> ofSession(StoredRun session, Map<StoredRun, Conclusion> results) {
    Verdict verdict = verdict(session, session.history(), session.missing());
    boolean hasEnded =
        session
            .conclusion()
            .filter(end -> end.verdict().isPresent() || end.isBrokenChecker())
            .isPresent();
    if (!hasEnded && verdict.anomalies().isEmpty()) {
      return Optional.empty();
    }
    results.put(session, concluded(session, verdict));
    return Optional.of(verdict);
  }

  private StoredRun writable(StoredRun run) {
    if (write && SessionFolders.runOf(run.directory()).filter(StoredRun::isRun).isPresent()) {
      throw new ParameterException(
          spec().commandLine(),
          "a new verdict of one session could contradict its run: use --write on the whole run");
    }
    return run;
  }

  private Verdict verdict(StoredRun run, History history, Optional<String> missing) {
    RunInfo info = run.info();
    Checker checker = choice.checkerOf(info);
    if (missing.isPresent() && history.size() == 0) {
      throw new CorruptRunException(
          run.directory(),
          missing.get() + ", so there is nothing to check: restore it, or run the trial again");
    }
    var recheck = new Recheck(run, history);
    Verdict checked = runner.by(checker, recheck.historyToCheck());
    boolean reusesChecks = choice.isDefault() && missing.isEmpty();
    Verdict verdict = recheck.verdict(reusesChecks ? recheck.completed(checked) : checked);
    if (reusesChecks && recheck.contradictsCustomChecker(verdict)) {
      throw new ParameterException(
          spec().commandLine(),
          ("the trial used its own checker, and the registered checker \"%1$s\" has another"
               + " outcome: name your model with --model, or use the registered one with --checker"
               + " %1$s")
              .formatted(info.checker()));
    }
    notRepeated.addAll(recheck.notRepeated(checked).keySet());
    return verdict;
  }

  private static Conclusion concluded(StoredRun run, Verdict verdict) {
    Optional<Conclusion> stored = run.conclusion();
    return Conclusion.of(verdict, stored.map(Conclusion::ended).orElseGet(Instant::now))
        .withSuppressed(stored.map(Conclusion::suppressed).orElse(List.of()))
        .with(run.work());
  }

  private static Optional<Path> replace(StoredRun run, Conclusion now, History history) {
    Optional<Path> kept = ReplacedVerdicts.keep(run);
    run.conclude(now, history);
    return kept;
  }

  private void printNotRepeated(RunInfo info, Optional<String> missing) {
    if (!notRepeated.isEmpty()) {
      out()
          .printf(
              "not rechecked: %s, which the trial checked%s%n",
              String.join(", ", notRepeated),
              choice.isDefault() && missing.isEmpty()
                  ? " in addition to \"" + info.checker() + "\"; their stored results count"
                  : "");
    }
  }

  private String comparison(Optional<Conclusion> stored, Verdict verdict) {
    if (stored.isEmpty()) {
      return "no verdict was stored: the run is unfinished";
    }
    Outcome before = stored.get().outcome();
    Outcome now = Outcome.of(verdict);
    Optional<Set<String>> codes = stored.get().verdict().map(Recheck::codes);
    if (before != now) {
      return "the stored outcome DIFFERS: it was %s, now it is %s"
              .formatted(before.word(), now.word())
          + (choice.isDefault() && codes.isPresent()
              ? "; it came from another checker, time limit, history or version of Ordeal"
              : "");
    }
    return "the stored outcome is the same: "
        + now.word()
        + codes
            .filter(old -> !old.equals(Recheck.codes(verdict)))
            .map(
                old ->
                    ", but its codes DIFFER: they were %s, now they are %s"
                        .formatted(old, Recheck.codes(verdict)))
            .map(text -> ValueText.escape(text, Integer.MAX_VALUE))
            .orElse("");
  }
}
