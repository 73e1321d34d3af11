package dev.ordeal.harness.internal.classpath;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the jars or folders into which one of Ordeal's artifacts is split. */
public final class ArtifactParts {
  /** The root packages of each such artifact. */
  private static final List<List<String>> ARTIFACTS =
      List.of(
          List.of("dev/ordeal/harness/"), List.of("dev/ordeal/history/", "dev/ordeal/checkers/"));

  private ArtifactParts() {}

  /**
   * Returns the location of a class, followed by the other parts of its artifact, if it has any.
   */
  public static Stream<Path> around(Class<?> type, Path home) {
    String name = type.getName().replace('.', '/');
    var others =
        ARTIFACTS.stream()
            .filter(roots -> !TestOutput.isTests(home) && roots.stream().anyMatch(name::startsWith))
            .flatMap(List::stream)
            .flatMap(root ->
                type.getClassLoader()
                    .resources(root)
                    .flatMap(url -> OwnClassPath.entry(url, root).stream()))
            .filter(part -> !TestOutput.isTests(part));
    return Stream.concat(Stream.of(home), others).distinct();
  }
}
