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
  void nothing_is_said() {
    before = System.clearProperty(PROPERTY);
  }

  @AfterEach
  void as_it_was() {
    if (before == null) {
      System.clearProperty(PROPERTY);
    } else {
      System.setProperty(PROPERTY, before);
    }
  }

  @Test
  void an_older_engine_is_asked_for_what_it_speaks() {
    ApiVersion.settle(Optional.of("1.41"));
    assertThat(System.getProperty(PROPERTY)).isEqualTo("1.41");
  }

  @Test
  void what_the_user_says_holds() {
    System.setProperty(PROPERTY, "1.40");
    ApiVersion.settle(Optional.of("1.41"));
    assertThat(System.getProperty(PROPERTY)).isEqualTo("1.40");
  }

  @Test
  void an_engine_that_speaks_the_usual_version_needs_no_word() {
    ApiVersion.settle(Optional.of("1.51"));
    ApiVersion.settle(Optional.empty());
    assertThat(System.getProperty(PROPERTY)).isNull();
  }
}
