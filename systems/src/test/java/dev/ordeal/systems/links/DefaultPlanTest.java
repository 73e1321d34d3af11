package dev.ordeal.systems.links;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.links.Forwarder.Trait;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests {@link Plan#everything()} on a stack of real processes. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class DefaultPlanTest {
  @Test
  void a_trial_with_a_time_names_the_experiment_that_loses_an_effect(Trial trial) {
    Run run =
        Forwarders.trial(trial, Trait.LOSSY)
            .faults(Plan.everything())
            .time(ofSeconds(5))
            .recovery(ofSeconds(8))
            .run();
    run.assertAnomaly("lost-effect");
    assertThat(run.experiments())
        .filteredOn(one -> !one.anomalies().isEmpty())
        .extracting(ExperimentResult::name)
        .contains("app->ledger: reset connections before any request");
    assertThat(
            Events.all(run.history(), RunEvent.Step.class).findFirst().orElseThrow().event().name())
        .startsWith("app->ledger: lose the response");
    assertThat(run.history()).contains(run.verdict().anomalies().get(0).breaks());
    assertThat(run.directory().resolve("app.log")).exists();
  }
}
