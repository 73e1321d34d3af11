package dev.ordeal.harness.internal.run;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.checkers.internal.events.RunEvent.RunControl;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.Execution;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.results.Deadlines;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.results.internal.recheck.Recheck;
import dev.ordeal.results.internal.recheck.RunRecheck;
import dev.ordeal.results.internal.store.StoredFacts;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks a stored run with the checker of its trial, which therefore needs no registered name. */
public final class TrialRecheck {
  private TrialRecheck() {}

  /**
   * Returns the result of a stored run under the trial's present checker. Stores nothing.
   *
   * @throws IllegalArgumentException if the run is of another trial, or is incomplete
   */
  public static ListRun.Result of(TrialSettings settings, String name) {
    StoredRun run = StoredRun.open(settings.store().find(name));
    String setting = Setting.RECHECK.property() + "=" + name;
    if (!run.info().trial().equals(settings.name())) {
      throw new IllegalArgumentException(
          "%s is a run of %s, but this trial is %s: select only the test of that run"
              .formatted(setting, run.info().trial(), settings.name()));
    } else if (run.missing().isPresent()) {
      throw new IllegalArgumentException(setting + " cannot be rechecked: " + run.missing().get());
    }
    Checker checker =
        CheckerAudit.around(settings.workload().checkerName(), settings.workload().checker());
    var recheck =
        new RunRecheck(
            run,
            run.history(),
            (one, own) -> {
              var facts = new Recheck(one, own);
              Deadline deadline = Deadlines.in(settings.stepTimeout());
              return facts.verdict(deadline.judge(checker, facts.historyToCheck()));
            });
    String text = recheck.text() + "  rechecked:   a stored run; the trial did not run\n";
    System.out.print(text);
    var report = new Report(run.directory(), text);
    var whole = result(settings, run, recheck.conclusion(), report);
    var sessions =
        recheck.sessions().entrySet().stream()
            .map(session -> result(settings, session.getKey(), session.getValue(), report))
            .toList();
    return new ListRun.Result(
        whole, recheck.experiments(), sessions.isEmpty() ? List.of(whole) : sessions);
  }

  private static TrialRun.Result result(
      TrialSettings settings, StoredRun run, Conclusion end, Report report) {
    var execution =
        new Execution(
            run.history(),
            StoredFacts.read(run),
            Optional.empty(),
            Optional.empty(),
            false,
            RunControl.PLAIN);
    return new TrialRun.Result(settings.faults(), execution, end.verdict().orElseThrow(), report);
  }

  private record Report(Path directory, String text) implements RunOutput.Report {
    @Override
    public String details() {
      return text;
    }
  }
}
