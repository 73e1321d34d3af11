package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.classpath.ClassPathEntries;
import dev.ordeal.harness.internal.classpath.ExecutableJar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The classes that a multi-release jar has only for some Java versions, as that of pgjdbc does. A
 * JVM with an agent crashes when it loads one from a class data sharing archive (JDK-8343427).
 */
final class VersionedClasses {
  private static final String LOG = "loaded.log";
  private static final Pattern CLASS = Pattern.compile("(META-INF/versions/\\d+/)?(.*)\\.class");

  /** Makes the JVM that creates an archive list its classes in its working directory. */
  static final String LOGGING = "-Xlog:class+load:file=" + LOG + ":none:filecount=0";

  /** For each such class, all classes of its jar, in internal form. */
  private final Map<String, Set<String>> jars = new HashMap<>();

  VersionedClasses(String classPath) throws IOException {
    for (Path entry : ClassPathEntries.of(classPath)) {
      for (Path file : new ExecutableJar(entry, "").withLibraries()) {
        if (Files.isRegularFile(file)) {
          read(file);
        }
      }
    }
  }

  private void read(Path file) throws IOException {
    try (var jar = new JarFile(file.toFile())) {
      var all = new HashSet<String>();
      for (JarEntry entry : jar.isMultiRelease() ? jar.stream().toList() : List.<JarEntry>of()) {
        var name = CLASS.matcher(entry.getName());
        if (name.matches()
            && all.add(name.group(2))
            && jar.getEntry(name.group(2) + ".class") == null) {
          jars.put(name.group(2), all);
        }
      }
    } catch (ZipException noJar) {
      // The JVM ignores such an entry too.
    }
  }

  /** Returns a class list without the jars of such classes, whose other classes could load them. */
  List<String> removedFrom(List<String> lines) {
    var unsafe = new HashSet<String>();
    lines.forEach(line -> unsafe.addAll(jars.getOrDefault(line.split(" ", 2)[0], Set.of())));
    return lines.stream()
        .filter(line -> Stream.of(line.split(" ", 3)).noneMatch(unsafe::contains))
        .toList();
  }

  /** Throws an {@code IOException} if the JVM that ran in a folder has loaded such a class. */
  void requireNoneLoaded(Path folder) throws IOException {
    for (String line : Files.readAllLines(folder.resolve(LOG), StandardCharsets.ISO_8859_1)) {
      String name = line.strip().split(" ", 2)[0];
      if (jars.containsKey(name.replace('.', '/'))) {
        throw new IOException(name + " is from a multi-release jar, and cannot be shared safely");
      }
    }
  }
}
