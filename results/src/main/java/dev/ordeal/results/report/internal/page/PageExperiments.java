package dev.ordeal.results.report.internal.page;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.events.RunEvent.Outage;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.UntestedGroup;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.results.internal.experiments.ExperimentRun;
import dev.ordeal.results.internal.experiments.SessionRun;
import dev.ordeal.results.report.PagePart;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.report.internal.diagnosis.OddResponses;
import dev.ordeal.results.report.internal.text.ActiveFaults;
import dev.ordeal.results.report.internal.text.FailureGroup;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.ListLimits;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.report.internal.text.RowText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.run.Conclusion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Computes the data of the reports of a run of experiments. Each report has a list of results, and
 * shows one session in full. A row carries its witness and its log lines, so that the report of the
 * whole run is useful without the others.
 */
public final class PageExperiments {
  private static final int WORDS = 2_000;
  private static final int WITNESS_LINES = 20;
  private static final Set<Reason> UNSELECTED =
      Set.of(Reason.NOT_SELECTED, Reason.NOT_QUICK, Reason.OTHER_SHARD);

  private final ExperimentRun run;
  private final int leadingSession;
  private final List<Symptom> symptoms;
  private final Map<String, Map<String, Object>> evidence = new HashMap<>();

  public PageExperiments(ExperimentRun run) {
    this.run = run;
    this.leadingSession = run.judge().leadingSession();
    this.symptoms = run.verdict().anomalies().stream().map(Symptom::of).distinct().toList();
  }

  /** Returns the data of a session's report, which lists the results that rest on that session. */
  public Map<String, @Nullable Object> ofSession(int number, String text, PagePart part) {
    SessionRun session = run.sessions().apply(number);
    var blames =
        run.judge().blames().stream().filter(one -> one.session().number() == number).toList();
    var data =
        new PageData(session.info(), session.history(), session.conclusion())
            .of(part)
            .blaming(blames)
            .withTest(number == leadingSession)
            .plain(text, session.directory());
    read(session);
    data.put("experiments", list(number, rowsOf(number), false));
    return data;
  }

  /** Returns the data of the whole run's report, given that of its leading session. */
  public Map<String, @Nullable Object> ofWhole(Map<String, @Nullable Object> leading) {
    for (ExperimentRow row : run.judge().rows()) {
      if (row.attempt().isPresent() && !evidence.containsKey(row.name())) {
        read(run.sessions().apply(row.session()));
      }
    }
    var data = new LinkedHashMap<String, @Nullable Object>(leading);
    var whole = new PageData(run.info(), History.of(List.of()), run.conclusion());
    data.put("facts", whole.facts());
    data.put("obligations", whole.obligations());
    data.put("experiments", list(leadingSession, run.judge().rows(), true));
    return data;
  }

  private List<ExperimentRow> rowsOf(int session) {
    return run.judge().rows().stream()
        .filter(row -> row.session() == session && row.attempt().isPresent())
        .toList();
  }

  private Map<String, Object> list(int session, List<ExperimentRow> rows, boolean isWhole) {
    var remarks = new ArrayList<List<String>>();
    if (isWhole) {
      run.damage().ifPresent(damage -> remarks.add(List.of("problem", damage)));
      run.conclusion().ifPresent(end -> remarks.add(List.of("error", end.message())));
      VerdictPolicy.findings(run.verdict())
          .forEach(gap -> remarks.add(List.of("missing", gap.text())));
      remarks.addAll(ListLimits.exceptions(run.judge(), run.verdict().evidence()));
    }
    Set<String> unselected = unselected();
    var listed =
        rows.stream()
            .filter(row -> row.status() != Status.NOT_RUN || !unselected.contains(row.name()))
            .sorted(Comparator.comparingInt(this::severity))
            .toList();
    if (listed.size() < rows.size()) {
      remarks.add(
          List.of("not listed", (rows.size() - listed.size()) + " x not selected for this run"));
    }
    var shown = new ArrayList<>(remarks.stream().map(PageExperiments::messages).toList());
    if (isWhole) {
      UntestedGroup.actionable(run.untested())
          .forEach(one -> shown.add(List.of("not tested", whole(one.text()))));
    }
    var data = new LinkedHashMap<String, Object>();
    data.put("outcome", run.outcome());
    data.put(
        "summary",
        RowText.coverage(run.judge().rows()) + ": " + RowText.counts(run.judge().rows()));
    data.put("session", session);
    data.put("isWhole", isWhole);
    data.put("remarks", shown);
    data.put("rows", listed.stream().map(this::plain).toList());
    return data;
  }

