package dev.ordeal.harness.internal.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests platform detection with the values that JVMs report on each platform. */
class PlatformTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "Linux, amd64, LINUX, X86_64",
    "Linux, aarch64, LINUX, ARM64",
    "Linux, ppc64le, LINUX, OTHER",
    "Mac OS X, x86_64, MACOS, X86_64",
    "Mac OS X, aarch64, MACOS, ARM64",
    "Darwin, arm64, MACOS, ARM64",
    "Windows 11, amd64, WINDOWS, X86_64",
    "Windows Server 2022, aarch64, WINDOWS, ARM64",
    "FreeBSD, amd64, OTHER, X86_64"
  })
  void recognizes_the_system_and_architecture(
      String name, String arch, Os os, Architecture architecture) {
    var platform = Platform.of(name, arch);

    assertThat(platform.os()).isEqualTo(os);
    assertThat(platform.architecture()).isEqualTo(architecture);
    assertThat(platform.isPosix()).isEqualTo(os != Os.WINDOWS);
    assertThat(platform.proc().exists()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "0000000000000000, false, false",
    "00000000a80425fb, false, false",
    "00000000a80435fb, true, false",
    "000001ffffffffff, true, true"
  })
  void privileges_come_from_the_effective_capabilities_not_from_the_user_name(
      String mask, boolean network, boolean system) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("self")).resolve("status"),
        "CapPrm:\t000001ffffffffff\nCapEff:\t" + mask + "\n");
    var platform = Platform.of("Linux", "amd64").withUser("root").withProc(new Proc(folder));

    assertThat(platform.has(Privilege.NET_ADMIN)).isEqualTo(network);
    assertThat(platform.has(Privilege.SYS_ADMIN)).isEqualTo(system);
  }

  @Test
  void programs_have_a_suffix_on_windows() throws IOException {
    assertThat(Files.createFile(folder.resolve("etcd.exe")).toFile().setExecutable(true)).isTrue();
    var path = List.of(folder.resolve("absent"), folder);

    assertThat(Platform.of("Windows 11", "amd64").withPath(path).missing("etcd", "ip"))
        .containsExactly("ip");
    assertThat(Platform.of("Linux", "amd64").withPath(path).program("etcd")).isEmpty();
  }
}
