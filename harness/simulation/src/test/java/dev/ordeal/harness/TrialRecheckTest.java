package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a trial rechecks a stored run with a checker that nothing has registered. */
class TrialRecheckTest {
  private static final String RECHECK = "ordeal.recheck";

  @TempDir private Path store;

  @AfterEach
  void runTrialsAgain() {
    System.clearProperty(RECHECK);
  }

  private Trial trial(Checker checker) {
    return Registers.trial(store).workload(Registers.scripted(checker));
  }

  @Test
  void the_present_checker_gets_the_stored_history_and_nothing_is_stored() {
    Run stored = trial(history -> Verdict.valid()).run().assertValid();
    System.setProperty(RECHECK, "latest");

    Run again =
        trial(history -> Verdict.of(List.of(Anomaly.of("too-early", "it is", history.get(0)))))
            .run();

    again.assertAnomaly("too-early");
    assertThat(again.directory()).isEqualTo(stored.directory());
    assertThat(again.history()).hasSameSizeAs(stored.history());
    assertThat(StoredRun.open(stored.directory()).conclusion().orElseThrow().outcome())
        .isEqualTo(stored.outcome());
  }

  @Test
  void another_trial_does_not_pass_on_that_run() {
    trial(history -> Verdict.valid()).run();
    Trial other =
        Trial.named("other")
            .faults(NoFaults.PLAN)
            .on(Registers.backend())
            .workload(Registers.workload())
            .store(RunStore.at(store));
    System.setProperty(RECHECK, "latest");

    assertThatThrownBy(other::run).hasMessageContaining("select only the test of that run");
  }
}
