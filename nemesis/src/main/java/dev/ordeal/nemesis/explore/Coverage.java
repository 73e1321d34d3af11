package dev.ordeal.nemesis.explore;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Run;
import dev.ordeal.history.internal.shared.FinalHeal;
import dev.ordeal.nemesis.Trigger;
import dev.ordeal.results.run.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sums up what the runs of an exploration have exercised. Thread-safe. */
final class Coverage {
  private static final int MOST_LISTED = 12;

  /** The gaps that mean that the workload did not test the system. Others concern one fault. */
  private static final Set<Gap.Cause> UNTESTED =
      EnumSet.of(
          Gap.Cause.NOT_INVOKED,
          Gap.Cause.NO_SUCCESS,
          Gap.Cause.NOTHING_AFTER_FAULT,
          Gap.Cause.HARDLY_EXERCISED,
          Gap.Cause.INTERRUPTED,
          Gap.Cause.NODE_NOT_REACHED,
          Gap.Cause.NODE_NOT_RECOVERED);

  private final Map<FaultClass, Long> confirmed = new EnumMap<>(FaultClass.class);
  private final Map<String, Boolean> sometimes = new TreeMap<>();
  private final List<Survey> surveys = new ArrayList<>();
  private final Tally undecided = new Tally();
  private final Tally untested = new Tally();
  private final Tally crashes = new Tally();
  private final Tally errors = new Tally();
  private final Tally unrecovered = new Tally();
  private final Tally aborted = new Tally();
  private long runs;
  private long valid;
  private long faultless;
  private long successes;
  private Duration time = Duration.ZERO;

  /** The number of runs with some property, and the one of them that is quickest to repeat. */
  private static final class Tally {
    long runs;
    String example = "";
    @Nullable Scenario scenario;

    void add(String text, Scenario other) {
      runs++;
      if (scenario == null || other.steps().size() < scenario.steps().size()) {
        example = text.lines().findFirst().orElse("");
        scenario = other;
      }
    }
  }

  synchronized void add(Survey survey) {
    surveys.add(survey);
  }

  void add(Scenario scenario, Run run, Map<String, Boolean> held) {
    var crash = Runner.crash(run);
    var outage = outage(run);
    synchronized (this) {
      runs++;
      time = time.plus(scenario.time());
      held.forEach((name, was) -> sometimes.merge(name, was, Boolean::logicalOr));
      crash.ifPresent(text -> crashes.add(text, scenario));
      outage.ifPresent(text -> unrecovered.add(text, scenario));
      add(scenario, run.verdict());
      if (run.verdict().validity() == Verdict.Validity.UNKNOWN
          && FinalHeal.in(run.history()).isEmpty()) {
        aborted.add(run.verdict().reason(), scenario);
      }
    }
  }

  /** Returns whether two runs leave the same kinds of doubt. */
  static boolean isAlike(Run one, Run other) {
    return kind(one).equals(kind(other));
  }

  private static List<Object> kind(Run run) {
    boolean isUntested =
        run.verdict().evidence().causes().stream().anyMatch(gap -> UNTESTED.contains(gap.cause()));
    return outage(run).isPresent() && run.outcome() != Outcome.INVALID
        ? List.of("outage", Stall.isIn(run))
        : List.of(run.verdict().validity(), FinalHeal.in(run.history()).isEmpty(), isUntested);
  }

  /** Returns why the system was not seen to work after the final heal, if it was not. */
  private static Optional<String> outage(Run run) {
    return run.verdict().evidence().causes().stream()
        .filter(Gap::isOfRecovery)
        .findFirst()
        .map(Gap::text)
        .or(
            () ->
                Optional.of("No operation succeeded after the final heal.")
                    .filter(any -> Stall.isIn(run)));
  }

  private void add(Scenario scenario, Verdict verdict) {
    Evidence evidence = verdict.evidence();
    successes += evidence.operations().values().stream().mapToLong(Evidence.Tally::ok).sum();
    evidence
        .faults()
        .forEach(
            (kind, tally) -> confirmed.merge(Faults.classOf(kind), (long) tally.bit(), Long::sum));
    var gap = evidence.causes().stream().filter(one -> UNTESTED.contains(one.cause())).findFirst();

    if (verdict.validity() == Verdict.Validity.UNKNOWN) {
      undecided.add(verdict.reason(), scenario);
    } else if (verdict.validity() == Verdict.Validity.INVALID) {
      return;
    } else if (gap.isPresent() || evidence.operations().isEmpty()) {
      untested.add(gap.map(Gap::text).orElse("No client ran an operation."), scenario);
    } else if (evidence.faults().values().stream().anyMatch(tally -> tally.bit() > 0)) {
      valid++;
    } else {
      faultless++;
    }
  }

