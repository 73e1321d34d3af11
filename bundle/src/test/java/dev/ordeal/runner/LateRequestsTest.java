package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.testing.ExperimentSelection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that the delivery of a late request passes only if a newer one has overtaken it. */
@ExtendWith(OrdealExtension.class)
@Isolated("the selection is a system property")
@Tag("ci")
class LateRequestsTest {
  private static final String NAME = "app->books: deliver late POST /offsets/N";

  private static Run run(Trial trial, Warehouse.Bug... bugs) {
    return ExperimentSelection.only(NAME, Warehouses.trial(trial, Warehouses.BOOKS, bugs)::run);
  }

  @Test
  void it_passes_after_a_newer_request(Trial trial) {
    assertThat(run(trial).assertValid().details())
        .containsPattern("passed .*" + NAME + " \\(newer requests succeeded first");
  }

  @Test
  void it_has_not_run_if_the_sender_backs_off(Trial trial) {
    Run run = run(trial, Warehouse.Bug.BACKS_OFF);

    assertThatThrownBy(run::assertValid).hasMessageContaining("No experiment ran");
    assertThat(run.details())
        .containsPattern("not run .*" + NAME)
        .containsIgnoringWhitespaces("no newer one succeeded");
  }
}
