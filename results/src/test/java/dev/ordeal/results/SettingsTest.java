package dev.ordeal.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.internal.shared.Setting;
import org.junit.jupiter.api.Test;

/**
 * Tests that a setting is read from a system property, or else from the matching environment
 * variable.
 */
class SettingsTest {

  @Test
  void a_variable_stands_for_a_property_where_that_is_not_said() {
    assertThat(Settings.variable("ordeal.seed")).isEqualTo("ORDEAL_SEED");
    assertThat(Setting.first("7", "8")).hasValue("7");
    assertThat(Setting.first(null, " 8 ")).hasValue("8");
    assertThat(Setting.first(" ", "8")).hasValue("8");
    assertThat(Setting.first(null, "")).isEmpty();
  }
}
