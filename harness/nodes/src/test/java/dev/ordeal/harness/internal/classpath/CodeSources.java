package dev.ordeal.harness.internal.classpath;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Builds short class paths for the programs that tests start. */
public final class CodeSources {
  private CodeSources() {}

  /** Returns a class path with these classes, and the other parts of their artifacts. */
  public static String classPath(Class<?>... classes) {
    List<Path> entries =
        Stream.of(classes)
            .flatMap(type -> ArtifactParts.around(type, of(type)))
            .distinct()
            .toList();
    return ClassPathEntries.join(entries);
  }

  private static Path of(Class<?> type) {
    return OwnClassPath.home(type.getClassLoader(), type.getName()).orElseThrow();
  }
}
