package dev.ordeal.harness;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.StandardStreams;
import dev.ordeal.results.run.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.opentest4j.TestAbortedException;

/**
 * Runs one trial with many seeds, counts the outcomes, and keeps the runs with an unexpected
 * outcome. If there is only one seed, its run is printed and kept like that of any trial.
 */
final class SeedSweep {
  private static final int LISTED = 50;

  private final Trial trial;
  private final int attempts;
  private final Predicate<Run> isRepeatable;
  private final String expected;
  private final Predicate<Run> isExpected;
  private final Map<String, Integer> counts = new TreeMap<>();
  private final List<String> mismatches = new ArrayList<>();
  private boolean isOne;
  private int seeds;
  private int repeats;
  private String first = "";

  /**
   * Creates a sweep.
   *
   * @param attempts how often a seed is run at most
   * @param isRepeatable whether a run with an unexpected outcome may be repeated
   * @param expected the expected outcome, for messages: "valid" or the names of anomalies
   */
  SeedSweep(
      Trial trial,
      int attempts,
      Predicate<Run> isRepeatable,
      String expected,
      Predicate<Run> isExpected) {
    if (attempts > 1 && trial.cluster().isPresent()) {
      throw new IllegalStateException(
          "several attempts need a fresh cluster each, but trial "
              + trial.name()
              + " runs on an open one: use .on(backend)");
    }
    this.trial = trial;
    this.attempts = attempts;
    this.isRepeatable = isRepeatable;
    this.expected = expected;
    this.isExpected = isExpected;
  }

  /** Runs the trial with each seed in turn. */
  SeedSweep run(List<Long> some) {
    if (some.isEmpty()) {
      throw new TestAbortedException(
          trial.name()
              + ": nothing was run, because none of the seeds belongs to this machine's shard");
    }
    isOne = some.size() == 1;
    for (long seed : some) {
      seeds++;
      long begin = System.nanoTime();
      String what = mismatch(seed).orElse(expected);
      counts.merge(what, 1, Integer::sum);
      double seconds = (System.nanoTime() - begin) / 1e9;
      StandardStreams.out()
          .printf(Locale.ROOT, "%s seed %d: %s, %.1f s%n", trial.name(), seed, what, seconds);
    }
    StandardStreams.out()
        .printf(
            "%s, %d %s: %s%s%n",
            trial.name(),
            seeds,
            isOne ? "seed" : "seeds",
            counts,
            repeats == 0 ? "" : "; repeated runs: " + repeats);
    return this;
  }

  /**
   * Asserts that at most this many seeds had an unexpected outcome.
   *
   * @throws AssertionError if more had
   */
  void demand(int tolerated) {
    if (mismatches.size() > tolerated) {
      var listed = mismatches.stream().limit(LISTED).collect(Collectors.joining(", "));
      throw new AssertionError(
          ("%s: %d of %d seeds did not have the expected outcome (%s): %s%s; the first of"
                  + " them:%n%s")
              .formatted(
                  trial.name(),
                  mismatches.size(),
                  seeds,
                  expected,
                  listed,
                  mismatches.size() > LISTED ? ", ..." : "",
                  first));
    }
  }

  /** Runs the trial with a seed, and returns the outcome if it is unexpected. */
  private Optional<String> mismatch(long seed) {
    try {
      Trial one = trial.seed(seed).unsharded().observedOnlyBy(beginningsFor(trial.observer()));
      Run run = lastAttempt(isOne ? one : one.quiet());
      if (!isExpected.test(run)) {
        return Optional.of(mismatch(seed, words(run), run.details()));
      }
      if (!isOne) {
        delete(run.directory());
      }
      return Optional.empty();
    } catch (HarnessFailure | SetupFailure failure) {
      var text = String.valueOf(failure.getMessage());
      return Optional.of(mismatch(seed, failure.getClass().getSimpleName(), text));
    }
  }

  private Run lastAttempt(Trial seeded) {
    Run run = seeded.run();
    for (int attempt = 2; attempt <= attempts && isRepeated(run); attempt++) {
      repeats++;
      StandardStreams.out()
          .printf(
              "%s seed %d: %s; attempt %d of %d%n",
              trial.name(), seeded.seed(), words(run), attempt, attempts);
      run = seeded.run();
    }
    return run;
  }

  private boolean isRepeated(Run run) {
    return !isExpected.test(run) && isRepeatable.test(run);
  }

  private String mismatch(long seed, String what, String text) {
    mismatches.add(seed + " (" + what + ")");
    first = first.isEmpty() ? text : first;
    return what;
  }

  static void delete(Path run) {
    try {
      Folders.delete(run);
    } catch (IOException undeletable) {
      System.getLogger(SeedSweep.class.getName())
          .log(System.Logger.Level.WARNING, "cannot delete " + run + ": " + undeletable);
    }
  }

  /** Forwards only the start of a run, so that the observer does not retain hundreds of runs. */
  private static Trial.Observer beginningsFor(Trial.Observer observer) {
    return new Trial.Observer() {
      @Override
      public void began(Path directory) {
        observer.began(directory);
      }
    };
  }

  private static String words(Run run) {
    var names = ExpectedAnomalies.foundIn(run);
    return run.outcome().word()
        + (run.outcome() == Outcome.INVALID ? ": " + String.join(", ", names) : "");
  }
}
