package dev.ordeal.harness.internal.containers.sidecars;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the sidecar's image falls back to a base image. */
class SidecarImageTest {
  @ParameterizedTest
  @CsvSource({"Mac OS X, aarch64, ARM64", "Windows 11, amd64, X86_64", "Linux, amd64, ARM64"})
  void the_hosts_programs_are_not_used_if_the_engine_cannot_run_them(
      String os, String arch, Architecture engine) throws IOException {
    var host = Platform.of(os, arch).withPath(Platform.current().path());

    assertThat(SidecarImage.fromHost(host, engine)).isEmpty();
  }
}
