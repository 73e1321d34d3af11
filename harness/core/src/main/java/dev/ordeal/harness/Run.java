package dev.ordeal.harness;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.checkers.internal.recovery.AvailabilityOf;
import dev.ordeal.checkers.internal.timeline.Crash;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.harness.cluster.internal.capabilities.RunShrinker;
import dev.ordeal.harness.internal.run.ListRun;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.judge.RecoveryClaims;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.history.History;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The result of one execution of a {@link Trial}: the history and the verdict. Both are also stored
 * in {@link #directory}.
 *
 * <p>A test should call an assertion such as {@link #assertValid}. If the JUnit extension injected
 * the trial and the test calls none, the extension asserts that the run is valid.
 *
 * <p>Each recovery assertion, such as {@link #recoversWithin}, also asserts that the run is valid,
 * unless {@link #assertAnomaly} has already confirmed an expected anomaly. All assertions return
 * this run, so they can be chained.
 */
public final class Run {
  private final Trial trial;
  private final History history;
  private final Verdict verdict;
  private final Outcome outcome;
  private final TrialRun.Result result;
  private final Assertions assertions;
  private final List<ExperimentResult> experiments;

  /** The runs on which assertions about recovery are checked: the sessions, or this run alone. */
  private final List<TrialRun.Result> sessions;

  /** What the test has asserted so far. */
  private static final class Assertions {
    volatile boolean any;
    volatile boolean expectedAnomaly;
  }

  Run(Trial trial, TrialRun.Result result) {
    this(trial, new ListRun.Result(result, List.of(), List.of(result)));
  }

  Run(Trial trial, ListRun.Result list) {
    this(
        list.whole().faults() == trial.faults() ? trial : trial.under(list.whole().faults()),
        list,
        new Assertions());
  }

  private Run(Trial trial, ListRun.Result list, Assertions assertions) {
    this.trial = trial;
    this.result = list.whole();
    this.experiments = list.experiments();
    this.sessions = list.sessions();
    this.assertions = assertions;
    this.history = result.execution().history();
    this.verdict = result.verdict();
    this.outcome = Outcome.of(verdict);
  }

  /**
   * Runs and stores a trial. Its observer and the caller get the same run, unless the observer
   * throws.
   */
  static Run of(Trial trial, TrialSettings settings) {
    var run =
        new TrialRun(settings, problems -> new StoredOutput(settings, Instant.now(), problems));
    return observed(trial, observer -> run.runAlone(one -> observer.accept(new Run(trial, one))));
  }

  static Run of(Trial trial, ListRun list) {
    Run run =
        observed(trial, observer -> list.run(one -> observer.accept(new Run(trial, one))).whole());
    if (list.needsShrinking(run.experiments())) {
      ServiceLoader.load(RunShrinker.class, RunShrinker.class.getClassLoader())
          .findFirst()
          .ifPresent(shrinker -> shrinker.shrink(run));
    }
    return run;
  }

  private static Run observed(Trial trial, Function<Consumer<Run>, TrialRun.Result> execution) {
    var observed = new AtomicReference<Run>();
    var result = execution.apply(run -> trial.observer().ended(observed.updateAndGet(none -> run)));
    return Objects.requireNonNull(observed.get()).withReport(result.report());
  }

  /** Returns a copy with another verdict text. Asserting either run counts for both. */
  Run withReport(RunOutput.Report newReport) {
    return newReport == result.report()
        ? this
        : new Run(
            trial, new ListRun.Result(result.with(newReport), experiments, sessions), assertions);
  }

  TrialRun.Result result() {
    return result;
  }

  /** Returns the trial that was run. */
  public Trial trial() {
    return trial;
  }

  /**
   * Returns the result of each experiment, beginning with the baseline; empty unless the trial ran
   * a list of experiments.
   */
  public List<ExperimentResult> experiments() {
    return experiments;
  }

  /**
   * Returns the history: every invocation and completion of the clients and the nemesis. If
   * experiments ran on several stacks, it is that of the one with the verdict's first anomaly or
   * finding, or else with the most experiments.
   */
  public History history() {
    return history;
  }

  /**
   * Returns the verdict of the workload's checker, including anomalies and evidence. Its {@link
   * Verdict#validity} can be {@code VALID} although evidence is missing and the run is
   * inconclusive. Use {@link #outcome} to decide whether the run passed.
   */
  public Verdict verdict() {
    return verdict;
  }

  /**
   * Returns the outcome: {@link Outcome#VALID}, {@link Outcome#INVALID} or {@link
   * Outcome#INCONCLUSIVE}.
   */
  public Outcome outcome() {
    return outcome;
  }

  /** Returns the directory in which this run is stored. */
  public Path directory() {
    return result.report().directory();
  }

  /** Returns the verdict as a short text, as stored in {@code verdict.txt}. */
  public String text() {
    return result.report().text();
  }

  /**
   * Returns the verdict with the statistics and the command to reproduce the run, which {@link
   * #text} omits if the run is valid, and with the result of each experiment.
   */
  public String details() {
    return outcome == Outcome.VALID || !experiments().isEmpty()
        ? result.report().details()
        : text();
  }

  /**
   * Asserts that the checker found no violation and that the run has enough evidence.
   *
   * @throws ViolationError if the checker found a violation
   * @throws InconclusiveError if the run is inconclusive
   */
  public Run assertValid() {
    assertions.any = true;
    switch (outcome) {
      case VALID -> {}
      case INVALID -> throw new ViolationError(text());
      default -> throw new InconclusiveError(text());
    }
    return this;
  }

  /**
   * Asserts that the checker found an anomaly that has this name, as its main name or as one of its
   * {@code other-names}. Use it to show that a trial detects a known bug. {@link AnomalyTable}
   * lists the names.
   *
   * @throws AssertionError if the run has no anomaly with this name
   */
  public Run assertAnomaly(String anomaly) {
    return assertAnomaly(Set.of(anomaly));
  }

  /**
   * Asserts that the checker found an anomaly that has one of these names. Use it for a bug that
   * can show in several ways.
   *
   * @throws IllegalArgumentException if the set is empty
   * @throws AssertionError if the run has no anomaly with any of these names
   */
  public Run assertAnomaly(Set<String> anomalies) {
    var expected = new ExpectedAnomalies(anomalies);
    assertions.any = true;
    if (!expected.areMetBy(this)) {
      List<String> names = ExpectedAnomalies.foundIn(this);
      var found = names.isEmpty() ? "none" : String.join(", ", names);
      throw new AssertionError(
          "expected the anomaly " + expected.text() + ", but found " + found + "\n" + details());
    }
    assertions.expectedAnomaly = true;
    return this;
  }

  /** Returns the metrics of availability during faults and of recovery after them. */
  public Recovery recovery() {
    return Recovery.in(verdict)
        .orElseThrow(
            () -> new IllegalStateException("the verdict of this run has no recovery metrics"));
  }

  /**
   * Asserts that an operation succeeded within the given time after each fault was healed, and that
   * every node that serves clients worked again within that time. The time is measured from the
   * first request after the heal, and excludes periods in which other faults were active.
   *
   * @throws RecoveryError if recovery took longer; the message names the fault, the time of its
   *     heal and the slowest node
   * @throws InconclusiveError if no fault was healed, or a recovery was still pending after being
   *     observed for less than the limit
   */
  public Run recoversWithin(Duration limit) {
    return claim((claims, any) -> claims.recoversWithin(limit));
  }

  /**
   * Asserts that, after each fault was healed, throughput returned to 90 % of the fault-free
   * baseline within the given time. Throughput is not checked after the final heal at the end of
   * the run. Also asserts that every node worked again. The time is measured as in {@link
   * #recoversWithin}.
   *
   * @throws RecoveryError if recovery took longer
   * @throws InconclusiveError if there was too little fault-free time to measure throughput
   */
  public Run regainsThroughputWithin(Duration limit) {
    return claim((claims, any) -> claims.regainsThroughputWithin(limit));
  }

  /**
   * Asserts that no outage lasted longer than the given time. An outage is a period in which
   * clients sent requests and none succeeded, whether or not a fault was active. The same limit
   * also applies to each node on its own, but only while no fault is active.
   *
   * @throws RecoveryError if an outage was longer; the message gives its start, its end and the
   *     active faults
   * @throws InconclusiveError if no client sent a request
   */
  public Run unavailableAtMost(Duration limit) {
    return claim((claims, any) -> claims.unavailableAtMost(limit));
  }

  /**
   * Asserts a minimum fault tolerance rate: the success rate of operations while faults were
   * active, divided by the success rate in fault-free periods.
   *
   * @param rate the minimum; 1 means that faults must not lower the success rate at all
   * @throws IllegalArgumentException if the rate is negative or NaN
   * @throws RecoveryError if the measured rate is lower
   * @throws InconclusiveError if no operation ran during a fault, or none succeeded without faults
   */
  public Run toleratesAtLeast(double rate) {
    if (!(rate >= 0)) {
      throw new IllegalArgumentException("rate must not be negative or NaN, but was " + rate);
    }
    return claim((claims, any) -> claims.toleratesAtLeast(rate));
  }

  /**
   * Asserts that at least one operation succeeded during each fault, if clients invoked any.
   * Without this assertion, a system may be unavailable for as long as a fault is active.
   *
   * @param functions the functions that count; a success of any one of them is enough. If none is
   *     given, all functions that the workload expects to succeed count.
   * @throws RecoveryError if none succeeded during a fault; the message names the fault and the
   *     error
   * @throws InconclusiveError if clients invoked none of the functions while a fault was active
   */
  public Run staysAvailable(String... functions) {
    return claim((claims, own) ->
        claims.staysAvailable(
            AvailabilityOf.history(own, trial.faults().kinds(), trial.workload().expected()),
            List.of(functions)));
  }

  /**
   * Asserts that the run is valid and that no node crashed by itself. A crash does not count if an
   * injected disk, memory or membership fault explains it. A failed start of a node that was then
   * retried does not count either.
   *
   * <p>These faults on a node explain its crash:
   *
   * <ul>
   *   <li>{@code full-disk}, {@code slow-sync}, {@code exhaust-heap}, {@code starve-memory}, {@code
   *       starve-files}, {@code fail-call}, {@code leave} and {@code replace}, while they are
   *       active and for 2 s after their heal;
   *   <li>{@code flip-bytes}, {@code torn-write}, {@code fail-sync} and {@code join}, at any later
   *       time.
   * </ul>
   *
   * @throws ViolationError if a node crashed, or the run is invalid
   * @throws InconclusiveError if the run is inconclusive, or the backend cannot detect crashes
   */
  public Run assertNoCrashes() {
    return claim((claims, any) -> requireNoCrashes());
  }

  /** Returns a sentence for the crashes of each node that no fault explains. */
  List<String> unexplainedCrashes() {
    return Crash.sentences(
        sessions.stream()
            .flatMap(one -> Crash.in(timeline(one.execution().history())).stream())
            .filter(crash -> crash.cause().isEmpty())
            .toList());
  }

  private void requireNoCrashes() {
    var crashes = unexplainedCrashes();
    if (!crashes.isEmpty()) {
      String found = String.join("\n", crashes);
      throw new ViolationError("expected no crashes, but " + found + "\n" + details());
    }
    if (!result.execution().areCrashesRecorded()) {
      throw new InconclusiveError(
          "crashes were not recorded: the backend cannot detect them, or the trial was aborted\n"
              + details());
    }
  }

  /**
   * Checks a recovery assertion. A violation takes precedence over it; evidence gaps do not. No
   * session may refute it, and the leading one must show it.
   */
  private Run claim(BiConsumer<RecoveryClaims, History> claim) {
    assertions.any = true;
    if (outcome == Outcome.INVALID && !assertions.expectedAnomaly) {
      throw new ViolationError(text());
    }
    String details = details();

    for (TrialRun.Result session : sessions) {
      History own = session.execution().history();
      try {
        claim.accept(
            new RecoveryClaims(
                own, Recovery.in(session.verdict()).orElseGet(this::recovery), details),
            own);
      } catch (InconclusiveError doubt) {
        if (own == history) {
          throw doubt;
        }
      }
    }
    return assertions.expectedAnomaly ? this : assertValid();
  }

  /** Returns whether any assertion has been called on this run. */
  public boolean isAsserted() {
    return assertions.any;
  }

  /**
   * Asserts that the checker found no violation, without requiring that every fault took effect or
   * that every kind of operation succeeded. Use it in a regression test for a shrunk failure: once
   * the bug is fixed, the system may no longer reach the state that such a short plan waits for.
   *
   * @throws ViolationError if the run is invalid
   * @throws InconclusiveError if the checker could not decide, no operation succeeded, the plan
   *     never began, clients or nodes bypassed the faults, or the system was not seen to work after
   *     the final heal
   */
  public Run assertNoViolation() {
    assertions.any = true;
    return VerdictPolicy.showsNoViolation(verdict, timeline(history)) ? this : assertValid();
  }

  private FaultTimeline timeline(History recorded) {
    return FaultTimeline.of(recorded, trial.faults().kinds());
  }
}
