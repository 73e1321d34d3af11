package dev.ordeal.harness.cluster.processes.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each platform that cannot run {@code packets()} on processes is given its fix. */
class PacketSupportTest {
  @ParameterizedTest
  @CsvSource({
    "Mac OS X, macOS has no network namespaces; use ContainerBackend",
    "Windows 11, Windows has no network namespaces; use ContainerBackend",
    "Linux, install the packages bash"
  })
  void a_missing_prerequisite_is_rejected_before_anything_starts(String os, String fix) {
    assertThatThrownBy(() -> NodeNetwork.open(List.of("n1"), Platform.of(os, "aarch64")))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining(fix);
  }

  @ParameterizedTest
  @CsvSource({
    "kernel/apparmor_restrict_unprivileged_userns, 1,"
        + " sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0",
    "kernel/unprivileged_userns_clone, 0, sudo sysctl -w kernel.unprivileged_userns_clone=1",
    "user/max_user_namespaces, 0, sudo sysctl -w user.max_user_namespaces=10000",
    "kernel/apparmor_restrict_unprivileged_userns, 0, run as root"
  })
  void the_fix_names_the_kernel_parameter_that_forbids_user_namespaces(
      String parameter, String value, String fix, @TempDir Path proc) throws IOException {
    var file = proc.resolve("sys").resolve(parameter);
    Files.createDirectories(file.getParent());
    Files.writeString(file, value + "\n");

    var support = new PacketSupport(Platform.of("Linux", "amd64").withProc(new Proc(proc)));

    assertThat(support.fix()).contains(fix, "use ContainerBackend");
  }
}
