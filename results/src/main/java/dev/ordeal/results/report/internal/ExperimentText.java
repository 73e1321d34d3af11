package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.endings.SuspiciousEndings;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.judge.Untested;
import dev.ordeal.checkers.internal.judge.UntestedGroup;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.EmptiedMounts;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.contents.DataArchives;
import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.internal.experiments.ExperimentRun;
import dev.ordeal.results.internal.experiments.SessionRun;
import dev.ordeal.results.report.internal.diagnosis.OddResponses;
import dev.ordeal.results.report.internal.text.ActiveFaults;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.FailoverHint;
import dev.ordeal.results.report.internal.text.FailureGroup;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.ListLimits;
import dev.ordeal.results.report.internal.text.NodeDiagnosis;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.report.internal.text.OutageText;
import dev.ordeal.results.report.internal.text.RowText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.report.internal.text.Suspect;
import dev.ordeal.results.report.internal.text.UntestedText;
import dev.ordeal.results.report.internal.text.ValidText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats the results of a run of experiments for the console. The verdict fits one screen, unless
 * its distinct failures, acceptances and exclusions need more.
 */
public final class ExperimentText {
  private static final int ALL = 10_000;
  private static final int REASON_WIDTH = 200;

  /** The number of lines that a witness keeps, however many failures follow it. */
  private static final int LEAST_PROOF = 6;

  private ExperimentText() {}

  /** Returns the one line that announces a result, without a line break. */
  public static String line(ExperimentRow row) {
    String reason = RowText.reason(row).lines().findFirst().orElse("");
    String status = RowText.status(row.status());
    return "  %-12s %7s  %s%s"
        .formatted(
            row.status().compareTo(Status.ACCEPTED) > 0 ? status.toUpperCase(Locale.ROOT) : status,
            row.attempt()
                .map(one -> String.format(Locale.ROOT, "%.1f s", one.duration().toMillis() / 1e3))
                .orElse(""),
            ValueText.escape(row.name(), ALL),
            reason.isEmpty() ? "" : " (" + ValueText.message(reason, REASON_WIDTH) + ")");
  }

  /** Returns the verdict text. */
  public static String render(ExperimentRun run) {
    return render(run, FailureGroup.NAMED);
  }

  /** Returns the verdict text with all notes and statistics, followed by the whole list. */
  public static String detailed(ExperimentRun run) {
    return run.judge().rows().stream()
        .map(row -> line(row) + "\n")
        .collect(Collectors.joining("", render(run, ALL) + "\n", ""));
  }

  /** Returns the result of one experiment, with its own witnesses and commands. */
  public static String of(ExperimentRun run, ExperimentRow row) {
    var screen = new Screen();
    if (row.status() == Status.FAILED) {
      FailureGroup.of(row, run.judge())
          .forEach(group -> addProven(screen, run, group, ALL, FailureText.LINES));
    } else {
      var own =
          VerdictPolicy.findings(run.verdict()).stream()
              .filter(gap -> gap.text().equals(row.detail()))
              .toList();
      ListLimits.addUndecided(screen, List.of(row), own, ALL);
      ListLimits.addNotes(screen, List.of(row), ALL);
    }
    addReport(screen, run);
    return ValueText.escape(row.name(), ALL)
        + (row.status() == Status.FAILED ? " " : " is ")
        + RowText.status(row.status()).toUpperCase(Locale.ROOT)
        + "\n"
        + screen.text();
  }

  private static String render(ExperimentRun run, int most) {
    var screen = new Screen();
    addHeadline(screen, run);
    run.conclusion().ifPresent(end -> screen.cause("", end.message()));
    var groups = FailureGroup.in(run.judge());
    var below = new Screen();
    for (FailureGroup group : groups.stream().skip(1).toList()) {
      if (most == ALL) {
        addProven(below, run, group, most, FailureText.LINES);
      } else {
        below.paragraph("", group.symptom() + ": " + group.anomaly().because(), most);
        group.addTo(below, most);
      }
    }
    below.lines("results:     ", RowText.counts(run.judge().rows()));
    addLimits(below, run, most);
    if (groups.isEmpty() || most == ALL) {
      addEvidence(below, run, most);
    }
    addClosing(below, run, most);
    if (!groups.isEmpty()) {
      int room = FailureText.LINES - (most == ALL ? 0 : screen.height() + below.height());
      addProven(screen, run, groups.get(0), most, room);
    }
    return screen.add(below).text();
  }

