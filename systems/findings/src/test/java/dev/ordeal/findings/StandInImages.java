package dev.ordeal.findings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.testing.SharedLibraries;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * Builds stand-ins for the makers' images from the servers on this machine, so that no registry is
 * needed. Like some of the originals, they have an entrypoint, a user and a stop signal that would
 * break a replicated server.
 */
final class StandInImages {
  private static final String TOOLS =
      "sh basename cat chown cut dirname env grep head id mkdir mv readlink rm sed setpriv sleep"
          + " touch tr uname";

  private static final String DOCKERFILE =
      """
      FROM scratch
      ADD root.tar /
      COPY passwd group /etc/
      COPY empty /tmp/
      ENV PATH=%s:/usr/bin
      USER 999
      STOPSIGNAL SIGINT
      ENTRYPOINT ["/missing-entrypoint"]
      """;

  private static final Map<Server, String> BUILT = new ConcurrentHashMap<>();

  private StandInImages() {}

  /** Returns the name of the image, which is built once in each JVM. */
  static String of(Server server) {
    assumeTrue(Platform.current().isLinux(), "name an image with -Dordeal.SERVER.image");
    return BUILT.computeIfAbsent(
        server,
        _ -> {
          try {
            return build(server);
          } catch (IOException failure) {
            throw new UncheckedIOException(failure);
          }
        });
  }

  /**
   * Returns the folder of a server's programs, followed by the other files and folders it needs.
   */
  private static List<Path> content(Server server) throws IOException {
    return switch (server) {
      case REDIS -> List.of(Path.of("/usr/bin"), program("redis-server"));
      case MONGODB -> List.of(program("mongod").getParent(), program("mongod"));
      case RABBITMQ -> paths("/usr/lib/erlang/bin", "/usr/lib/erlang", "/usr/lib/rabbitmq");
      case POSTGRES -> {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
          Path home = versions.max(Comparator.naturalOrder()).orElseThrow();
          yield paths(home + "/bin", home + "", "/usr/share/postgresql", "/usr/share/zoneinfo");
        }
      }
      case KAFKA -> {
        String jdk = Path.of(System.getProperty("java.home")).toRealPath().toString();
        yield paths(jdk + "/bin", jdk + "/bin/java", jdk + "/lib", jdk + "/conf");
      }
    };
  }

  private static String build(Server server) throws IOException {
    List<Path> content = content(server);
    List<Path> own = content.subList(1, content.size());
    var programs = new ArrayList<Path>(paths("/bin/sh"));
    Stream.of(TOOLS.split(" ")).map(StandInImages::program).forEach(programs::add);
    for (Path one : own) {
      try (Stream<Path> files = Files.walk(one)) {
        files.filter(StandInImages::isBinary).forEach(programs::add);
      }
    }
    Path archive = Files.createTempFile("stand-in", ".tar");
    try {
      var folders = own.stream().filter(Files::isDirectory).toList();
      var files = SharedLibraries.with(programs.stream()).stream().map(Path::normalize).distinct();
      append(archive, List.of(), folders.stream());
      append(
          archive,
          List.of("--dereference"),
          files.filter(file -> folders.stream().noneMatch(file::startsWith)));
      if (server == Server.KAFKA) {
        var jars = paths(System.getProperty("java.class.path").split(File.pathSeparator));
        append(
            archive,
            List.of("--transform=s,.*/,opt/kafka/libs/,"),
            jars.stream().filter(Files::isRegularFile).distinct());
      }
      return new ImageFromDockerfile("localhost/ordeal-test/servers/" + server.word() + ":1", false)
          .withFileFromPath("root.tar", archive)
          .withFileFromString("passwd", "root:x:0:0::/:/bin/sh\npostgres:x:999:999::/:/bin/sh\n")
          .withFileFromString("group", "root:x:0:\npostgres:x:999:\n")
          .withFileFromString("empty/.keep", "")
          .withFileFromString("Dockerfile", DOCKERFILE.formatted(content.getFirst()))
          .get();
    } finally {
      Files.delete(archive);
    }
  }

  private static boolean isBinary(Path file) {
    return Files.isRegularFile(file)
        && (Files.isExecutable(file) || file.toString().endsWith(".so"));
  }

  private static void append(Path archive, List<String> options, Stream<Path> files)
      throws IOException {
    var command = new ArrayList<>(List.of("tar", "--append", "--file", archive.toString()));
    command.addAll(options);
    files.map(Path::toString).forEach(command::add);
    Process tar = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> output = tar.inputReader().lines().toList();
    assertThat(tar.onExit().join().exitValue()).as("tar printed %s", output).isZero();
  }

  private static Path program(String name) {
    return Programs.find(name).orElseThrow(() -> new AssertionError(name + " is not installed"));
  }

  private static List<Path> paths(String... names) {
    return Stream.of(names).map(Path::of).toList();
  }
}
