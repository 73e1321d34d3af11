package dev.ordeal.harness;

import dev.ordeal.checkers.AvailabilityOf;
import dev.ordeal.checkers.Recovery;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.anomalies.AnomalyTable;
import dev.ordeal.checkers.timeline.internal.shared.Crash;
import dev.ordeal.checkers.timeline.internal.shared.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A trial that has run: its history and the verdict on it, both stored.
 *
 * <p>A run asks to be asserted: one that was not fails its test if the extension injected the
 * trial.
 *
 * <p>Each recovery claim, such as {@link #recoversWithin}, also asserts that the run is valid,
 * unless {@link #assertAnomaly} has confirmed an expected anomaly before.
 */
public final class Run {
  private final Trial trial;
  private final History history;
  private final Verdict verdict;
  private final Outcome outcome;
  private final Path directory;
  private final String text;
  private final boolean areCrashesRecorded;
  private final Assertions assertions;

  /** What the test has asserted so far. */
  private static final class Assertions {
    volatile boolean any;
    volatile boolean expectedAnomaly;
  }

  Run(
      Trial trial,
      History history,
      Verdict verdict,
      Outcome outcome,
      Path directory,
      String text,
      boolean areCrashesRecorded) {
    this(trial, history, verdict, outcome, directory, text, areCrashesRecorded, new Assertions());
  }

  private Run(
      Trial trial,
      History history,
      Verdict verdict,
      Outcome outcome,
      Path directory,
      String text,
      boolean areCrashesRecorded,
      Assertions assertions) {
    this.areCrashesRecorded = areCrashesRecorded;
    this.assertions = assertions;
    this.trial = trial;
    this.history = history;
    this.verdict = verdict;
    this.outcome = outcome;
    this.directory = directory;
    this.text = text;
  }

  /** The same run, told in other words: who asserts one asserts both. */
  Run told(String newText) {
    return new Run(
        trial, history, verdict, outcome, directory, newText, areCrashesRecorded, assertions);
  }

  /** The trial that ran. */
  public Trial trial() {
    return trial;
  }

  /** What every client and the nemesis saw. */
  public History history() {
    return history;
  }

  /** The judgement of the workload's checker, with its evidence. */
  public Verdict verdict() {
    return verdict;
  }

  /**
   * How it ended: {@link Outcome#VALID}, {@link Outcome#INVALID} or {@link Outcome#INCONCLUSIVE}.
   */
  public Outcome outcome() {
    return outcome;
  }

  /** The folder it is stored in. */
  public Path directory() {
    return directory;
  }

  /** The verdict on one screen, as stored in {@code verdict.txt}. */
  public String text() {
    return text;
  }

  /**
   * The system must have kept its promise.
   *
   * @throws ViolationError if it broke it
   * @throws InconclusiveError if nobody can tell
   */
  public Run assertValid() {
    assertions.any = true;
    switch (outcome) {
      case VALID -> {}
      case INVALID -> throw new ViolationError(text);
      default -> throw new InconclusiveError(text);
    }
    return this;
  }

  /**
   * Asserts that the checker found an anomaly with exactly this name. Use it to show that a trial
   * detects a known bug. {@link AnomalyTable} lists the names.
   *
   * @throws AssertionError if the run has no anomaly with this name
   */
  public Run assertAnomaly(String anomaly) {
    return assertAnomaly(Set.of(anomaly));
  }

  /**
   * Asserts that the checker found an anomaly with exactly one of these names. Use it for a bug
   * that can show in several ways.
   *
   * @throws IllegalArgumentException if the set is empty
   * @throws AssertionError if the run has no anomaly with any of these names
   */
  public Run assertAnomaly(Set<String> anomalies) {
    return assertFound(ExpectedAnomalies.exactly(anomalies));
  }

  /**
   * Asserts that the checker found an anomaly that has this name or alias.
   *
   * @throws AssertionError if the run has no such anomaly
   * @deprecated Use {@link #assertAnomaly(String)}, which matches exactly. An alias such as {@code
   *     stale-read} matches several different anomalies.
   */
  @Deprecated
  public Run assertConvicted(String anomaly) {
    return assertConvicted(Set.of(anomaly));
  }

  /**
   * Asserts that the checker found an anomaly that has one of these names or aliases.
   *
   * @throws IllegalArgumentException if the set is empty
   * @throws AssertionError if the run has no such anomaly
   * @deprecated Use {@link #assertAnomaly(Set)}, which matches exactly.
   */
  @Deprecated
  public Run assertConvicted(Set<String> anomalies) {
    return assertFound(ExpectedAnomalies.orAliases(anomalies));
  }

  private Run assertFound(ExpectedAnomalies expected) {
    assertions.any = true;
    if (!expected.areMetBy(this)) {
      List<String> names = ExpectedAnomalies.foundIn(this);
      var found = names.isEmpty() ? "none" : String.join(", ", names);
      throw new AssertionError(
          "expected the anomaly " + expected.text() + ", but found " + found + "\n" + text);
    }
    assertions.expectedAnomaly = true;
    return this;
  }

  /** How the system bore the faults and came back from them. */
  public Recovery recovery() {
    return Recovery.in(verdict)
        .orElseThrow(() -> new IllegalStateException("the verdict of a run lacks its recovery"));
  }

  /**
   * After every healing an operation must have succeeded within this time: of calm, as other faults
   * that were in force count against no healed one, and from the first operation on that was asked
   * for. Every node that serves clients must also work again within this time.
   *
   * @throws RecoveryError if one took longer; it names the fault, its healing and the worst node
   * @throws InconclusiveError if no fault was healed, or one was watched for less than this time
   */
  public Run recoversWithin(Duration limit) {
    return claim(claims -> claims.recoversWithin(limit));
  }

  /**
   * After every healing, but the one in the end, the throughput must have been back at 90 % of that
   * of the calm within this time, counted as in {@link #recoversWithin}, and every node must work
   * again.
   *
   * @throws RecoveryError if it took longer
   * @throws InconclusiveError if there was too little calm to tell
   */
  public Run regainsThroughputWithin(Duration limit) {
    return claim(claims -> claims.regainsThroughputWithin(limit));
  }

  /**
   * At no time, in calm or storm, may clients have asked for longer than this without any ok. The
   * same holds for each node while no fault is active.
   *
   * @throws RecoveryError if they did; it says from when to when, and which faults there were
   */
  public Run unavailableAtMost(Duration limit) {
    return claim(claims -> claims.unavailableAtMost(limit));
  }

  /**
   * The share of operations that are ok in storm must be at least this part of that in calm.
   *
   * @param rate the fault tolerance rate: 1 if faults may harm nobody
   * @throws RecoveryError if it is less
   * @throws InconclusiveError if there was no storm, or nothing was ok in calm
   */
  public Run toleratesAtLeast(double rate) {
    if (!(rate >= 0)) {
      throw new IllegalArgumentException("rate must not be negative or NaN, but was " + rate);
    }
    return claim(claims -> claims.toleratesAtLeast(rate));
  }

  /**
   * While each fault was in force, an operation must have succeeded, if clients tried any; without
   * this claim a system may stop as long as a fault lasts.
   *
   * @param functions of these together; of all that are expected to succeed if none is named
   * @throws RecoveryError if none did; it names the fault, and what went wrong meanwhile
   * @throws InconclusiveError if clients tried nothing while a fault was in force
   */
  public Run staysAvailable(String... functions) {
    var availability =
        AvailabilityOf.history(history, trial.faults().kinds(), trial.workload().expected());
    return claim(claims -> claims.staysAvailable(availability, List.of(functions)));
  }

  /**
   * Asserts that the run is valid and that no node crashed by itself. A crash that an injected
   * disk, memory or membership fault explains is not counted, nor is a start that was retried.
   *
   * @throws ViolationError if a node crashed, or the run is invalid
   * @throws InconclusiveError if the run is inconclusive, or the backend cannot see crashes
   */
  public Run assertNoCrashes() {
    return claim(unused -> requireNoCrashes());
  }

  private void requireNoCrashes() {
    var timeline = FaultTimeline.of(history, trial.faults().kinds());
    var crashes = Crash.in(timeline).stream().filter(crash -> crash.cause().isEmpty()).toList();
    if (!crashes.isEmpty()) {
      String found = String.join("\n", Crash.sentences(crashes));
      throw new ViolationError("expected no crashes, but " + found + "\n" + text);
    }
    if (!areCrashesRecorded) {
      throw new InconclusiveError(
          "crashes were not recorded: the backend cannot see them, or the trial broke\n" + text);
    }
  }

  /** A violation is reported before the claim, missing evidence after it. */
  private Run claim(Consumer<RecoveryClaims> claim) {
    assertions.any = true;
    if (outcome == Outcome.INVALID && !assertions.expectedAnomaly) {
      throw new ViolationError(text);
    }
    claim.accept(new RecoveryClaims(history, recovery(), text));
    return assertions.expectedAnomaly ? this : assertValid();
  }

  /** Whether somebody asserted something of it. */
  public boolean isAsserted() {
    return assertions.any;
  }
}
