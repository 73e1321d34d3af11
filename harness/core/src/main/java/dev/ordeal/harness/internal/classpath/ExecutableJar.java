package dev.ordeal.harness.internal.classpath;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/**
 * A jar that {@code java -jar} can run.
 *
 * @param file its absolute path
 */
public record ExecutableJar(Path file, String mainClass) {
  /**
   * Reads the manifest of a jar.
   *
   * @throws IllegalArgumentException if the jar is missing or unreadable, or has no main class
   */
  public static ExecutableJar of(Path jar) {
    Path file = jar.toAbsolutePath().normalize();
    if (!Files.isRegularFile(file)) {
      throw new IllegalArgumentException(
          "there is no jar "
              + file
              + ": build it before the test. With Maven, name the test *IT and run it with mvn"
              + " verify; with Gradle, let the test task depend on jar or bootJar");
    }
    try {
      return new ExecutableJar(
          file,
          mainClass(file)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      file
                          + " has no Main-Class in its manifest: pass the executable jar, such"
                          + " as the one that Spring Boot repackages, or pass the main"
                          + " class")));
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          file + " is not a readable jar: " + unreadable + "; build it again", unreadable);
    }
  }

  /**
   * Returns the jar if a class path has no other entry and the jar's manifest names the main class.
   * Such a program runs with {@code -jar}, which also applies attributes such as {@code Add-Opens}.
   */
  public static Optional<ExecutableJar> running(String mainClass, List<Path> classPath) {
    try {
      return classPath.size() == 1
          ? mainClass(classPath.get(0))
              .filter(mainClass::equals)
              .map(name -> new ExecutableJar(classPath.get(0).toAbsolutePath().normalize(), name))
          : Optional.empty();
    } catch (IOException noJar) {
      return Optional.empty();
    }
  }

  private static Optional<String> mainClass(Path file) throws IOException {
    try (var jar = new JarFile(file.toFile())) {
      return Optional.ofNullable(jar.getManifest())
          .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS))
          .map(String::strip);
    }
  }

  /** Returns the jar, and then all files and folders that {@code Class-Path} attributes add. */
  public List<Path> withLibraries() {
    return ClassPathEntries.withLibraries(file);
  }
}
