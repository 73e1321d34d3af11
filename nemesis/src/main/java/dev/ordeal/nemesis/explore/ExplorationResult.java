package dev.ordeal.nemesis.explore;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.results.run.Outcome;
import java.time.Duration;
import java.util.Optional;

/** What an {@link Exploration} has found and covered. */
public final class ExplorationResult {
  private final Outcome outcome;
  private final Optional<Counterexample> counterexample;
  private final Coverage coverage;
  private final Duration searchTime;
  private final String text;
  private volatile boolean isAsserted;

  ExplorationResult(
      Outcome outcome,
      Optional<Counterexample> counterexample,
      Coverage coverage,
      Duration searchTime,
      String text) {
    this.outcome = outcome;
    this.counterexample = counterexample;
    this.coverage = coverage;
    this.searchTime = searchTime;
    this.text = text;
  }

  /**
   * Returns {@code INVALID} if a run failed. Otherwise returns {@code VALID} if some run was valid
   * under faults, most runs were decided, each targeted link was tested, the system always
   * recovered, and the test itself never failed and was never miswired, and else {@code
   * INCONCLUSIVE}.
   */
  public Outcome outcome() {
    return outcome;
  }

  /** Returns the failure that ended the search, if there was one. */
  public Optional<Counterexample> counterexample() {
    return counterexample;
  }

  /** Returns the number of runs of the search, without those of shrinking. */
  public long runs() {
    return coverage.runs();
  }

  /** Returns how much of the budget the search used, without the time for shrinking. */
  public Duration searchTime() {
    return searchTime;
  }

  /**
   * Returns the report that the exploration prints when it ends.
   *
   * <p>If a single run shows why the exploration is inconclusive, the line {@code reproduce:} has
   * the command that repeats that run.
   */
  public String text() {
    return text;
  }

  /**
   * Asserts that the outcome is valid.
   *
   * @throws ViolationError if a run failed
   * @throws InconclusiveError if the runs showed too little
   */
  public ExplorationResult assertValid() {
    isAsserted = true;
    return switch (outcome) {
      case VALID -> this;
      case INVALID -> throw new ViolationError(text);
      default -> throw new InconclusiveError(text);
    };
  }

  /**
   * Asserts that the outcome is valid, that every {@code sometimes} assertion held in some run, and
   * that each class of faults that the cluster supports took effect.
   */
  public ExplorationResult assertCovered() {
    assertValid();
    if (!coverage.uncovered().isEmpty()) {
      throw new InconclusiveError(
          "not covered: " + String.join("; ", coverage.uncovered()) + "\n" + text);
    }
    return this;
  }

  /** Asserts that the search found a failure, and returns it. */
  public Counterexample assertFailure() {
    isAsserted = true;
    return counterexample.orElseThrow(
        () -> new AssertionError("expected a failure, but found none\n" + text));
  }

  /** Asserts that the outcome is valid, unless an assertion was already made. */
  void assertOnce() {
    if (!isAsserted) {
      assertValid();
    }
  }
}
