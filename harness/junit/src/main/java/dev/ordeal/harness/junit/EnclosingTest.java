package dev.ordeal.harness.junit;

import dev.ordeal.checkers.internal.judge.VerdictPolicy;
import dev.ordeal.harness.HarnessFailure;
import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.ViolationError;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.results.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * The test method that has called {@link Experiments#of}. It fails together with its dynamic tests,
 * because a test runner may skip those, or run them and lose their results.
 */
final class EnclosingTest {
  private static final ThreadLocal<@Nullable EnclosingTest> CURRENT = new ThreadLocal<>();

  /** In parallel execution, a thread that waits for dynamic tests may run another method. */
  private final @Nullable EnclosingTest outer = CURRENT.get();

  private final List<Run> runs = new ArrayList<>();
  private final boolean isFactory;

  private EnclosingTest(boolean isFactory) {
    this.isFactory = isFactory;
  }

  /** Notes that this thread begins a test method. */
  static EnclosingTest begin(boolean isFactory) {
    var test = new EnclosingTest(isFactory);
    CURRENT.set(test);
    return test;
  }

  /**
   * Makes the current test method answer for a run.
   *
   * @return what to do when the stream of its tests is closed. Without the extension, that is the
   *     last chance to fail the method.
   */
  static Runnable adopt(Run run) {
    EnclosingTest test = CURRENT.get();
    if (test == null) {
      return () -> report(run, true);
    }
    test.runs.add(run);
    return () -> {};
  }

  /** Notes that the method and its dynamic tests have ended. */
  void end() {
    CURRENT.set(outer);
  }

  /** Returns the failure of a trial that only this factory is going to report, if there is one. */
  Optional<AssertionError> unreported(Optional<Throwable> thrown) {
    var withoutVerdict =
        thrown
            .filter(one -> one instanceof SetupFailure || one instanceof HarnessFailure)
            .map(one ->
                new AssertionError(
                    String.valueOf(one.getMessage()).lines().findFirst().orElse("")));
    return runs.stream()
        .filter(run -> run.outcome() != Outcome.VALID && !run.isAsserted())
        .filter(run -> thrown.isEmpty() || run.outcome() == Outcome.INVALID)
        .findFirst()
        .map(EnclosingTest::headline)
        .or(() -> withoutVerdict)
        .filter(any -> isFactory);
  }

  /** Fails unless the method has failed already. A failed assumption does not hide a violation. */
  void report(Optional<Throwable> thrown) {
    for (Run run : runs) {
      if (thrown.isEmpty()
          || (thrown.get() instanceof TestAbortedException && run.outcome() == Outcome.INVALID)) {
        report(run, isFactory);
      }
    }
  }

  /** A verdict that may be retried is left to its test: no rerun clears a failure of a factory. */
  private static void report(Run run, boolean isFactory) {
    if (!run.isAsserted()) {
      run.assertValid();
    } else if (isFactory
        && run.outcome() != Outcome.VALID
        && !VerdictPolicy.isRepeatable(run.verdict())) {
      throw headline(run);
    }
  }

  /** Returns a short failure for a verdict that another failure shows in full. */
  private static AssertionError headline(Run run) {
    String text =
        run.text().lines().findFirst().orElse("")
            + "\n  verdict:     "
            + run.directory().resolve("verdict.txt");
    return run.outcome() == Outcome.INVALID
        ? new ViolationError(text)
        : new InconclusiveError(text);
  }
}
