package dev.ordeal.findings;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ordeal.harness.internal.platform.Platform;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the findings are skipped with a reason on platforms that cannot run them. */
@Tag("ci")
class NeedTest {
  @ParameterizedTest
  @CsvSource({
    "POSTGRES, Mac OS X, x86_64, not for macOS on x86-64",
    "POSTGRES, Windows 11, amd64, not for Windows on x86-64",
    "POSTGRES, Linux, aarch64, not for Linux on arm64",
    "POSTGRES, Linux, amd64, xz-utils",
    "SHELL, Windows 11, amd64, needs sh",
    "LINUX, Mac OS X, aarch64, not on macOS",
    "ROOT, Linux, amd64, run it as root"
  })
  void an_unsupported_platform_is_named(Need need, String os, String arch, String reason) {
    var problem = need.problem(Platform.of(os, arch)).orElse("no problem");

    assertTrue(problem.contains(reason), problem);
  }
}
