package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.IsolationText;
import dev.ordeal.results.report.internal.text.MetricText;
import dev.ordeal.results.report.internal.text.NodeDiagnosis;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.report.internal.text.PointText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.report.internal.text.StatisticsText;
import dev.ordeal.results.report.internal.text.ValidText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Formats the outcome of a run as the one-screen text that is printed and stored in verdict.txt.
 */
public final class VerdictText {
  /** The maximum width of a trial name in a headline. */
  static final int TRIAL_WIDTH = 60;

  /** The directory of a history that does not belong to a stored run. */
  static final Path NOWHERE = Path.of("");

  private static final int NAME_WIDTH = 40;

  private static final int GAPS = 5;
  private static final int HINTS = 4;
  private static final int NOTES = 3;
  private static final int FAULT_LINES = 7;

  private static final int PROBLEMS = 2;
  private static final int LAST_OPS = 6;
  private static final String INDENT = "  ";

  private VerdictText() {}

  /** Returns the verdict text of a finished run, whatever its outcome. */
  public static String render(RunInfo info, History history, Conclusion conclusion, Path dir) {
    // A history file has no report to refer to.
    if (conclusion.outcome() != Outcome.VALID || dir.equals(NOWHERE)) {
      return detailed(info, history, conclusion, dir);
    }
    String headline = name(info) + " is VALID: " + counts(history);
    return ValidText.render(
        new Screen().line(headline, withoutFaults(info)),
        conclusion,
        new FaultSummary(info, history),
        info.checker(),
        dir);
  }

  /** Returns the end of the headline of a trial that has no plan, or else an empty text. */
  private static String withoutFaults(RunInfo info) {
    return info.faults().plan().equals("no faults") ? "; no fault was injected" : "";
  }

  /** Returns the verdict text, with all notes and statistics even if the run is valid. */
  public static String detailed(RunInfo info, History history, Conclusion conclusion, Path dir) {
    return switch (conclusion.outcome()) {
      case INVALID -> FailureText.render(info, history, conclusion, dir);
      case VALID, INCONCLUSIVE -> judged(info, history, conclusion, dir);
      case SETUP_FAILURE, HARNESS_FAILURE -> failed(info, history, conclusion, dir);
    };
  }

  /**
   * Returns the verdict text for a history file that was checked outside a trial. The headline
   * shows the given name.
   */
  public static String ofFile(String name, History history, Conclusion conclusion) {
    RunInfo info = RunInfo.ofFile(name, conclusion.ended(), EvidenceOf.recordedKinds(history));
    return render(info, history, conclusion, NOWHERE);
  }

  /** Returns the verdict text for a history file, given where it has the op at each position. */
  public static String ofFile(
      String name, History history, Conclusion conclusion, IntFunction<String> places) {
    RunInfo info = RunInfo.ofFile(name, conclusion.ended(), EvidenceOf.recordedKinds(history));
    // A witness is laid out several times, and finding a place scans the whole history.
    var known = new HashMap<Integer, String>();
    IntFunction<String> cached = at -> known.computeIfAbsent(at, places::apply);
    return conclusion.outcome() == Outcome.INVALID
        ? FailureText.render(info, history, conclusion, NOWHERE, cached)
        : render(info, history, conclusion, NOWHERE);
  }

  /**
   * Returns a summary of a run that was killed or is still running.
   *
   * @param torn a description of the journal's torn last line, if it has one
   */
  public static String unfinished(RunInfo info, History history, Optional<String> torn, Path dir) {
    var screen = new Screen();
    screen.line(name(info) + " is UNFINISHED: killed or still running; nothing was checked");
    screen.paragraph("history:     ", counts(history), 1);
    torn.ifPresent(text -> screen.paragraph("             ", text, 1));
    setup(screen, info);
    List<Op> last = history.stream().skip(Math.max(0, history.size() - LAST_OPS)).toList();
    if (!last.isEmpty()) {
      screen.line(INDENT + "last ops:");
      screen.all(OpLines.columns(last));
    }
    screen.command("to check:    ", "ordeal recheck " + ShellSyntax.local().quote(dir.toString()));
    screen.command("reproduce:   ", info.again());
    where(screen, info, dir, "history.jsonl  run.json");
    return screen.text();
  }

