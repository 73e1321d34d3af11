package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.Examples;
import dev.ordeal.checkers.internal.judge.ExplorationJudge;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.TrialAccess;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.results.run.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums up what the runs of an exploration have exercised. Thread-safe. */
final class Coverage {
  private static final int MOST_LISTED = 12;

  private final Map<FaultClass, Long> confirmed = new EnumMap<>(FaultClass.class);
  private final Map<String, Boolean> sometimes = new TreeMap<>();
  private final List<Survey> surveys = new ArrayList<>();
  private final ExplorationJudge<Scenario> judge =
      new ExplorationJudge<>(one -> one.steps().size());
  private final Examples<Scenario> crashes = new Examples<>(one -> one.steps().size());
  private final Set<String> waived = new TreeSet<>();

  private long successes;
  private Duration time = Duration.ZERO;

  synchronized void add(Survey survey) {
    surveys.add(survey);
  }

  void add(Scenario scenario, Run run, Map<String, Boolean> held, List<String> linked) {
    var crash = Runner.crash(run);
    // The search avoids links without traffic, so no fault may ever select a bypassed one.
    var finding =
        Stream.concat(TrialAccess.bypasses(run, linked).stream(), worstFinding(run).stream())
            .min(Comparator.comparing(Gap::category));
    synchronized (this) {
      time = time.plus(scenario.time());
      held.forEach((name, was) -> sometimes.merge(name, was, Boolean::logicalOr));
      crash.ifPresent(text -> crashes.add(text, scenario));
      add(run.verdict().evidence());
      judge.add(scenario, run.verdict(), finding);
    }
  }

  /** Returns whether two runs leave the same kinds of doubt. */
  static boolean isAlike(Run one, Run other) {
    return kind(one).equals(kind(other));
  }

  private static List<Object> kind(Run run) {
    return run.outcome() == Outcome.INVALID
        ? List.of(run.outcome())
        : List.of(worstFinding(run).map(Gap::category), Judge.stall(run.verdict(), run.history()));
  }

  private static Optional<Gap> worstFinding(Run run) {
    return ExplorationJudge.worstFinding(run.verdict(), run.history());
  }

  private void add(Evidence evidence) {
    successes += evidence.operations().values().stream().mapToLong(Evidence.Tally::ok).sum();
    evidence
        .faults()
        .forEach((kind, tally) ->
            confirmed.merge(Catalogue.classOf(kind), (long) tally.bit(), Long::sum));
    for (Obligation one : evidence.obligations()) {
      if (one.status() == Obligation.Status.WAIVED) {
        waived.addAll(one.codes());
      }
    }
  }

  synchronized void addError(RuntimeException error, Scenario scenario) {
    judge.addError(String.valueOf(error.getMessage()), scenario);
  }

  synchronized void addUnconfirmed(Run run, Scenario scenario) {
    judge.addUnconfirmed(run.directory().toString(), scenario);
  }

  /** Returns whether a run without a failure would make the whole exploration inconclusive. */
  static boolean isDecisive(Run run) {
    return worstFinding(run).filter(ExplorationJudge::isDecisive).isPresent();
  }

  synchronized boolean isMostlyUndecided() {
    return judge.isMostlyUndecided();
  }

  synchronized long runs() {
    return judge.counts().runs();
  }

  synchronized String progress(Budget budget) {
    return String.format(
        Locale.ROOT,
        "%d s of %d s: %,d runs, %,d valid under faults, %d kinds of event",
        budget.used().toSeconds(),
        budget.total().toSeconds(),
        runs(),
        judge.counts().valid(),
        events().size());
  }

  private Set<Trigger> events() {
    return surveys.stream().flatMap(survey -> survey.events().stream()).collect(Collectors.toSet());
  }

  synchronized Verdict verdict(
      Function<Scenario, String> command, UnaryOperator<Scenario> shortened) {
    return judge.verdict(command, shortened);
  }

  /** Returns the supported classes of faults and the assertions that no run has covered. */
  synchronized List<String> uncovered() {
    var missing = new ArrayList<String>();
    surveys.stream()
        .flatMap(survey -> survey.layout().targets().keySet().stream())
        .distinct()
        .filter(type -> confirmed.getOrDefault(type, 0L) == 0)
        .forEach(type -> missing.add(type.word() + ": no such fault took effect"));
    sometimes.forEach((name, held) -> {
      if (!held) {
        missing.add("sometimes \"" + name + "\": it never held");
      }
    });
    return missing;
  }

  /** Returns the summary, as indented lines. */
  synchronized List<String> lines() {
    var lines = new ArrayList<String>();
    var counts = judge.counts();
    lines.add(
        String.format(
            Locale.ROOT,
            "runs: %,d valid under faults, %,d without a confirmed fault, %,d with too few"
                + " successful operations, %,d undecided",
            counts.valid(),
            counts.faultless(),
            counts.untested(),
            counts.undecided().runs()));
    lines.add(
        String.format(
            Locale.ROOT, "load: %,d s, %,d successful operations", time.toSeconds(), successes));
    var faults =
        confirmed.entrySet().stream()
            .filter(one -> one.getValue() > 0)
            .map(one -> String.format(Locale.ROOT, "%s %,d", one.getKey().word(), one.getValue()))
            .toList();
    lines.add("confirmed faults: " + listed(faults));
    lines.add("events: " + eventSummary());
    if (sometimes.containsValue(true)) {
      lines.add(
          "sometimes held: " + listed(sometimes.keySet().stream().filter(sometimes::get).toList()));
    }
    if (!waived.isEmpty()) {
      lines.add("waived: " + listed(List.copyOf(waived)));
    }
    uncovered().forEach(missing -> lines.add("not covered: " + missing));
    surveys.stream()
        .flatMap(survey -> survey.layout().unsupported().entrySet().stream())
        .map(one -> "left out: " + one.getKey().word() + ", because " + one.getValue())
        .distinct()
        .forEach(lines::add);
    // Some runs are always too harsh or too short to be decided.
    if (10 * counts.undecided().runs() > runs()) {
      lines.add("note: " + counts.undecided().describe("the checker could not decide", runs()));
    }
    if (crashes.runs() > 0) {
      lines.add(
          "note: "
              + crashes.describe("a node crashed by itself", runs())
              + " To fail on that, use failOnCrash().");
    }
    return lines;
  }

  private String eventSummary() {
    long templates = events().stream().filter(Trigger.OnLog.class::isInstance).count();
    var types =
        surveys.stream().flatMap(one -> one.messageTypes().stream()).distinct().sorted().toList();
    long calls =
        events().stream()
            .filter(
                one -> one instanceof Trigger.OnPoint at && at.point().matches("(before|after) .*"))
            .count();
    return templates
        + " log templates"
        + (calls == 0 ? "" : "; " + calls + " JVM points")
        + (types.isEmpty() ? "" : "; messages " + listed(types));
  }

  private static String listed(List<String> words) {
    String first = words.stream().limit(MOST_LISTED).collect(Collectors.joining(", "));
    return words.isEmpty()
        ? "none"
        : words.size() > MOST_LISTED
            ? first + " and " + (words.size() - MOST_LISTED) + " more"
            : first;
  }
}
