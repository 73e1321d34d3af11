package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.internal.environment.ShellSyntax;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a trial chooses its seed, and that it rejects invalid settings. */
class TrialSettingsTest {

  @BeforeEach
  @AfterEach
  void clear_the_settings() {
    System.clearProperty(Trial.SEED_PROPERTY);
    System.clearProperty(PlanReader.PROPERTY);
  }

  @Test
  void the_default_seed_is_fresh_and_short() {
    var seeds =
        IntStream.range(0, 20).mapToObj(i -> Trial.named("t").seed()).collect(Collectors.toSet());
    assertThat(seeds).hasSizeGreaterThan(15).allMatch(seed -> 0 <= seed && seed < 10_000_000_000L);
  }

  @Test
  void a_trial_keeps_its_seed_when_other_settings_change() {
    var trial = Trial.named("t");
    assertThat(trial.concurrency(3).quiet().on(Registers.backend()).seed()).isEqualTo(trial.seed());
  }

  @Test
  void the_property_sets_the_seed_and_the_trial_can_override_it() {
    System.setProperty(Trial.SEED_PROPERTY, " -42 ");
    assertThat(Trial.named("t").seed()).isEqualTo(-42);
    assertThat(Trial.named("t").seed(5).seed()).isEqualTo(5);
    System.setProperty(Trial.SEED_PROPERTY, "");
    assertThat(Trial.named("t").seed()).isNotNegative();
  }

  @Test
  void a_non_numeric_seed_is_rejected_by_name() {
    System.setProperty(Trial.SEED_PROPERTY, "0x2a");
    assertThatThrownBy(() -> Trial.named("t"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("-Dordeal.seed=0x2a is not valid: the seed must be an integer");
  }

  @Test
  void a_malformed_plan_is_rejected_by_name() {
    System.setProperty(PlanReader.PROPERTY, "kill one");
    assertThatThrownBy(() -> Trial.named("t"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "-Dordeal.plan is set, but no plan parser is on the class path: add the dependency"
                + " ordeal-nemesis");
    System.setProperty(PlanReader.PROPERTY, "@no/such/file");
    assertThatThrownBy(() -> Trial.named("t")).hasMessageContaining("@" + Path.of("no/such/file"));
  }

  @Test
  void the_reproduce_command_keeps_the_container_mode() {
    System.setProperty("ordeal.containers.direct", "false");
    try {
      assertThat(Trial.named("t").seed(1).again("run it").again())
          .isEqualTo(
              "run it "
                  + ShellSyntax.local().property("ordeal.seed", "1")
                  + " "
                  + ShellSyntax.local().property("ordeal.containers.direct", "false"));
    } finally {
      System.clearProperty("ordeal.containers.direct");
    }
  }

  @Test
  void a_trial_is_immutable() {
    var trial = Trial.named("t").seed(1).again("run it");
    var changed = trial.seed(2);
    assertThat(trial.seed()).isEqualTo(1);
    assertThat(changed.again())
        .isEqualTo("run it " + ShellSyntax.local().property("ordeal.seed", "2"));
  }

  @Test
  void a_trial_without_clients_is_rejected() {
    assertThatThrownBy(() -> Trial.named("t").concurrency(0))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("concurrency must be at least 1, but was 0");
  }
}
