package dev.ordeal.projects;

import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.testing.SharedLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.testcontainers.images.builder.ImageFromDockerfile;

/**
 * Builds stand-ins for the examples' official images from Debian's programs on this machine, so
 * that no registry is needed.
 */
final class LocalImages {
  private static final String PREFIX = "localhost/ordeal-test/";

  /** Like the official image, this starts a temporary server first. Testcontainers expects that. */
  private static final String POSTGRES_ENTRY =
      """
      set -e
      if [ ! -f "$PGDATA/PG_VERSION" ]; then
        initdb --auth=trust --no-sync --no-locale
        echo 'host all all all trust' >> "$PGDATA/pg_hba.conf"
        pg_ctl start
        pg_ctl stop
        echo "listen_addresses = '*'" >> "$PGDATA/postgresql.conf"
      fi
      exec "$@"
      """;

  private LocalImages() {}

  /** Returns the environment variables that select the stand-ins in a Compose file. */
  static Map<String, String> environment() throws IOException {
    var jre = JavaImage.holding(LocalImages.class).modules("java.se", "jdk.httpserver");
    return Map.of("POSTGRES_IMAGE", postgres(), "REDIS_IMAGE", redis(), "JRE_IMAGE", jre.build());
  }

  /**
   * Returns the environment variables that make Testcontainers use the stand-in for {@code
   * postgres:17}. Ryuk has no stand-in, so the caller's containers must end by other means.
   */
  static Map<String, String> substitution() throws IOException {
    postgres();
    return Map.of(
        "TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", PREFIX, "TESTCONTAINERS_RYUK_DISABLED", "true");
  }

  private static String redis() throws IOException {
    return image("redis:7", Stream.of(Path.of("/usr/bin/redis-server")))
        .withFileFromString("Dockerfile", "FROM scratch\nCOPY root /\nWORKDIR /data\n")
        .get();
  }

  private static String postgres() throws IOException {
    Path home = Programs.postgres();
    var programs =
        Stream.of(
                "/bin/sh bin/postgres bin/initdb bin/pg_ctl bin/pg_isready lib/plpgsql.so"
                    .concat(" lib/dict_snowball.so")
                    .split(" "))
            .map(home::resolve);
    String share = "/usr/share/postgresql/" + home.getFileName();
    String dockerfile =
        """
        FROM scratch
        COPY root /
        COPY --chown=999:999 empty /var/run/postgresql/
        COPY --chown=999:999 empty /var/lib/postgresql/
        ENV PATH=%s/bin PGDATA=/var/lib/postgresql/data
        USER 999:999
        EXPOSE 5432
        ENTRYPOINT ["/bin/sh", "/entry.sh"]
        CMD ["postgres"]
        """;
    var image = image("postgres:17", programs);
    for (String folder : new String[] {share, "/usr/share/zoneinfo"}) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          image.withFileFromPath("root" + file, file.toRealPath());
        }
      }
    }
    return image
        .withFileFromString("root/etc/passwd", "postgres:x:999:999::/:/bin/sh\n")
        .withFileFromString("root/entry.sh", POSTGRES_ENTRY)
        .withFileFromString("empty/.keep", "")
        .withFileFromString("Dockerfile", dockerfile.formatted(home))
        .get();
  }

  /** Returns an image whose folder {@code root} holds the programs and their shared libraries. */
  private static ImageFromDockerfile image(String name, Stream<Path> programs) throws IOException {
    var image = new ImageFromDockerfile(PREFIX + name, false);
    for (Path file : SharedLibraries.with(programs)) {
      image.withFileFromPath("root" + file, file.toRealPath());
    }
    return image;
  }
}
