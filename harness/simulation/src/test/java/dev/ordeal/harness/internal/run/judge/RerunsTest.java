package dev.ordeal.harness.internal.run.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap.Cause;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.trials.Registers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Reruns failed tests in one JVM, as Surefire's {@code rerunFailingTestsCount} does. */
class RerunsTest {
  private static volatile boolean isRerun;

  /** Each of these tests fails only in its first execution. */
  static class Flaky {
    @TempDir private Path store;

    @Test
    void invalid() {
      Registers.trial(store)
          .on(isRerun ? Registers.backend() : Registers.brokenBackend())
          .run()
          .assertValid();
    }

    @Test
    @Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void undecided() {
      Seeds.of("1").assertValid(firstly(Verdict.unknown("the search gave up")));
    }

    @Test
    void missed() {
      var missed = Evidence.missing(Cause.FAULT_UNCONFIRMED, "kill", "Not confirmed.");
      firstly(Verdict.valid().withEvidence(missed)).run().assertValid();
    }

    private Trial firstly(Verdict verdict) {
      return Registers.trial(store)
          .workload(Registers.scripted(history -> isRerun ? Verdict.valid() : verdict));
    }
  }

  @ParameterizedTest
  @CsvSource({"invalid, stale-read", "undecided, the search gave up"})
  void a_rerun_repeats_a_final_failure(String test, String cause) {
    assertThat(failures(test, false)).singleElement().asString().contains(cause);
    assertThat(failures(test, true)).singleElement().asString().contains("not run again", cause);
  }

  @Test
  void a_rerun_may_replace_a_run_whose_fault_missed() {
    assertThat(failures("missed", false)).hasSize(1);
    assertThat(failures("missed", true)).isEmpty();
  }

  private static List<String> failures(String test, boolean again) {
    isRerun = again;
    var listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Flaky.class, test))
                .build(),
            listener);
    assertThat(listener.getSummary().getTestsStartedCount()).isOne();
    return listener.getSummary().getFailures().stream()
        .map(one -> one.getException().getMessage())
        .toList();
  }
}
