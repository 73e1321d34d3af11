package dev.ordeal.harness.internal.classpath;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits and joins class paths. */
public final class ClassPathEntries {
  private static final String ALL_JARS = "*";

  private ClassPathEntries() {}

  /**
   * Returns the entries as absolute paths. As for {@code java}, {@code folder/*} expands to the
   * jars in the folder.
   */
  public static List<Path> of(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .filter(entry -> !entry.isEmpty())
        .flatMap(ClassPathEntries::expanded)
        .toList();
  }

  /** Returns an entry, and then all files and folders that {@code Class-Path} attributes add. */
  public static List<Path> withLibraries(Path entry) {
    var all = new ArrayList<>(List.of(entry));
    for (int next = 0; next < all.size(); next++) {
      all.addAll(
          OwnClassPath.namedBy(all.get(next)).stream().filter(one -> !all.contains(one)).toList());
    }
    return all;
  }

  /** Joins entries into a class path. */
  public static String join(List<Path> entries) {
    return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private static Stream<Path> expanded(String entry) {
    if (!entry.equals(ALL_JARS) && !entry.endsWith(File.separator + ALL_JARS)) {
      return Stream.of(Path.of(entry).toAbsolutePath());
    }
    var folder = Path.of(entry.substring(0, entry.length() - 1)).toAbsolutePath();
    if (!Files.isDirectory(folder)) {
      return Stream.empty();
    }
    try (var files = Files.list(folder)) {
      return files.filter(ClassPathEntries::isJar).sorted().toList().stream();
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot list the class path entry " + entry, failure);
    }
  }

  private static boolean isJar(Path file) {
    return file.getFileName().toString().toLowerCase(Locale.ROOT).endsWith(".jar");
  }
}
