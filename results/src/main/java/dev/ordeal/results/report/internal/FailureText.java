package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Evidence.Tally;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.endings.SuspiciousEndings;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.EmptiedMounts;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.contents.DataArchives;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.report.internal.diagnosis.OddResponses;
import dev.ordeal.results.report.internal.text.ActiveFaults;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.IsolationText;
import dev.ordeal.results.report.internal.text.NodeDiagnosis;
import dev.ordeal.results.report.internal.text.OpLines;
import dev.ordeal.results.report.internal.text.PointText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.report.internal.text.Suspect;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Formats the console text for a run with an invalid verdict. The text fits in 25 lines of 110
 * columns, but takes more lines if the explanations of the anomalies need them.
 */
public final class FailureText {
  /** The maximum number of lines of a verdict, unless the explanations of a failure need more. */
  public static final int LINES = 25;

  static final int HINT_LINES = 3;

  /** The minimum number of lines for the witness, however little room is left. */
  private static final int LEAST_WITNESS = 3;

  /** The number of lines that the witness keeps before the step-by-step argument is shortened. */
  private static final int LEAST_BESIDE_ARGUMENT = 10;

  private static final int MOST_ARGUMENT = 12;
  private static final int MOST_INDENT = 20;
  private static final int NAME_WIDTH = 40;
  private static final int KINDS = 3;

  private FailureText() {}

  /**
   * Returns the verdict text of an invalid run. Other runs are passed on to {@link VerdictText}.
   */
  public static String render(RunInfo info, History history, Conclusion conclusion, Path dir) {
    return render(info, history, conclusion, dir, OpLines.NO_PLACES);
  }

  static String render(
      RunInfo info, History history, Conclusion conclusion, Path dir, IntFunction<String> places) {
    Verdict verdict = conclusion.verdict().orElse(null);
    if (verdict == null || verdict.anomalies().isEmpty()) {
      return VerdictText.render(info, history, conclusion, dir);
    }
    var screen = new Screen();
    Anomaly first = verdict.anomalies().get(0);
    long operations = Math.max(history.invocations().count(), reportedCount(verdict));
    headline(
        screen,
        info,
        verdict,
        " in " + operations + (operations == 1 ? " operation" : " operations"));
    screen.cause(prefix(verdict), first.because());
    var summary = new FaultSummary(info, history);
    var faults = ActiveFaults.of(summary.timeline(), first);
    var diagnosis = NodeDiagnosis.ofStuck(info, history, conclusion, dir);
    boolean isDiagnosed = !diagnosis.lines(NodeDiagnosis.LINES).isEmpty();
    // Only the run to which a session belongs can tell which experiment is to blame.
    var suspect = summary.suspect(first).filter(any -> SessionFolders.runOf(dir).isEmpty());
    Screen below = below(info, summary, verdict, suspect, faults, isDiagnosed);
    if (dir.equals(VerdictText.NOWHERE)) {
      // Without a stored run, there is no other place to read what limits the verdict.
      verdict.evidence().notes().stream()
          .filter(note -> verdict.evidence().kindOf(note) == NoteKind.LIMITATION)
          .filter(note -> !SuspiciousEndings.of(history).contains(note))
          .forEach(note -> below.cause("note:        ", note));
    }
    var closing = new Screen();
    suspect
        .flatMap(Suspect::confirmation)
        .ifPresent(option -> closing.command("to confirm:  ", option));
    closing.paragraph("data:        ", DataArchives.describe(dir), 2);
    VerdictText.closing(closing, info, conclusion, dir);
    proof(
        screen,
        first,
        faults,
        diagnosis,
        places,
        LINES - screen.height() - below.height() - closing.height());
    screen.add(below);
    VerdictText.metrics(screen, conclusion, summary, LINES - closing.height());
    return screen.text() + closing.text();
  }

