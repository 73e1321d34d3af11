package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** Tests when {@link RequiresContainers} runs or skips a test. Needs no container engine. */
class RequiresContainersTest {
  private static final Supplier<Optional<String>> ENGINE = Optional::empty;
  private static final Supplier<Optional<String>> NO_ENGINE =
      () -> Optional.of("no engine answers: start Docker");

  @RequiresContainers
  static final class Sample {
    @Test
    void reaches_its_body() {
      throw new IllegalStateException("the body ran");
    }
  }

  @Test
  void by_default_it_runs_if_an_engine_responds() {
    for (String setting : new String[] {"", "auto"}) {
      assertThat(ContainersCondition.decide(setting, ENGINE).isDisabled()).isFalse();
    }
  }

  @Test
  void by_default_it_is_skipped_with_a_reason_if_no_engine_responds() {
    for (String setting : new String[] {"", "auto"}) {
      var decision = ContainersCondition.decide(setting, NO_ENGINE);
      assertThat(decision.isDisabled()).isTrue();
      assertThat(reason(decision)).isEqualTo("no engine answers: start Docker");
    }
  }

  @Test
  void where_containers_are_required_it_runs_and_fails_by_itself() {
    assertThat(ContainersCondition.decide("required", NO_ENGINE).isDisabled()).isFalse();
    var tests = execute("required");
    tests.assertStatistics(all -> all.started(1).failed(1));
  }

  @Test
  void when_disabled_it_is_skipped_without_contacting_the_engine() {
    var decision =
        ContainersCondition.decide(
            "off",
            () -> {
              throw new IllegalStateException("nobody should ask");
            });
    assertThat(decision.isDisabled()).isTrue();
    execute("off").assertStatistics(all -> all.started(0));
  }

  @Test
  void an_unknown_setting_is_rejected() {
    var results =
        EngineTestKit.engine("junit-jupiter")
            .selectors(selectClass(Sample.class))
            .configurationParameter("ordeal.containers", "yes")
            .execute();
    assertThat(results.containerEvents().failed().stream())
        .singleElement()
        .asString()
        .contains("ordeal.containers must be required, auto or off, but was 'yes'");
  }

  private static Events execute(String setting) {
    return EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(Sample.class))
        .configurationParameter("ordeal.containers", setting)
        .execute()
        .testEvents();
  }

  private static String reason(ConditionEvaluationResult decision) {
    return decision.getReason().orElseThrow();
  }
}
