package dev.ordeal.results.report.internal.text;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Obligation.Kind;
import dev.ordeal.checkers.Obligation.Status;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.judge.Untested;
import dev.ordeal.checkers.internal.timeline.PointTable;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.report.internal.ValueText;
import dev.ordeal.results.run.Conclusion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a valid run in a few lines: what was tested, what was not, and where the report is. */
public final class ValidText {
  static final int LINES = 8;

  /** The number of subjects that a remark names. */
  private static final int NAMED = 3;

  /** A remark that limits a verdict. */
  public record Limit(String label, String text) {
    /** Returns whether it names something that was not tested. */
    public boolean isUntested() {
      return label.equals(UntestedText.LABEL);
    }
  }

  private ValidText() {}

  /** Completes a screen that has the headline, and returns its text. */
  public static String render(
      Screen screen, Conclusion conclusion, FaultSummary summary, String checker, Path dir) {
    Evidence evidence = conclusion.verdict().orElseThrow().evidence();
    List<Limit> limits = limits(evidence, conclusion.suppressed());
    screen.paragraph("checked:     ", checked(evidence, checker), 1);
    screen.paragraph("tested:      ", tested(evidence, summary), limits.isEmpty() ? 3 : 2);
    int shown = Math.min(limits.size(), LINES - 1 - screen.height());
    for (int i = 0; i < shown; i++) {
      int room = LINES - screen.height() - (shown - i);
      screen.paragraph(limits.get(i).label(), limits.get(i).text(), room);
    }
    int hidden = limits.size() - shown;
    String more =
        hidden == 0 ? "" : " (with %d more %s)".formatted(hidden, hidden == 1 ? "note" : "notes");
    // The path is never shortened, so that it can be opened.
    String report = ValueText.escape(dir.resolve(ReportPage.FILE).toString(), Integer.MAX_VALUE);
    return screen.text() + "  report:      " + report + more + "\n";
  }

  /** Returns the checks that were decided. */
  public static String checked(Evidence evidence, String checker) {
    String checks = subjects(evidence, Kind.CHECK);
    boolean isWaived = with(evidence, Status.WAIVED).anyMatch(one -> one.kind() == Kind.CHECK);
    return !checks.isEmpty() ? checks : isWaived ? "nothing" : checker;
  }

  /** Returns the faults that took effect, and the links that met them. */
  public static String tested(Evidence evidence, FaultSummary summary) {
    String faults =
        evidence.faults().entrySet().stream()
            .filter(kind -> kind.getValue().bit() > 0)
            .map(kind -> kind.getValue().bit() + " x " + summary.name(kind.getKey()))
            .collect(Collectors.joining(", "));
    String links = subjects(evidence, Kind.LINK);
    String firstStart =
        FirstStartReport.in(summary.timeline().history())
            .filter(report -> !report.crashes().isEmpty())
            .map(FirstStartReport::summary)
            .orElse("");
    return Stream.of(
            faults.isEmpty() && firstStart.isEmpty() ? "no faults" : faults,
            firstStart,
            PointTable.of(summary.timeline()).map(PointTable::summary).orElse(""),
            links.isEmpty() ? "" : "links: " + links)
        .filter(text -> !text.isEmpty())
        .collect(Collectors.joining("; "));
  }

  /** Returns what limits the verdict, the most important first. */
  private static List<Limit> limits(Evidence evidence, List<String> problems) {
    var limits = new ArrayList<Limit>();
    String waived = waived(evidence);
    if (!waived.isEmpty()) {
      limits.add(new Limit("waived:      ", waived));
    }
    problems.forEach(problem -> limits.add(new Limit("problem:     ", problem)));
    limits.addAll(remarks(evidence, List.of(), NAMED));
    return limits;
  }

  /**
   * Returns the notes that limit a verdict and what was not tested, the most important first.
   *
   * @param listed the links and faults that are listed elsewhere
   * @param most the number of subjects that are named for one reason
   */
  public static List<Limit> remarks(Evidence evidence, List<Untested.Entry> listed, int most) {
    var limits = new ArrayList<Limit>();
    notes(evidence, NoteKind.CRASH).forEach(note -> limits.add(new Limit("note:        ", note)));
    var untested = new ArrayList<>(notes(evidence, NoteKind.UNTESTED));
    with(evidence, Status.NOT_APPLICABLE)
        .filter(one -> listed.stream().noneMatch(entry -> entry.isAbout(one)))
        .filter(one -> evidence.notes().stream().noneMatch(one.detail()::contains))
        .collect(
            Collectors.groupingBy(
                Obligation::detail,
                LinkedHashMap::new,
                Collectors.mapping(ValidText::name, Collectors.toList())))
        .forEach((why, names) -> untested.add(listed(names, most) + ": " + why));
    untested.forEach(text -> limits.add(new Limit(UntestedText.LABEL, text)));
    for (NoteKind kind : List.of(NoteKind.FAILED_STEP, NoteKind.LIMITATION)) {
      notes(evidence, kind).forEach(note -> limits.add(new Limit("note:        ", note)));
    }
    return limits;
  }

  private static String listed(List<String> names, int most) {
    int hidden = names.size() - most;
    return names.stream().limit(most).collect(Collectors.joining(", "))
        + (hidden > 0 ? " and " + hidden + " more" : "");
  }

  private static String name(Obligation one) {
    return switch (one.kind()) {
      case FAULT -> one.subject();
      case SWEEP -> "sweep of " + one.subject();
      default -> one.name();
    };
  }

  private static List<String> notes(Evidence evidence, NoteKind kind) {
    return evidence.notes().stream().filter(note -> evidence.kindOf(note) == kind).toList();
  }

  private static String subjects(Evidence evidence, Kind kind) {
    return with(evidence, Status.MET)
        .filter(one -> one.kind() == kind && !one.subject().isEmpty())
        .map(Obligation::subject)
        .collect(Collectors.joining(", "));
  }

  private static Stream<Obligation> with(Evidence evidence, Status status) {
    return evidence.obligations().stream().filter(one -> one.status() == status);
  }

  /** Returns the codes of the findings that the user has waived; empty if there are none. */
  public static String waived(Evidence evidence) {
    return with(evidence, Status.WAIVED)
        .flatMap(one -> one.codes().stream())
        .collect(Collectors.joining(", "));
  }
}