  private Set<String> unselected() {
    return run.judge().log().entries().stream()
        .filter(one -> one.omission().filter(why -> UNSELECTED.contains(why.reason())).isPresent())
        .map(ExperimentLog.Entry::name)
        .collect(Collectors.toSet());
  }

  /** Failures follow the order of the verdict, which has lost data first and hangs late. */
  private int severity(ExperimentRow row) {
    return row.symptoms().stream()
        .mapToInt(symptoms::indexOf)
        .filter(at -> at >= 0 && row.status() == Status.FAILED)
        .min()
        .orElse(symptoms.size());
  }

  private Map<String, Object> plain(ExperimentRow row) {
    var data = new LinkedHashMap<String, Object>();
    data.put("name", whole(row.name()));
    data.put("status", RowText.status(row.status()));
    data.put("reason", ValueText.message(RowText.reason(row), WORDS));
    data.put("notes", messages(row.notes()));
    data.put("command", whole(row.command()));
    data.put(
        "accept",
        FailureGroup.of(row, run.judge()).stream()
            .flatMap(group -> group.acceptances(1).stream())
            .map(PageExperiments::whole)
            .toList());
    row.outage().ifPresent(outage -> data.put("outage", plain(outage)));
    if (evidence.containsKey(row.name())) {
      data.put("attempt", evidence.get(row.name()));
    }
    return data;
  }

  /** A missing measurement is negative. */
  private static Map<String, Object> plain(Outage outage) {
    var data = new LinkedHashMap<String, Object>();
    data.put("millis", outage.longest().map(Duration::toMillis).orElse(-1L));
    data.put("changes", outage.leaderChanges().orElse(-1));
    data.put("isDeclared", outage.survival().isPresent());
    data.put("isViolation", outage.isViolation());
    return data;
  }

  private void read(SessionRun session) {
    var rows = rowsOf(session.number());
    var logs = AttemptLogs.of(session, rows);
    var timeline = FaultSummary.timelineOf(session.info(), session.history());
    var ofSession =
        session.conclusion().flatMap(Conclusion::verdict).stream()
            .flatMap(one -> one.anomalies().stream())
            .map(Symptom::of)
            .toList();
    for (AttemptLogs log : logs) {
      var data = new LinkedHashMap<String, Object>();
      data.put("session", session.number());
      data.put("from", PageOps.micros(log.from()));
      data.put("to", PageOps.micros(log.to()));
      data.put(
          "anomaly", log.row().symptoms().stream().findFirst().map(ofSession::indexOf).orElse(-1));
      data.put("witness", witnesses(log.row(), timeline));
      data.put("logs", messages(log.lines()));
      evidence.put(log.row().name(), data);
    }
  }

  private static String witnesses(ExperimentRow row, FaultTimeline timeline) {
    var screen = new Screen();
    var shown = new HashSet<Symptom>();
    var responses = new OddResponses(timeline.history(), row.anomalies());
    for (Anomaly anomaly : row.anomalies()) {
      if (shown.add(Symptom.of(anomaly))) {
        screen
            .cause("", anomaly.because())
            .all(
                OpLines.witness(
                    anomaly, ActiveFaults.of(timeline, anomaly), OpLines.NO_PLACES, WITNESS_LINES));
        responses.hint(anomaly).ifPresent(hint -> screen.cause("hint: ", hint));
      }
    }
    return screen.text();
  }

  private static List<String> messages(List<String> texts) {
    return texts.stream().map(text -> ValueText.message(text, WORDS)).toList();
  }

  private static String whole(String text) {
    return ValueText.escape(text, Integer.MAX_VALUE);
  }
}