  /**
   * Returns the explanations of the anomalies after the first.
   *
   * @param isAll whether to explain each, or only the first of each further kind
   */
  public static String others(
      RunInfo info, History history, Conclusion conclusion, Path dir, boolean isAll) {
    List<Anomaly> anomalies = conclusion.verdict().map(Verdict::anomalies).orElse(List.of());
    if (anomalies.size() < 2) {
      return "";
    }
    var timeline = FaultSummary.timelineOf(info, history);
    var responses = new OddResponses(history, anomalies);
    var diagnosis = NodeDiagnosis.ofStuck(info, history, conclusion, dir);
    var kinds = new HashSet<>(Set.of(Symptom.of(anomalies.get(0))));
    var text = new StringBuilder();
    int hidden = 0;
    for (Anomaly one : anomalies.subList(1, anomalies.size())) {
      boolean isNewKind = kinds.add(Symptom.of(one));
      if (isNewKind || isAll) {
        var screen = new Screen().cause("", Symptom.of(one).text() + ": " + one.because());
        proof(screen, one, ActiveFaults.of(timeline, one), diagnosis, OpLines.NO_PLACES, LINES);
        if (isNewKind) {
          explain(screen, one, responses);
        }
        text.append("\n").append(screen.text());
      } else {
        hidden++;
      }
    }
    return hidden == 0 ? text.toString() : text + "\n  show --all explains " + hidden + " more\n";
  }

  /** Adds the witness, the argument and the diagnosis, in about {@code most} lines. */
  static void proof(
      Screen screen,
      Anomaly anomaly,
      ActiveFaults faults,
      NodeDiagnosis diagnosis,
      IntFunction<String> places,
      int most) {
    int least = OpLines.witness(anomaly, faults, places, LEAST_WITNESS).size();
    List<String> clues = diagnosis.lines(most - least);
    int room = Math.max(LEAST_WITNESS, most - clues.size());
    int needed = OpLines.witness(anomaly, faults, places, LINES).size();
    int forWitness = Math.max(Math.min(needed, LEAST_BESIDE_ARGUMENT), room - height(anomaly));
    screen.all(OpLines.witness(anomaly, faults, places, Math.min(room, forWitness)));
    argument(screen, anomaly.argument(), room - Math.min(needed, forWitness));
    screen.all(clues);
  }

  private static int height(Anomaly anomaly) {
    var all = new Screen();
    anomaly.argument().stream().limit(LINES).forEach(step -> step(all, step, LINES));
    return Math.min(MOST_ARGUMENT, all.height());
  }

  /** Adds the steps that fit in {@code most} lines, and a count of the omitted ones. */
  private static void argument(Screen screen, List<String> steps, int most) {
    int end = screen.height() + most;
    for (int i = 0; i < steps.size(); i++) {
      var next = new Screen();
      step(next, steps.get(i), LINES);
      boolean isLast = i == steps.size() - 1;
      if (screen.height() + next.height() + (isLast ? 0 : 1) <= end) {
        step(screen, steps.get(i), LINES);
      } else if (screen.height() < end) {
        int left = steps.size() - i;
        screen.line(
            "  ... %d more %s in verdict.json".formatted(left, left == 1 ? "step" : "steps"));
        return;
      }
    }
  }

  /** Adds one step of the argument, keeping its indentation. */
  private static void step(Screen screen, String step, int most) {
    int indent = Math.min(MOST_INDENT, step.length() - step.stripLeading().length());
    screen.paragraph(" ".repeat(indent), step, most);
  }

  /** A diagnosis of the nodes takes the room of the general explanation and of some counts. */
  private static Screen below(
      RunInfo info,
      FaultSummary summary,
      Verdict verdict,
      Optional<Suspect> suspect,
      ActiveFaults faults,
      boolean isBrief) {
    History history = summary.timeline().history();
    Anomaly first = verdict.anomalies().get(0);
    var below = new Screen();
    var responses = new OddResponses(history, verdict.anomalies());
    if (!isBrief) {
      explain(below, first, responses);
    }
    below.paragraph("isolation:   ", IsolationText.of(verdict), 1);
    suspect.ifPresent(one -> below.paragraph(one.label() + ":     ", one.text(), 2));
    responses
        .hint(first)
        .or(() -> suspect.map(one -> one.hint(first, info.cluster().services())))
        .ifPresent(hint -> below.paragraph("hint:        ", hint, HINT_LINES));
    below.paragraph("also:        ", hiddenFirstStart(verdict), 2);
    VerdictPolicy.findings(verdict).stream()
        .filter(gap ->
            gap.cause() == Gap.Cause.CHECKER_DEFECT || gap.cause() == Gap.Cause.CLIENT_DEFECT)
        .forEach(gap -> below.cause("problem:     ", gap.text()));
    below.paragraph("faults then: ", faults.text(), 2);
    below.paragraph("clients:     ", clients(info, first.witness()), 1);
    below.paragraph("operations:  ", EvidenceText.operations(verdict.evidence()), isBrief ? 1 : 2);
    below.paragraph("faults:      ", summary.text(verdict.evidence()), isBrief ? 1 : 3);
    below.paragraph("heal failed: ", summary.failedHeal(), 2);
    below.paragraph("points:      ", PointText.coverage(summary.timeline()), 1);
    below.paragraph("triggers:    ", EvidenceText.triggers(history), 2);
    EmptiedMounts.sentences(summary.timeline()).forEach(one -> below.cause("note:        ", one));
    Crash.sentences(Crash.in(summary.timeline())).forEach(one -> below.cause("note:        ", one));
    // A client that reports wrong completion types can make a correct system look buggy.
    SuspiciousEndings.of(history).stream()
        .limit(1)
        .forEach(note -> below.cause("note:        ", note));
    return below;
  }