  private static String judged(RunInfo info, History history, Conclusion conclusion, Path dir) {
    Verdict verdict = conclusion.verdict().orElse(Verdict.unknown(conclusion.message()));
    boolean valid = conclusion.outcome() == Outcome.VALID;
    var screen = new Screen();
    screen.line(
        name(info) + (valid ? " is VALID" : " is INCONCLUSIVE") + ": " + counts(history),
        valid ? withoutFaults(info) : "");
    // If the checker found no violation, the evidence gaps are the reason and come first.
    boolean lacksEvidence = !valid && verdict.validity() == Verdict.Validity.VALID;
    var summary = new FaultSummary(info, history);
    if (lacksEvidence) {
      gaps(screen, verdict, summary);
    }
    screen.cause(lacksEvidence ? "checker:     " : "", verdict.reason());
    if (!conclusion.message().equals(verdict.reason())) {
      screen.cause("", conclusion.message());
    }
    if (!valid && !lacksEvidence) {
      gaps(screen, verdict, summary);
    }
    var codes = VerdictPolicy.findings(verdict).stream().map(Gap::code).distinct().toList();
    screen.paragraph("findings:    ", String.join(", ", codes), 3);
    screen.paragraph("waived:      ", ValidText.waived(verdict.evidence()), 2);
    screen.all(NodeDiagnosis.ofStuck(info, history, conclusion, dir).lines(NodeDiagnosis.LINES));
    // Without a stored run, there is no other place to read the notes.
    notes(screen, verdict.evidence(), dir.equals(NOWHERE) ? Integer.MAX_VALUE : valid ? NOTES : 1);
    screen.paragraph("isolation:   ", IsolationText.of(verdict), 1);
    screen.paragraph("statistics:  ", StatisticsText.statistics(verdict), 2);
    screen.paragraph("checks:      ", StatisticsText.checks(verdict), 1);
    screen.paragraph("operations:  ", EvidenceText.operations(verdict.evidence()), 2);
    screen.paragraph("faults:      ", summary.text(verdict.evidence()), FAULT_LINES);
    screen.paragraph("points:      ", PointText.coverage(summary.timeline()), 6);
    screen.paragraph("triggers:    ", EvidenceText.triggers(history), 2);
    var closing = new Screen();
    closing(closing, info, conclusion, dir);
    int room = FailureText.LINES - closing.height();
    metrics(screen, conclusion, summary, room);
    String served =
        Recovery.in(verdict).map(r -> RecoveryText.succeeded(r, summary::name)).orElse("");
    part(screen, room, s -> s.paragraph("succeeded:   ", served, 2));
    return screen.text() + closing.text();
  }

  /** Adds statistics and metrics if there is room. Evidence gaps and witnesses take priority. */
  static void metrics(Screen screen, Conclusion conclusion, FaultSummary summary, int most) {
    var recovered = conclusion.verdict().flatMap(Recovery::in);
    boolean isValid = conclusion.outcome() != Outcome.INVALID;
    String confirmed = conclusion.verdict().map(StatisticsText::confirmation).orElse("");
    part(screen, most, s -> s.paragraph("statistics:  ", isValid ? "" : confirmed, 1));
    int room = most - screen.height();
    recovered
        .filter(any -> isValid)
        .ifPresent(r -> part(screen, most, s -> RecoveryText.add(s, r, summary::name, room)));
    recovered.ifPresent(r -> part(screen, most, s -> RecoveryText.addBaseline(s, r)));
    part(screen, most, s -> MetricText.add(s, conclusion.figures()));
    PhaseText.add(screen, conclusion.phases(), most - screen.height());
  }

  private static void part(Screen screen, int most, Consumer<Screen> add) {
    var part = new Screen();
    add.accept(part);
    if (screen.height() + part.height() <= most) {
      add.accept(screen);
    }
  }

  private static void gaps(Screen screen, Verdict verdict, FaultSummary summary) {
    List<Gap> findings = VerdictPolicy.findings(verdict);
    List<String> gaps =
        findings.stream()
            .map(Gap::text)
            .filter(text -> !verdict.reason().contains(text))
            .distinct()
            .toList();
    leadingCrash(verdict.evidence()).ifPresent(crash -> screen.cause("cause:       ", crash));
    gaps.stream().limit(GAPS).forEach(gap -> screen.cause("missing:     ", gap));
    if (gaps.size() > GAPS) {
      more(screen, gaps.size() - GAPS);
    }
    EvidenceText.hints(findings, summary.moreTime()).stream()
        .limit(HINTS)
        .forEach(hint -> screen.cause("hint:        ", hint));
  }

