package dev.ordeal.harness.internal.disks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.platform.Platform;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link FuseSupport} with the values of other platforms. */
class FuseSupportPlatformTest {
  @ParameterizedTest
  @ValueSource(strings = {"Mac OS X", "Windows 11"})
  void another_system_is_rejected_with_an_alternative(String os) {
    var platform = Platform.of(os, "aarch64");

    assertThat(FuseSupport.problem(platform).orElseThrow()).contains("Linux", "simulated backend");
  }
}
