package dev.ordeal.harness.internal.containers.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_PROPERTIES)
class ApiVersionTest {
  private static final String PROPERTY = "api.version";

  private @Nullable String before;

  @BeforeEach
  void clear_the_api_version() {
    before = System.clearProperty(PROPERTY);
  }

  @AfterEach
  void restore_the_api_version() {
    if (before == null) {
      System.clearProperty(PROPERTY);
    } else {
      System.setProperty(PROPERTY, before);
    }
  }

  @Test
  void an_older_engine_gets_its_own_api_version() {
    ApiVersion.settle(Optional.of("1.41"));
    assertThat(System.getProperty(PROPERTY)).isEqualTo("1.41");
  }

  @Test
  void a_configured_version_takes_precedence() {
    System.setProperty(PROPERTY, "1.40");
    ApiVersion.settle(Optional.of("1.41"));
    assertThat(System.getProperty(PROPERTY)).isEqualTo("1.40");
  }

  @Test
  void an_engine_that_supports_the_default_version_needs_no_override() {
    ApiVersion.settle(Optional.of("1.51"));
    ApiVersion.settle(Optional.empty());
    assertThat(System.getProperty(PROPERTY)).isNull();
  }
}