  /** Returns the crash that explains why later faults found their target down. */
  private static Optional<String> leadingCrash(Evidence evidence) {
    return evidence.causes().stream().anyMatch(gap -> gap.cause() == Gap.Cause.TARGET_DOWN)
        ? evidence.notes().stream()
            .filter(note -> evidence.kindOf(note) == NoteKind.CRASH)
            .findFirst()
        : Optional.empty();
  }

  /** Shows every note that limits the verdict, and observations up to {@code room} notes in all. */
  private static void notes(Screen screen, Evidence evidence, int room) {
    var notes = new ArrayList<>(evidence.notes());
    leadingCrash(evidence).ifPresent(notes::remove);
    long important = notes.stream().filter(n -> evidence.kindOf(n) != NoteKind.OBSERVATION).count();
    long most = Math.max(room, important);
    notes.stream().limit(most).forEach(note -> screen.cause("note:        ", note));
    if (notes.size() > most) {
      more(screen, notes.size() - most);
    }
  }

  private static void more(Screen screen, long hidden) {
    screen.line(INDENT + "             ... " + hidden + " more in report.html and verdict.json");
  }

  private static String failed(RunInfo info, History history, Conclusion conclusion, Path dir) {
    var screen = new Screen();
    boolean setup = conclusion.outcome() == Outcome.SETUP_FAILURE;
    screen.line(
        name(info)
            + (setup
                ? " SETUP FAILURE: the cluster did not start; nothing was checked"
                : " HARNESS FAILURE: not caused by the system; nothing was checked"));
    screen.cause("", conclusion.message());
    screen.paragraph("history:     ", counts(history), 1);
    setup(screen, info);
    closing(screen, info, conclusion, dir);
    return screen.text();
  }

  private static void setup(Screen screen, RunInfo info) {
    screen.paragraph(
        "cluster:     ", info.cluster().backend() + ": " + info.cluster().description(), 1);
    screen.paragraph("faults:      ", info.faults().plan(), 1);
  }

  /** Adds the closing lines: other problems, the command to reproduce, and the run directory. */
  static void closing(Screen screen, RunInfo info, Conclusion conclusion, Path dir) {
    List<String> problems = conclusion.suppressed();
    problems.stream().limit(PROBLEMS).forEach(problem -> screen.cause("problem:     ", problem));
    if (problems.size() > PROBLEMS) {
      screen.line(INDENT + "             ... " + (problems.size() - PROBLEMS) + " more problems");
    }
    screen.command("reproduce:   ", info.again());
    if (!dir.equals(NOWHERE)) {
      where(screen, info, dir, "report.html  history.jsonl  verdict.json");
    }
  }

  private static void where(Screen screen, RunInfo info, Path dir, String files) {
    List<String> nodes = info.cluster().nodes();
    String logs = "";
    if (!info.cluster().services().isEmpty()) {
      logs = "  *.log";
    } else if (!nodes.isEmpty()) {
      String last = nodes.size() == 1 ? "" : ".." + nodes.get(nodes.size() - 1);
      logs = "  " + ValueText.escape(nodes.get(0) + last + ".log", NAME_WIDTH);
    }
    String label = INDENT + "run:         ";
    String path = ending(dir.toString(), Screen.COLUMNS - label.length());
    String all = label + path + "  " + files + logs;
    if (all.length() <= Screen.COLUMNS) {
      screen.line(all);
    } else {
      screen.line(label + path).line(" ".repeat(label.length()) + files + logs);
    }
  }

  /** Shortens a long path at its beginning, because the end identifies the run. */
  private static String ending(String path, int width) {
    String safe = ValueText.escape(path, Integer.MAX_VALUE);
    return safe.length() <= width ? safe : "..." + safe.substring(safe.length() - width + 3);
  }

  private static String counts(History history) {
    int operations = 0;
    int open = 0;
    for (int at = 0; at < history.size(); at++) {
      if (history.type(at) == Op.Type.INVOKE && history.process(at) != Op.NEMESIS) {
        operations++;
        open += history.partner(at) < 0 ? 1 : 0;
      }
    }
    return operations
        + (operations == 1 ? " operation" : " operations")
        + (open == 0 ? "" : ", " + open + " still in flight")
        + (history.size() == 0 ? "" : ", " + OpLines.seconds(history.time(history.size() - 1)));
  }

  private static String name(RunInfo info) {
    return ValueText.escape(info.trial(), TRIAL_WIDTH);
  }
}
