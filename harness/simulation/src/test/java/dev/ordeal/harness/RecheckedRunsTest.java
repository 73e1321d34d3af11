package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.testing.RecheckedRuns;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the build rechecks the runs that its tests store. */
@ExtendWith(RecheckedRuns.class)
class RecheckedRunsTest {
  @Test
  void a_run_that_rechecks_differently_fails_its_test(@TempDir Path store) {
    var isFirst = new AtomicBoolean(true);
    Checker impure =
        history -> isFirst.getAndSet(false) ? Verdict.unknown("no idea") : Verdict.valid();
    Registers.trial(store).workload(Registers.scripted(impure)).run();
    assertThatThrownBy(RecheckedRuns::requireAgreement)
        .hasMessageEndingWith("was INCONCLUSIVE [check-undecided], but rechecks as VALID []");
  }
}
