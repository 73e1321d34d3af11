package dev.ordeal.harness.internal.clock;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.internal.platform.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link Faketime} with the values of other platforms. */
class FaketimePlatformTest {
  @ParameterizedTest
  @ValueSource(strings = {"Mac OS X", "Windows 11"})
  void another_system_is_rejected_with_an_alternative(String os) {
    var platform = Platform.of(os, "aarch64");

    assertThatThrownBy(() -> Faketime.library(platform)).hasMessageContaining("simulated backend");
  }
}
