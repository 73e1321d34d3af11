package dev.ordeal.projects;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the Debian programs that the examples need. */
final class Programs {
  private static final Path POSTGRES = Path.of("/usr/lib/postgresql");

  private Programs() {}

  /** Skips the test unless PostgreSQL and Redis are installed. */
  static void assumeInstalled() throws IOException {
    assumeTrue(
        findPostgres().isPresent() && Files.isExecutable(Path.of("/usr/bin/redis-server")),
        "needs PostgreSQL and Redis: apt-get install postgresql redis-server");
  }

  /** Skips the test unless etcd is installed. */
  static void assumeEtcd() {
    assumeTrue(
        Files.isExecutable(Path.of("/usr/bin/etcd")), "needs etcd: apt-get install etcd-server");
  }

  /** Returns the folder of a PostgreSQL server, which contains {@code bin} and {@code lib}. */
  static Path postgres() throws IOException {
    return findPostgres().orElseThrow();
  }

  private static Optional<Path> findPostgres() throws IOException {
    if (!Files.isDirectory(POSTGRES)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(POSTGRES)) {
      return versions.filter(home -> Files.exists(home.resolve("bin/initdb"))).max(Path::compareTo);
    }
  }
}
