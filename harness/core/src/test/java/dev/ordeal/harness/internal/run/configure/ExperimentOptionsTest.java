package dev.ordeal.harness.internal.run.configure;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ExperimentOptionsTest {
  @Test
  void an_acceptance_needs_one_anomaly_and_a_reason() {
    var options = ExperimentOptions.DEFAULT;

    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "*", "all"))
        .withMessageContaining("one name");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "hung-call", " "))
        .withMessageContaining("reason");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> options.accepting("*", "link-untested:a->b", "idle"))
        .withMessageContaining("waive");
  }
}
