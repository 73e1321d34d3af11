package dev.ordeal.harness.junit;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Entry;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.internal.run.judge.Reruns;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.internal.secrets.Secrets;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.Outcome;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * Reports each experiment of the default plan as a JUnit test of its own.
 *
 * <pre>{@code
 * @TestFactory Stream<DynamicTest> orders(Trial trial) {
 *   return Experiments.of(trial.on(STACK).workload(ORDERS));
 * }
 * }</pre>
 */
public final class Experiments {
  private static final Set<Reason> ELSEWHERE =
      Set.of(Reason.OTHER_SHARD, Reason.NOT_SELECTED, Reason.NOT_QUICK);

  private Experiments() {}

  /**
   * Runs {@linkplain Trial#allExperiments all experiments} of a trial, and then returns a test for
   * each result, and a last one that asserts that the whole run is valid.
   *
   * <p>The test of a passed or accepted experiment passes. That of a failed one throws a {@link
   * ViolationError}, and that of an inconclusive one an {@link InconclusiveError}. The test of an
   * experiment that was not run is aborted with the reason. Experiments outside {@code
   * -Dordeal.shard}, {@code -Dordeal.experiment} or {@link Trial#quick} have no test.
   *
   * <p>Filtering the stream or selecting one of its tests neither shortens the run nor hides its
   * verdict. Use {@link Trial#exclude}, {@link Trial#accept} or {@code -Dordeal.experiment}. The
   * calling method fails too, unless the verdict may be retried and the last test has reported it.
   * Without {@link OrdealExtension}, it fails when the stream is closed.
   *
   * <p>Without the extension, the calling method must therefore return the stream itself, and not a
   * list that it has collected from the stream.
   *
   * @throws IllegalStateException if the trial has another plan than the default one
   */
  public static Stream<DynamicTest> of(Trial trial) {
    Run run = trial.allExperiments().run();
    if (run.outcome() != Outcome.VALID) {
      Reruns.noteFailure(run.text());
    }
    Set<String> elsewhere = stored(run, Experiments::elsewhere).orElse(Set.of());
    var each =
        run.experiments().stream()
            .filter(one -> one.status() != Status.NOT_RUN || !elsewhere.contains(one.name()))
            .map(one -> test(one, run));
    // Surefire 3.5.3 loses the results of tests whose source is no method, so this has the default.
    var whole = DynamicTest.dynamicTest(trial.name() + ": all experiments", run::assertValid);
    return Stream.concat(each, Stream.of(whole)).onClose(EnclosingTest.adopt(run));
  }

  /** Surefire numbers the tests whose source is a method, and names those with any other source. */
  private static DynamicTest test(ExperimentResult result, Run run) {
    var source = run.directory().resolve("verdict.txt").toUri();
    return DynamicTest.dynamicTest(result.name(), source, () -> report(result, run));
  }

  private static Set<String> elsewhere(StoredExperiments all) {
    return all.log().entries().stream()
        .filter(one -> one.omission().map(Omission::reason).filter(ELSEWHERE::contains).isPresent())
        .map(Entry::name)
        .collect(Collectors.toSet());
  }

  private static void report(ExperimentResult result, Run run) {
    switch (result.status()) {
      case PASSED, ACCEPTED -> {}
      case FAILED -> throw new ViolationError(text(result, run));
      case INCONCLUSIVE -> throw new InconclusiveError(text(result, run));
      case NOT_RUN -> throw new TestAbortedException(Secrets.redact(result.detail()));
    }
  }

  private static String text(ExperimentResult result, Run run) {
    return stored(run, all -> all.text(result)).flatMap(text -> text).orElseGet(run::text);
  }

  /** The results do not depend on the run's folder, which may have been lost. */
  private static <T> Optional<T> stored(Run run, Function<StoredExperiments, T> reader) {
    try {
      return StoredExperiments.in(run.directory()).map(reader);
    } catch (CorruptRunException | NoSuchRunException | UncheckedIOException lost) {
      return Optional.empty();
    }
  }
}
