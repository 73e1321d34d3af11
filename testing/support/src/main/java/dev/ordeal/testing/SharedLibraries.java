package dev.ordeal.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that an image needs in order to run programs of this machine. */
public final class SharedLibraries {
  private static final Pattern LIBRARY = Pattern.compile("(/\\S+) \\(0x");

  private SharedLibraries() {}

  /** Returns the programs together with their shared libraries. */
  public static Set<Path> with(Stream<Path> programs) throws IOException {
    var files = new TreeSet<Path>();
    for (Path program : programs.toList()) {
      files.add(program);
      try (var ldd = new ProcessBuilder("ldd", program.toString()).start().getInputStream()) {
        var lines = new String(ldd.readAllBytes(), StandardCharsets.UTF_8);
        LIBRARY.matcher(lines).results().forEach(found -> files.add(Path.of(found.group(1))));
      }
    }
    return files;
  }
}
