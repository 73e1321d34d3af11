package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats what limits the verdict of a list of experiments, apart from its failures. */
public final class ListLimits {
  private ListLimits() {}

  /** Adds the inconclusive experiments, grouped by their reason, and the other findings. */
  public static void addUndecided(
      Screen screen, List<ExperimentRow> rows, List<Gap> findings, int most) {
    var groups = byReason(rows, Status.INCONCLUSIVE);
    groups.entrySet().stream()
        .limit(most)
        .forEach(group ->
            screen
                .lines("undecided:   ", RowText.names(group.getValue(), most))
                .cause("because:     ", group.getKey()));
    var others =
        findings.stream()
            .map(Gap::text)
            .filter(text -> groups.keySet().stream().noneMatch(text::contains))
            .distinct()
            .toList();
    others.stream().limit(most).forEach(text -> screen.cause("missing:     ", text));
    addRest(screen, Math.max(0, groups.size() - most) + Math.max(0, others.size() - most));
    EvidenceText.hints(findings, "").stream()
        .limit(most)
        .forEach(hint -> screen.cause("hint:        ", hint));
    screen.lines(
        "findings:    ",
        findings.stream().map(Gap::code).distinct().collect(Collectors.joining(", ")));
    rows.stream()
        .filter(row -> row.status() == Status.INCONCLUSIVE)
        .findFirst()
        .ifPresent(row -> screen.command("rerun:       ", row.command()));
  }

  /** Adds the number of experiments that were not run for each reason, the most frequent first. */
  public static void addNotRun(Screen screen, List<ExperimentRow> rows, int most) {
    var counts =
        byReason(rows, Status.NOT_RUN).entrySet().stream()
            .sorted(Comparator.comparingInt(group -> -group.getValue().size()))
            .map(group -> group.getValue().size() + " x " + group.getKey())
            .toList();
    screen.lines("not run:     ", counts.stream().limit(most).collect(Collectors.joining("\n")));
    addRest(screen, counts.size() - most);
  }

  /** Adds the forms of the experiments that a quick list has left out. */
  public static void addWholeList(Screen screen, ExperimentLog log, int most) {
    var forms =
        log.entries().stream()
            .flatMap(one ->
                one.omission().stream()
                    .filter(why -> why.reason() == ExperimentLog.Reason.NOT_QUICK)
                    .map(why -> form(one.name(), why.text())))
            .collect(Collectors.groupingBy(form -> form, LinkedHashMap::new, Collectors.counting()))
            .entrySet()
            .stream()
            .map(form -> form.getValue() + " x " + form.getKey())
            .collect(Collectors.joining(", "));
    screen.paragraph("whole list:  ", forms, most);
  }

  /** The form of an experiment at an event lacks that event, as in "lose the response to". */
  private static String form(String name, String form) {
    return name.endsWith(form) ? form : form + " ...";
  }

  /** Adds the notes of the experiments that have not failed. */
  public static void addNotes(Screen screen, List<ExperimentRow> rows, int most) {
    var notes = new LinkedHashMap<String, List<String>>();
    rows.stream()
        .filter(row -> row.status() != Status.FAILED)
        .forEach(row ->
            row.notes()
                .forEach(
                    note -> notes.computeIfAbsent(note, any -> new ArrayList<>()).add(row.name())));
    notes.entrySet().stream()
        .limit(most)
        .forEach(one ->
            screen.cause("note:        ", RowText.names(one.getValue(), 1) + ": " + one.getKey()));
    addRest(screen, notes.size() - most);
  }

  /** Adds the number of items that are not shown, if it is positive. */
  public static void addRest(Screen screen, int hidden) {
    screen.lines("             ", hidden > 0 ? "... " + hidden + " more in report.html" : "");
  }

  /** Returns every acceptance, exclusion and waiver as a label and an unescaped text. */
  public static List<List<String>> exceptions(ExperimentJudge judge, Evidence evidence) {
    var all = new ArrayList<List<String>>();
    for (Acceptance one : judge.log().acceptances()) {
      String use =
          switch (judge.use(one)) {
            case OCCURRED -> "";
            case NO_LONGER_OCCURS ->
                one.symptom().isBuiltIn()
                    ? "; it no longer occurs"
                    : "; it did not occur, and no built-in anomaly has this name";
            case NOT_TESTED -> "; not tested in this run";
            case NO_EXPERIMENT -> "; it matches no experiment";
          };
      all.add(
          List.of(
              "accepted",
              "%s at \"%s\" (%s)%s"
                  .formatted(one.symptom().text(), one.experiments().text(), one.reason(), use)));
    }
    for (Exclusion one : judge.log().exclusions()) {
      boolean matches =
          judge.rows().stream().anyMatch(row -> one.experiments().matches(row.name()));
      all.add(
          List.of(
              "excluded",
              "\"%s\" (%s)%s"
                  .formatted(
                      one.experiments().text(),
                      one.reason(),
                      matches ? "" : "; it matches no experiment")));
    }
    all.add(List.of("waived", ValidText.waived(evidence)));
    return all;
  }

  private static Map<String, List<String>> byReason(List<ExperimentRow> rows, Status status) {
    return rows.stream()
        .filter(row -> row.status() == status)
        .collect(
            Collectors.groupingBy(
                ExperimentRow::detail,
                LinkedHashMap::new,
                Collectors.mapping(ExperimentRow::name, Collectors.toList())));
  }
}