  private static void addHeadline(Screen screen, ExperimentRun run) {
    String coverage =
        RowText.coverage(run.judge().rows())
            + run.judge().log().shard().map(shard -> " (shard " + shard.text() + ")").orElse("");
    if (run.conclusion().filter(end -> end.outcome() == Outcome.INVALID).isPresent()) {
      FailureText.headline(screen, run.info(), run.verdict(), "; ran " + coverage);
      return;
    }
    boolean hasFailed = run.conclusion().filter(end -> end.verdict().isEmpty()).isPresent();
    String head =
        ValueText.escape(run.info().trial(), VerdictText.TRIAL_WIDTH)
            + (hasFailed ? " " : " is ")
            + run.outcome().toUpperCase(Locale.ROOT).replace('-', ' ')
            + (run.conclusion().isEmpty() && !run.verdict().anomalies().isEmpty()
                ? ", but already INVALID"
                : "")
            + ": "
            + coverage;
    String tail =
        run.conclusion()
            .map(end ->
                (run.isMeasured() ? FailureText.reportedCount(run.verdict()) + " operations, " : "")
                    + Duration.between(run.info().started(), end.ended()).toSeconds()
                    + " s")
            .orElse("killed or still running");
    String whole = head + ", " + tail;
    screen.all(whole.length() <= Screen.COLUMNS ? List.of(whole) : List.of(head, "  " + tail));
  }

  /** Adds a group with its witness, in about {@code room} lines. */
  private static void addProven(
      Screen screen, ExperimentRun run, FailureGroup group, int most, int room) {
    int end = screen.height() + room;
    Anomaly anomaly = group.anomaly();
    SessionRun session = run.sessions().apply(group.blame().session().number());
    FaultTimeline timeline = FaultSummary.timelineOf(session.info(), session.history());
    var diagnosis = NodeDiagnosis.ofStuck(session);
    screen.cause("", group.symptom() + ": " + anomaly.because());
    var below = new Screen();
    var responses = new OddResponses(session.history(), group.blame().anomalies());
    var services = session.info().cluster().services();
    below.paragraph(
        "hint:        ",
        responses
            .hint(anomaly)
            .or(() -> FailoverHint.of(group.blame(), session.history(), anomaly))
            .orElseGet(() -> Suspect.of(group.blame(), timeline).hint(anomaly, services)),
        FailureText.HINT_LINES);
    // A client that reports wrong completion types can make a correct system look buggy.
    SuspiciousEndings.of(session.history()).stream()
        .limit(1)
        .forEach(note -> below.cause("note:        ", note));
    EmptiedMounts.sentences(timeline).forEach(note -> below.cause("note:        ", note));
    Crash.sentences(Crash.in(timeline)).forEach(note -> below.cause("note:        ", note));
    group.addTo(below, most);
    FailureText.proof(
        screen,
        anomaly,
        ActiveFaults.of(timeline, anomaly),
        diagnosis,
        OpLines.NO_PLACES,
        Math.max(LEAST_PROOF, end - screen.height() - below.height()));
    var explanation = new Screen();
    FailureText.explain(explanation, anomaly, responses);
    if (screen.height() + explanation.height() + below.height() <= end) {
      screen.add(explanation);
    }
    screen.add(below);
  }

