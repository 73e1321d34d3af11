package dev.ordeal.harness.internal.containers.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkedRuntimeTest {
  @ParameterizedTest
  @CsvSource({
    "Mac OS X, aarch64, aarch64, a JDK for macOS does not run in a Linux container",
    "Mac OS X, x86_64, x86_64, a JDK for macOS does not run in a Linux container",
    "Windows 11, amd64, x86_64, a JDK for Windows does not run in a Linux container",
    "Linux, amd64, aarch64, this JDK is for x86-64 and the engine runs on arm64",
    "Linux, aarch64, x86_64, this JDK is for arm64 and the engine runs on x86-64",
    "Linux, amd64, x86_64, has no jlink"
  })
  void a_jdk_that_cannot_supply_the_runtime_is_recognised(
      String os, String arch, String engine, String why, @TempDir Path jre) {
    assertThat(LinkedRuntime.obstacle(Platform.of(os, arch), Architecture.named(engine), jre))
        .hasValueSatisfying(obstacle -> assertThat(obstacle).endsWith(why));
  }

  @Test
  void the_libraries_outside_of_the_runtime_are_those_that_ldd_names() {
    var ldd =
        """
        /tmp/jre/bin/java:
        \tlinux-vdso.so.1 (0x00007ffd)
        \tlibz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x00007f01)
        \tlibjli.so => /tmp/jre/lib/libjli.so (0x00007f02)
        \tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f03)
        \t/lib64/ld-linux-x86-64.so.2 (0x00007f04)
        \tlibjvm.so => not found
        /tmp/jre/lib/libfoo.so:
        \tstatically linked
        """;
    assertThat(LinkedRuntime.outside(ldd, Path.of("/tmp/jre")))
        .containsExactly(
            "/lib/x86_64-linux-gnu/libc.so.6",
            "/lib/x86_64-linux-gnu/libz.so.1",
            "/lib64/ld-linux-x86-64.so.2");
  }

  @Test
  void runtimes_of_other_modules_are_other_runtimes() {
    var small = new LinkedRuntime(new TreeSet<>(List.of("java.base")));
    var larger = new LinkedRuntime(new TreeSet<>(List.of("java.base", "java.sql")));
    assertThat(small.identity()).isNotEqualTo(larger.identity());
  }
}
