package dev.ordeal.harness.cluster.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InstalledProgramsTest {
  @TempDir private Path root;

  private Path install(String program) throws IOException {
    Path file = root.resolve(program);
    Files.createDirectories(file.getParent());
    assertThat(Files.createFile(file).toFile().setExecutable(true)).isTrue();
    return file.toRealPath();
  }

  @Test
  void a_missing_server_is_reported_with_its_install_command() {
    var linux = new InstalledPrograms(Platform.of("Linux", "amd64"), root);
    assertThatThrownBy(linux::mysql).hasMessageContaining("apt-get install mariadb-server");
    assertThatThrownBy(linux::mongodb).hasMessageContaining("-c conda-forge mongodb");
    assertThatThrownBy(linux::rabbitmq).hasMessageContaining("apt-get install rabbitmq-server");
    var mac = new InstalledPrograms(Platform.of("Mac OS X", "aarch64"), root);
    assertThatThrownBy(mac::rabbitmq).hasMessageContaining("brew install rabbitmq");
  }

  @Test
  void rabbitmq_runs_without_the_wrapper_that_needs_root() throws IOException {
    install("usr/sbin/rabbitmq-server");
    Path script = install("usr/lib/rabbitmq/bin/rabbitmq-server");
    assertThat(new InstalledPrograms(Platform.of("Linux", "amd64"), root).rabbitmq())
        .isEqualTo(script);
  }

  @ParameterizedTest
  @CsvSource({
    "Mac OS X, opt/homebrew/opt/postgresql@%s/bin/postgres, 9.6",
    "Mac OS X, usr/local/opt/postgresql@%s/bin/postgres, 14",
    "Mac OS X, Applications/Postgres.app/Contents/Versions/%s/bin/postgres, 9.6",
    "Mac OS X, opt/local/lib/postgresql%s/bin/postgres, 96",
    "Windows 11, PostgreSQL/%s/bin/postgres.exe, 9.6",
    "Linux, usr/lib/postgresql/%s/bin/postgres, 9.6"
  })
  void the_path_comes_first_and_then_the_newest_version(String os, String place, String older)
      throws IOException {
    var platform = Platform.of(os, "amd64");
    var programs = new InstalledPrograms(platform, root);
    assertThatThrownBy(programs::postgres).hasMessageContaining("install PostgreSQL");
    Path old = install(place.formatted(older));
    Path newest = install(place.formatted("17"));
    Files.delete(install(place.formatted("18")));

    assertThat(programs.postgres()).isEqualTo(newest);
    assertThat(new InstalledPrograms(platform.withPath(List.of(old.getParent())), root).postgres())
        .isEqualTo(old);
  }
}