  private static void addLimits(Screen screen, ExperimentRun run, int most) {
    List<ExperimentRow> rows = run.judge().rows();
    var findings =
        run.conclusion()
            .flatMap(Conclusion::verdict)
            .map(VerdictPolicy::findings)
            .orElse(List.of());
    ListLimits.addUndecided(screen, rows, findings, most);
    if (run.conclusion().filter(end -> end.outcome() == Outcome.INCONCLUSIVE).isPresent()) {
      screen.all(
          NodeDiagnosis.ofStuck(run.sessions().apply(run.judge().leadingSession()))
              .lines(NodeDiagnosis.LINES));
    }
    ListLimits.addNotRun(screen, rows, most);
    ListLimits.exceptions(run.judge(), run.verdict().evidence())
        .forEach(one -> screen.lines("%-13s".formatted(one.get(0) + ":"), one.get(1)));
    ListLimits.addNotes(screen, rows, most);
  }

  private static void addEvidence(Screen screen, ExperimentRun run, int most) {
    Evidence evidence = run.verdict().evidence();
    var summary = new FaultSummary(run.info(), History.of(List.of()));
    if (run.conclusion().filter(end -> end.outcome() == Outcome.VALID).isPresent()) {
      screen.paragraph("checked:     ", ValidText.checked(evidence, run.info().checker()), most);
      screen.paragraph("tested:      ", ValidText.tested(evidence, summary), most);
    }
    String outages = OutageText.worst(run.judge().rows());
    if (!outages.isEmpty()) {
      screen.lines("worst:       ", outages);
    }
    ListLimits.addWholeList(screen, run.judge().log(), Math.max(most, LEAST_PROOF));
    // A run without a list has tested nothing, which its headline says.
    List<Untested.Entry> untested = run.judge().rows().size() > 1 ? run.untested() : List.of();
    var groups = most == ALL ? UntestedGroup.of(untested) : UntestedGroup.actionable(untested);
    UntestedText.addTo(screen, groups, most == ALL);
    var remarks = ValidText.remarks(evidence, untested, most);
    // These take the place of a witness.
    int shown = Math.max(most, LEAST_PROOF);
    var first = remarks.stream().limit(shown).toList();
    first.stream()
        .filter(ValidText.Limit::isUntested)
        .forEach(one -> screen.paragraph(one.label(), one.text(), most));
    first.stream()
        .filter(one -> !one.isUntested())
        .forEach(one -> screen.paragraph(one.label(), one.text(), most));
    ListLimits.addRest(screen, remarks.size() - shown);
    if (most == ALL && !evidence.operations().isEmpty()) {
      evidence.notes().stream()
          .filter(note -> evidence.kindOf(note) == Evidence.NoteKind.OBSERVATION)
          .forEach(note -> screen.cause("note:        ", note));
      screen.lines("operations:  ", EvidenceText.operations(evidence));
      screen.lines("faults:      ", summary.text(evidence));
    }
  }

  private static void addClosing(Screen screen, ExperimentRun run, int most) {
    run.damage()
        .ifPresent(
            damage -> screen.cause("problem:     ", damage + "; the verdict is unverifiable"));
    var problems = run.conclusion().map(Conclusion::suppressed).orElse(List.of());
    problems.stream().limit(most).forEach(problem -> screen.cause("problem:     ", problem));
    ListLimits.addRest(screen, problems.size() - most);
    if (most == ALL || run.conclusion().filter(end -> end.outcome() == Outcome.VALID).isEmpty()) {
      screen.paragraph("data:        ", DataArchives.describe(run.directory()), 2);
      screen.command("reproduce:   ", run.judge().log().command());
    }
    addReport(screen, run);
  }

  private static void addReport(Screen screen, ExperimentRun run) {
    Path report = run.directory().resolve(ReportPage.FILE);
    if (run.conclusion().isPresent() || Files.exists(report)) {
      screen.verbatim("report:      ", List.of(report.toString()));
    }
    if (run.conclusion().isEmpty()) {
      screen.command(
          "to check:    ",
          "ordeal recheck " + ShellSyntax.local().quote(run.directory().toString()));
    }
  }
}
