package dev.ordeal.results.report.internal;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.report.internal.text.EvidenceText;
import dev.ordeal.results.report.internal.text.FaultSummary;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Formats a run that has a stored verdict, but whose history is now missing or truncated. */
public final class IncompleteText {
  private IncompleteText() {}

  /**
   * Returns the text for a run with a damaged history. An invalid verdict is shown with its stored
   * witness. For any other outcome, the text shows what was stored and that it cannot be verified.
   *
   * @param problem a description of the damage
   */
  public static String render(
      RunInfo info, History history, Conclusion conclusion, String problem, Path dir) {
    if (conclusion.outcome() == Outcome.INVALID) {
      var problems =
          new ArrayList<>(
              List.of(problem + ": the counterexample shown comes from the stored verdict"));
      problems.addAll(conclusion.suppressed());
      return FailureText.render(info, history, conclusion.withSuppressed(problems), dir);
    }
    var screen = new Screen();
    String name = ValueText.escape(info.trial(), VerdictText.TRIAL_WIDTH);
    screen.line(name + " is INCOMPLETE: " + problem + "; the verdict is unverifiable");
    Verdict verdict = conclusion.verdict().orElse(Verdict.unknown(conclusion.message()));
    screen.paragraph(
        "stored:      ",
        "%s, based on %d operations"
            .formatted(conclusion.outcome().word(), FailureText.reportedCount(verdict)),
        1);
    screen.paragraph("operations:  ", EvidenceText.operations(verdict.evidence()), 2);
    screen.paragraph(
        "faults:      ",
        new FaultSummary(info, History.builder().build()).text(verdict.evidence()),
        3);
    screen.paragraph("hint:        ", "restore the file, or run the trial again", 1);
    VerdictText.closing(screen, info, conclusion, dir);
    return screen.text();
  }
}