  /** A failed first start has another cause than the anomalies of the load. */
  private static String hiddenFirstStart(Verdict verdict) {
    return verdict.anomalies().stream()
        .skip(1)
        .filter(one -> isOfFirstStart(one) && !isOfFirstStart(verdict.anomalies().get(0)))
        .map(one -> one.because().lines().findFirst().orElse("").replace("; its log ends:", ""))
        .findFirst()
        .map(text -> ValueText.escape(text, 2 * Screen.COLUMNS))
        .orElse("");
  }

  private static boolean isOfFirstStart(Anomaly anomaly) {
    return FirstStartReport.of(anomaly.breaks()).isPresent();
  }

  /** Adds the meaning and the usual cause of an anomaly, if its name is known. */
  public static void explain(Screen below, Anomaly anomaly, OddResponses responses) {
    AnomalyTable.named(anomaly.name())
        .ifPresent(kind ->
            below
                .paragraph("meaning:     ", kind.explained(), 1)
                .paragraph("usual cause: ", responses.causes(anomaly, kind), 2));
  }

  /** Formats the node that the interpreter assigned to each process of the witness. */
  private static String clients(RunInfo info, List<Op> witness) {
    List<String> nodes = info.cluster().clientsAt();
    if (nodes.size() < 2) {
      return "";
    }
    return witness.stream()
        .filter(op -> !op.isNemesis())
        .map(Op::process)
        .distinct()
        .sorted()
        .map(process -> client(process, new ClientNodes(nodes).nodeOf(process).orElse(""), witness))
        .collect(Collectors.joining(", "));
  }

  private static String client(int process, String own, List<Op> witness) {
    String others =
        witness.stream()
            .filter(op -> op.process() == process)
            .flatMap(op -> op.server().stream())
            .filter(node -> !node.equals(own))
            .distinct()
            .map(node -> ValueText.escape(node, Screen.COLUMNS))
            .collect(Collectors.joining(" and "));
    return "p" + process + " at " + own + (others.isEmpty() ? "" : " (served by " + others + ")");
  }

  /** Adds the headline. The anomaly names move to a second line if both do not fit on one. */
  static void headline(Screen screen, RunInfo info, Verdict verdict, String tail) {
    var counts = verdict.counts();
    var kinds = new ArrayList<String>();
    counts.entrySet().stream()
        .limit(KINDS)
        .forEach(kind -> kinds.add(counted(kind.getKey(), kind.getValue())));
    if (counts.size() > KINDS) {
      int more = counts.size() - KINDS;
      kinds.add("... " + more + (more == 1 ? " more kind" : " more kinds"));
    }
    String is = " is INVALID:";
    String head = ValueText.escape(info.trial(), Screen.COLUMNS - is.length()) + is;

    String what = String.join(", ", kinds);
    if (head.length() + 1 + what.length() + tail.length() <= Screen.COLUMNS) {
      screen.line(head + " " + what + tail);
    } else {

      screen.line(head).paragraph("", what + tail, 2);
    }
  }

  /** Returns {@code 464 x lost-element}, {@code at least 3 x stale-read}, or the name alone. */
  static String counted(String name, Verdict.Count count) {
    return (count.number() == 1 ? "" : count + " x ") + ValueText.escape(name, NAME_WIDTH);
  }

  /**
   * Returns the number of operations that the verdict counted, even if the history is now damaged.
   */
  static long reportedCount(Verdict verdict) {
    return verdict.evidence().operations().values().stream().mapToLong(Tally::invoked).sum();
  }

  private static String prefix(Verdict verdict) {
    long found = verdict.counts().values().stream().mapToLong(Verdict.Count::number).sum();
    return found == 1 && verdict.anomalies().size() == 1 ? "" : "first anomaly: ";
  }
}
