package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.facts.internal.shared.RunFacts;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.checkers.verdict.internal.shared.Judge;
import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Reading;
import dev.ordeal.results.StoredFacts;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.report.VerdictText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.JudgedPart;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.Wording;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The {@code recheck} command: checks a stored history again. */
@Command(
    name = "recheck",
    description = "Checks the history of a stored run again, with its own checker or another one.",
    mixinStandardHelpOptions = true)
final class RecheckCommand extends RunArgument implements Callable<Integer> {

  @Option(
      names = "--checker",
      paramLabel = "NAME",
      description = "Use this checker (default: the checker of the run).")
  private @Nullable String checkerName;

  @Option(names = "--write", description = "Replace the stored verdict with the new one.")
  private boolean write;

  @Mixin private CheckerRunner runner = new CheckerRunner();

  @Override
  public Integer call() {
    StoredRun run = run();
    RunInfo info = run.info();
    Checker checker = checker(info);
    Optional<String> missing = run.missing();
    Reading reading = run.reading();
    if (missing.isPresent() && reading.history().size() == 0) {
      throw new CorruptRunException(
          run.directory(),
          missing.get() + ", so there is nothing to check: restore it, or run the trial again");
    }
    Optional<Conclusion> stored = run.conclusion();
    Optional<JudgedPart> part = stored.flatMap(Conclusion::verdict).flatMap(JudgedPart::of);
    History judged = part.map(some -> some.in(reading.history())).orElse(reading.history());
    var facts =
        new RunFacts(
            FaultTimeline.of(judged, info.faults().kinds()),
            info.expected(),
            info.cluster().clientsAt(),
            recovery(info),
            StoredFacts.read(run));
    Verdict checked = runner.by(checker, facts.historyToCheck());
    Map<String, Verdict> leftOut = leftOut(stored, checked);
    List<Gap> unresolved =
        checkerName == null && checked.validity() == Validity.VALID
            ? unresolved(leftOut)
            : List.of();
    Verdict verdict =
        Judge.verdict(
            part.map(some -> some.told(checked))
                .orElse(checked)
                .withEvidence(Evidence.missing(unresolved)),
            facts);
    Conclusion now = Conclusion.of(verdict, stored.map(Conclusion::ended).orElseGet(Instant::now));
    now = now.withSuppressed(stored.map(Conclusion::suppressed).orElse(List.of())).with(run.work());
    out().print(VerdictText.render(info, reading.history(), now, run.directory()));
    reading.torn().ifPresent(torn -> out().println("history.jsonl: " + torn));
    missing.ifPresent(flaw -> out().println(flaw + ": this verdict covers only the remaining ops"));
    out().println(comparison(stored, now.outcome()));
    if (!leftOut.isEmpty()) {
      out()
          .printf(
              "not rechecked: %s, which the trial checked in addition to \"%s\"%n",
              String.join(", ", leftOut.keySet()), info.checker());
    }
    if (write && missing.isPresent()) {
      out()
          .println(
              "not stored: the history is now incomplete, so the earlier verdict, which covers more"
                  + " of it, is kept");
    } else if (write && !unresolved.isEmpty()) {
      out().println("not stored: the earlier verdict, which has more checks, is kept");
    } else if (write) {
      run.conclude(now, reading.history());
      out().println("stored in verdict.json and verdict.txt");
    }
    out().flush();
    return ExitCode.of(Optional.of(now), missing);
  }

  /** Returns the recovery time of the trial; zero if the run does not state it. */
  private static Duration recovery(RunInfo info) {
    try {
      return Duration.parse(info.options().getOrDefault("recovery", "PT0S"));
    } catch (DateTimeParseException unreadable) {
      return Duration.ZERO;
    }
  }

  /**
   * Returns the checks of the stored verdict that were not repeated: a trial may add checkers to
   * the one that it stores by name.
   */
  private static Map<String, Verdict> leftOut(Optional<Conclusion> stored, Verdict verdict) {
    var parts = parts(stored.flatMap(Conclusion::verdict).orElse(verdict));
    parts.keySet().removeAll(parts(verdict).keySet());
    return parts;
  }

  /** Returns a finding for each of these checks that did not pass in the trial. */
  private static List<Gap> unresolved(Map<String, Verdict> leftOut) {
    String text =
        "The check %s did not pass in the trial, and was not repeated: name its checker with"
            + " --checker.";
    return leftOut.entrySet().stream()
        .filter(check -> check.getValue().validity() != Validity.VALID)
        .map(
            check ->
                Gap.of(Gap.Cause.CHECK_UNDECIDED, check.getKey(), text.formatted(check.getKey())))
        .toList();
  }

  /** Returns the leaf parts of a verdict, by name. */
  private static Map<String, Verdict> parts(Verdict verdict) {
    var leaves = new LinkedHashMap<String, Verdict>();
    verdict
        .parts()
        .forEach(
            (name, part) ->
                leaves.putAll(part.parts().isEmpty() ? Map.of(name, part) : parts(part)));
    return leaves;
  }

  private Checker checker(RunInfo info) {
    String name = checkerName == null ? info.checker() : checkerName;
    return Checkers.named(name)
        .map(Wording.among(info.options())::on)
        .orElseThrow(
            () ->
                new ParameterException(
                    spec().commandLine(),
                    "unknown checker \""
                        + name
                        + "\": set --checker to one of "
                        + String.join(", ", Checkers.names())
                        + "; or add the jar that provides it to the class path"));
  }

  private static String comparison(Optional<Conclusion> stored, Outcome now) {
    if (stored.isEmpty()) {
      return "no verdict was stored: the run is unfinished";
    }
    Outcome before = stored.get().outcome();
    return before == now
        ? "the stored outcome is the same: " + now.word()
        : "the stored outcome DIFFERS: it was " + before.word() + ", now it is " + now.word();
  }
}
