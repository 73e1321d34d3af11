package dev.ordeal.nemesis.explore;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the shrinker reads from a run about the steps of its timeline. */
@Tag("ci")
class InjectionsTest {
  @Test
  void a_run_records_which_steps_began_and_which_were_injected(@TempDir Path runs) {
    var plan =
        (Timeline)
            Plan.parse(
                """
                timeline [
                  at 0 s, when n2 reaches "start": pause n1, for 10 ms
                  at 0 s, when n2 reaches "start": pause n3, for 10 ms
                  at 1 ms, when n2 reaches "start": kill n1, for 10 ms
                  at 2 ms, when n2 reaches "start": kill n3, for 10 ms
                  at 400 ms: kill n2, for 100 ms
                ]\
                """);
    Run run = Tally.trial(false, runs).faults(plan).time(ofSeconds(2)).run();
    var steps = plan.steps();
    var starts = Injections.starts(plan, run);

    assertThat(starts.apply(steps.get(1))).contains(Duration.ZERO);
    assertThat(starts.apply(steps.get(2)).orElseThrow()).isBetween(ofMillis(500), ofMillis(510));
    assertThat(starts.apply(steps.get(3))).isEmpty();
    assertThat(Injections.injected(plan, run))
        .containsExactly(steps.get(0), steps.get(1), steps.get(4));
  }
}