  synchronized void addError(RuntimeException error, Scenario scenario) {
    runs++;
    errors.add(String.valueOf(error.getMessage()), scenario);
  }

  /** Returns whether the checker could not decide most runs, often because faults are too short. */
  synchronized boolean isMostlyUndecided() {
    return 2 * undecided.runs > runs;
  }

  synchronized long runs() {
    return runs;
  }

  synchronized String progress(Budget budget) {
    return String.format(
        Locale.ROOT,
        "%d s of %d s: %,d runs, %,d valid under faults, %d kinds of event",
        budget.used().toSeconds(),
        budget.total().toSeconds(),
        runs,
        valid,
        events().size());
  }

  private Set<Trigger> events() {
    return surveys.stream().flatMap(survey -> survey.events().stream()).collect(Collectors.toSet());
  }

  /** Returns why the runs do not show that the system is correct, if they do not. */
  synchronized Optional<String> doubt(
      Function<Scenario, String> command, UnaryOperator<Scenario> shortened) {
    Function<Scenario, String> again = command.compose(shortened);
    if (errors.runs > 0) {
      return Optional.of(doubt("the test itself failed", errors, command));
    } else if (unrecovered.runs > 0) {
      return Optional.of(
          doubt("the system was not seen to recover within Trial.recovery", unrecovered, again));
    } else if (aborted.runs > 0) {
      return Optional.of(doubt("the history could not be interpreted", aborted, again));
    } else if (valid > 0) {
      return Optional.empty();
    } else if (undecided.runs > untested.runs) {
      return Optional.of(
          doubt("no run was valid under faults. The checker could not decide", undecided, again));
    }
    return Optional.of(
        untested.runs > 0
            ? doubt("no run was valid under faults. Evidence was missing", untested, again)
            : "no fault took effect in a run that was checked: increase the budget, or extend the"
                + " fault model");
  }

  private String doubt(String what, Tally tally, Function<Scenario, String> again) {
    return "%s in %s of %s runs, for example: %s\n  reproduce: %s"
        .formatted(
            what,
            tally.runs,
            runs,
            tally.example,
            again.apply(Objects.requireNonNull(tally.scenario)));
  }

  /** Returns the supported classes of faults and the assertions that no run has covered. */
  synchronized List<String> uncovered() {
    var missing = new ArrayList<String>();
    surveys.stream()
        .flatMap(survey -> survey.layout().targets().keySet().stream())
        .distinct()
        .filter(type -> confirmed.getOrDefault(type, 0L) == 0)
        .forEach(type -> missing.add(type.word() + ": no such fault took effect"));
    sometimes.forEach(
        (name, held) -> {
          if (!held) {
            missing.add("sometimes \"" + name + "\": it never held");
          }
        });
    return missing;
  }

  /** Returns the summary, as indented lines. */
  synchronized List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add(
        String.format(
            Locale.ROOT,
            "runs: %,d valid under faults, %,d without a confirmed fault, %,d with too few"
                + " successful operations, %,d undecided",
            valid,
            faultless,
            untested.runs,
            undecided.runs));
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
    uncovered().forEach(missing -> lines.add("not covered: " + missing));
    surveys.stream()
        .flatMap(survey -> survey.layout().unsupported().entrySet().stream())
        .map(one -> "left out: " + one.getKey().word() + ", because " + one.getValue())
        .distinct()
        .forEach(lines::add);
    // Some runs are always too harsh or too short to be decided.
    if (10 * undecided.runs > runs) {
      note(lines, "the checker could not decide", undecided, "");
    }
    note(lines, "a node crashed by itself", crashes, " To fail on that, use failOnCrash().");
    return lines;
  }

  private void note(List<String> lines, String what, Tally tally, String advice) {
    if (tally.runs > 0) {
      lines.add(
          "note: %s in %s of %s runs, for example: %s%s"
              .formatted(what, tally.runs, runs, tally.example, advice));
    }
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
