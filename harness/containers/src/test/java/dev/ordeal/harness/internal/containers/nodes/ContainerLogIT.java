package dev.ordeal.harness.internal.containers.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.cluster.internal.capabilities.WholeLogs;
import dev.ordeal.testing.SharedLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.images.builder.ImageFromDockerfile;

@NeedsEngine
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "copies this machine's perl into an image")
class ContainerLogIT {
  /** Prints without a flush, and then listens on the port. */
  private static final String SERVER =
      "print qq(panic\\n), q(x) x 20000, qq(\\n); print STDERR qq(ready\\n); socket S, 2, 1, 0;"
          + " setsockopt S, 1, 2, 1; bind S, pack(q(Snx12), 2, $ARGV[0]); listen S, 99; sleep";

  @TempDir private Path folder;

  private static String image(String name, String... programs) throws IOException {
    var image = new ImageFromDockerfile("localhost/ordeal-test/" + name + ":1", false);
    for (Path file : SharedLibraries.with(Stream.of(programs).map(Path::of))) {
      image.withFileFromPath("root" + file, file.toRealPath());
    }
    return image.withFileFromString("Dockerfile", "FROM scratch\nCOPY root /\n").get();
  }

  private Site searched() throws IOException {
    return new Site(1, folder, Files.createDirectory(folder.resolve("data")))
        .with(WholeLogs.Searched.class, new WholeLogs.Searched(List.of(List.of())));
  }

  /** The server runs as another user than the container, as it does in most official images. */
  @ParameterizedTest
  @CsvSource({"; :, ''", "| perl -pe 1, goes to a pipe", "> /log, goes to a file"})
  void a_log_is_incomplete_if_a_process_prints_elsewhere(String redirection, String doubt)
      throws IOException {
    String asUser = "perl -e '($(, $)) = (7, 7); ($<, $>) = (7, 7); exec @ARGV' perl -e \"$0\" $1";
    var backend =
        ContainerBackend.of(1, image("perl-sh", "/usr/bin/perl", "/bin/sh"))
            .command(place ->
                List.of("sh", "-c", asUser + redirection, SERVER, "" + place.listen().port()));
    try (var cluster = backend.open(searched())) {
      var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
      var found = logs.read(cluster.nodes().get(0), true, line -> {}).finish();

      assertThat(found.isEmpty()).as("%s", found).isEqualTo(doubt.isEmpty());
      assertThat(found.orElse("")).contains(doubt);
    }
  }

  @Test
  void a_searched_log_has_each_buffered_line_once_across_a_kill() throws IOException {
    var backend =
        ContainerBackend.of(1, image("perl", "/usr/bin/perl"))
            .command(place -> List.of("/usr/bin/perl", "-e", SERVER, "" + place.listen().port()))
            .readyWhenLogged("^ready$");
    try (var cluster = backend.open(searched())) {
      var node = cluster.nodes().get(0);
      var processes = cluster.capability(Processes.class).orElseThrow();
      processes.kill(node);
      processes.start(node);

      var lines = new CopyOnWriteArrayList<String>();
      var logs = (WholeLogs) cluster.capability(Logs.class).orElseThrow();
      assertThat(logs.read(node, true, lines::add).finish()).isEmpty();
      String wide = "x".repeat(20_000);
      assertThat(lines).containsExactly("panic", wide, "ready", "panic", wide, "ready");
    }
  }
}
