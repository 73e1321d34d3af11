package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.Blame;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The failed experiments that have one symptom.
 *
 * @param anomaly the one whose witness is shown
 * @param blame the cause of that anomaly
 * @param rows the experiments, beginning with the blamed one if that has failed
 */
public record FailureGroup(Anomaly anomaly, Blame blame, List<ExperimentRow> rows) {
  /** The number of experiments that are named one by one if room is short. */
  public static final int NAMED = 3;

  /** Returns the groups of a run, in the order of its verdict's anomalies. */
  public static List<FailureGroup> in(ExperimentJudge judge) {
    var groups = new LinkedHashMap<Symptom, FailureGroup>();
    judge
        .verdict()
        .anomalies()
        .forEach(one -> groups.computeIfAbsent(Symptom.of(one), any -> of(one, judge)));
    return List.copyOf(groups.values());
  }

  /** Returns one group for each symptom that makes an experiment fail. */
  public static List<FailureGroup> of(ExperimentRow row, ExperimentJudge judge) {
    return violations(judge)
        .filter(
            one -> one.experiment().equals(row.name()) && one.session().number() == row.session())
        .map(one -> new FailureGroup(one.anomalies().get(0), one, List.of(row)))
        .toList();
  }

  private static FailureGroup of(Anomaly anomaly, ExperimentJudge judge) {
    var alike =
        violations(judge)
            .filter(one -> Symptom.of(one.anomalies().get(0)).equals(Symptom.of(anomaly)))
            .toList();
    Blame first =
        alike.stream().filter(one -> one.anomalies().contains(anomaly)).findFirst().orElseThrow();
    // A later session has run the experiment alone, so its witness shows no other fault.
    Blame blame =
        alike.stream()
            .filter(one -> one.experiment().equals(first.experiment()))
            .reduce(first, (earlier, later) -> later);
    var names = alike.stream().map(Blame::experiment).toList();
    return new FailureGroup(
        blame.equals(first) ? anomaly : blame.anomalies().get(0),
        blame,
        judge.rows().stream()
            .filter(row -> row.status() == Status.FAILED && names.contains(row.name()))
            .sorted(Comparator.comparing(row -> !row.name().equals(blame.experiment())))
            .toList());
  }

  private static Stream<Blame> violations(ExperimentJudge judge) {
    return judge.blames().stream()
        .filter(one -> !judge.accepts(one.experiment(), one.anomalies().get(0)));
  }

  /** Returns a text such as {@code partial-effect in shipments}. */
  public String symptom() {
    return Symptom.of(anomaly).text();
  }

  /** Adds up to {@code most} experiments, their notes, and how to rerun and to accept them. */
  public void addTo(Screen screen, int most) {
    var names =
        rows.stream()
            .map(row -> row.name() + (row.detail().isEmpty() ? "" : ": " + row.detail()))
            .toList();
    screen.lines("failed:      ", RowText.names(names, most));
    rows.stream()
        .flatMap(row -> row.notes().stream())
        .distinct()
        .limit(most)
        .forEach(note -> screen.cause("note:        ", note));
    rows.stream()
        .min(Comparator.comparing(row -> row.name().equals(ExperimentLog.SEQUENCE)))
        .ifPresent(row -> screen.command("rerun:       ", row.command()));
    screen.verbatim("to accept:   ", acceptances(most));
  }

  /**
   * Returns the calls that accept this group. More than {@code most} become one for each target.
   * There are none before the failure of a shared check has been traced to its experiment.
   */
  public List<String> acceptances(int most) {
    if (blame.awaitsSeparation()) {
      return List.of();
    }
    var alike = new LinkedHashMap<String, String>();
    for (ExperimentRow row : rows) {
      alike.merge(
          rows.size() > most ? row.name().split(": ", 2)[0] : row.name(),
          row.name(),
          FailureGroup::pattern);
    }
    return alike.values().stream()
        .map(name -> ".accept(%s, %s, \"reason\")".formatted(literal(name), literal(symptom())))
        .toList();
  }

  /** Returns the words with which two different names begin, followed by a wildcard. */
  private static String pattern(String one, String other) {
    int common = Arrays.mismatch(one.toCharArray(), other.toCharArray());
    return common < 0 ? one : one.substring(0, one.lastIndexOf(' ', common - 1) + 1) + "*";
  }

  private static String literal(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
