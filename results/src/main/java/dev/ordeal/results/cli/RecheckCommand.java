package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.internal.recheck.ReplacedVerdicts;
import dev.ordeal.results.internal.recheck.RunRecheck;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The {@code recheck} command: checks a stored history again.
 *
 * <p>By default it uses the registered checker whose name the run has stored. It cannot repeat
 * checks that the trial added to that checker, so their stored results count.
 */
@Command(
    name = "recheck",
    description = "Checks the history of a stored run again, with its own checker or another one.",
    mixinStandardHelpOptions = true)
final class RecheckCommand extends RunArgument implements Callable<Integer> {

  static final String BY_TEST =
      "To recheck the run with the test's checker, without starting the system, run:\n  ";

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

    var recheck = new RunRecheck(run, reading.history(), this::verdict);
    Conclusion now = recheck.conclusion();
    out().print(recheck.text());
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
      recheck.sessions().forEach((session, end) -> replace(session, end, session.history()));
      Optional<Path> kept = replace(run, now, reading.history());
      out().println("stored in verdict.json and verdict.txt");
      kept.ifPresent(file -> out().println("the replaced verdict is in " + file.getFileName()));
    }
    out().flush();
    return ExitCode.of(Optional.of(now), missing);
  }

  private StoredRun writable(StoredRun run) {
    if (write && SessionFolders.runOf(run.directory()).filter(StoredRun::isRun).isPresent()) {
      throw new ParameterException(
          spec().commandLine(),
          "a new verdict of one session could contradict its run: use --write on the whole run");
    }
    return run;
  }

  /**
   * The command is only printed: code that a run folder names never runs unless the user runs it.
   */
  private static String byTest(StoredRun run) {
    Path whole =
        SessionFolders.runOf(run.directory()).filter(StoredRun::isRun).orElse(run.directory());
    String folder = whole.toAbsolutePath().toString();
    String again = StoredRun.open(whole).info().again();
    var variable = Map.of(Setting.variable(Setting.RECHECK.property()), folder);
    // A trial outside a build tool knows only its options.
    return BY_TEST
        + ShellSyntax.local()
            .withVariables(variable, again.startsWith("-") ? "YOUR_TEST_COMMAND" : again)
        + "\nTo use another checker, name it with --model or --checker";
  }

  private Verdict verdict(StoredRun run, History history) {
    RunInfo info = run.info();
    Optional<String> missing = run.missing();
    Checker checker = choice.checkerOf(info, () -> byTest(run));
    if (missing.isPresent() && history.size() == 0) {
      throw new CorruptRunException(
          run.directory(),
          missing.get() + ", so there is nothing to check: restore it, or run the trial again");
    }
    var recheck = new Recheck(run, history);
    Verdict checked =
        runner.by(
            CheckerAudit.around(choice.isDefault() ? info.checker() : "", checker),
            recheck.historyToCheck());
    boolean reusesChecks = choice.isDefault() && missing.isEmpty();
    Verdict verdict = recheck.verdict(reusesChecks ? recheck.completed(checked) : checked);
    if (reusesChecks && recheck.contradictsCustomChecker(verdict)) {
      throw new ParameterException(
          spec().commandLine(),
          ("the trial used its own checker, and the registered checker \"%s\" has another"
                  + " outcome. %s")
              .formatted(info.checker(), byTest(run)));
    }
    notRepeated.addAll(recheck.notRepeated(checked).keySet());
    return verdict;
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
            .map(old ->
                ", but its codes DIFFER: they were %s, now they are %s"
                    .formatted(old, Recheck.codes(verdict)))
            .map(text -> ValueText.escape(text, Integer.MAX_VALUE))
            .orElse("");
  }
}
