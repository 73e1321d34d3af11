package dev.ordeal.harness.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfiguredShardTest {
  @ParameterizedTest
  @ValueSource(strings = {"ordeal.shard", "ORDEAL_SHARD"})
  void under_gradle_a_shard_must_be_a_system_property(String property) {
    var jvm = new Properties();
    ConfiguredShard.requireInputOfTask("1/2", jvm);

    jvm.setProperty("org.gradle.test.worker", "1");
    assertThatThrownBy(() -> ConfiguredShard.requireInputOfTask("1/2", jvm))
        .hasMessageContainingAll("ORDEAL_SHARD=1/2", "systemProperties(");

    jvm.setProperty(property, "1/2");
    ConfiguredShard.requireInputOfTask("1/2", jvm);
  }
}
