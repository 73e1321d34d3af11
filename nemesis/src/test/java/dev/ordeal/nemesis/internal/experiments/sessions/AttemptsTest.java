package dev.ordeal.nemesis.internal.experiments.sessions;

import static dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending.CHECKED;
import static dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending.UNFINISHED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Attempt;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.judge.Waivers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that an experiment has no result until its data has been read back. */
class AttemptsTest {
  private final Attempts attempts = new Attempts("baseline", new Waivers(List.of()), List::of);

  private void begin(String name) {
    var step = new RunEvent.Step(new InjectionId(name), name, Optional.empty(), Optional.empty());
    attempts.record(step.op());
  }

  private void pass(boolean defersReads) {
    attempts.record(new RunEvent.Recovered(InjectionId.NONE, defersReads).op());
  }

  private List<Ending> endings(boolean hasReadAll) {
    return attempts.all(List.of(), false, hasReadAll).stream().map(Attempt::ending).toList();
  }

  @Test
  void deferred_reads_keep_an_attempt_open_until_a_later_check_or_the_final_phase_has_them() {
    begin("isolate");
    pass(true);
    begin("pause");
    assertThat(endings(false)).containsExactly(CHECKED, UNFINISHED, UNFINISHED);
    assertThat(endings(true)).containsExactly(CHECKED, CHECKED, UNFINISHED);

    pass(false);
    begin("kill");
    assertThat(endings(false)).containsExactly(CHECKED, CHECKED, CHECKED, UNFINISHED);
  }
}
