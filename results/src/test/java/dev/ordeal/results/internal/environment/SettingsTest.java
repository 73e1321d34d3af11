package dev.ordeal.results.internal.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests that a setting is read from a system property, or else from the matching environment
 * variable.
 */
class SettingsTest {

  @Test
  void the_variable_applies_if_the_property_is_blank() {
    assertThat(Setting.variable("ordeal.seed")).isEqualTo("ORDEAL_SEED");
    assertThat(Setting.first("7", "8")).hasValue("7");
    assertThat(Setting.first(null, "8")).hasValue("8");
    assertThat(Setting.first(" ", "8")).hasValue("8");
    assertThat(Setting.first(null, "")).isEmpty();
  }

  @Test
  void surrounding_spaces_are_ignored() {
    String property = "ordeal.settings.test";
    System.setProperty(property, " 8 ");
    try {
      assertThat(Setting.find(property)).hasValue("8");
    } finally {
      System.clearProperty(property);
    }
  }
}
