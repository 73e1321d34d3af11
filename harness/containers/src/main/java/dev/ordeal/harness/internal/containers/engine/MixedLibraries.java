package dev.ordeal.harness.internal.containers.engine;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.transport.DockerHttpClient;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/**
 * Detects incompatible versions of Testcontainers and its dependencies. A project that pins or
 * excludes one of these libraries would otherwise get a linkage error in the middle of a trial.
 */
final class MixedLibraries {
  private MixedLibraries() {}

  /**
   * Loads the classes that every container needs.
   *
   * @throws LinkageError if one of them cannot be loaded
   */
  static void require() {
    var _ = List.of(GenericContainer.class, DockerClient.class, DockerHttpClient.class);
  }

  /** Returns a message that explains a linkage error and how to fix the project's POM. */
  static String explain(LinkageError failure) {
    var missing = String.valueOf(failure.getMessage());
    if (missing.startsWith("org/junit/rules/") || missing.startsWith("org/junit/runner")) {
      return "Testcontainers before 2.0 needs JUnit 4 ("
          + missing
          + "), which this project excludes: add"
          + " <dependency><groupId>junit</groupId><artifactId>junit</artifactId>"
          + "<version>4.13.2</version><scope>test</scope></dependency>,"
          + " or upgrade to Testcontainers 2."
          + EngineDiagnosis.STILL;
    }
    return "The Docker client libraries have incompatible versions ("
        + jars()
        + ": "
        + failure
        + "): Testcontainers depends on a matching docker-java, so remove the version of"
        + " com.github.docker-java from the project's POM."
        + EngineDiagnosis.STILL;
  }

  private static String jars() {
    return List.of(DockerClientFactory.class, DockerClient.class, DockerHttpClient.class).stream()
        .map(MixedLibraries::jar)
        .distinct()
        .collect(Collectors.joining(", "));
  }

  private static String jar(Class<?> type) {
    var source = type.getProtectionDomain().getCodeSource();
    return source == null ? type.getName() : new File(source.getLocation().getPath()).getName();
  }
}
