package dev.ordeal.harness.internal.containers.images;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Checksum;
import dev.ordeal.harness.internal.Command;
import dev.ordeal.harness.internal.platform.Architecture;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A self-contained Java runtime for a {@code FROM scratch} image. It is linked with jlink from the
 * current JDK, and includes the shared libraries of this machine that it needs.
 *
 * @param modules the modules to include
 */
record LinkedRuntime(SortedSet<String> modules) {
  /** The folder of the current JDK. */
  static final Path JDK = Path.of(System.getProperty("java.home"));

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** Matches a line of ldd such as {@code libz.so.1 => /lib/x86_64-linux-gnu/libz.so.1 (0x...)}. */
  private static final Pattern LIBRARY = Pattern.compile("(?m)(?:=>|^)\\s*(/\\S+)\\s+\\(0x");

  /**
   * Libraries that ldd does not list for the JDK. glibc before 2.34 loads the first three to
   * resolve host names. JNI libraries, such as those of zstd, Snappy and Netty, are linked to the
   * others.
   */
  private static final List<String> LOADED_LATER =
      List.of(
          "libnss_files.so.2",
          "libnss_dns.so.2",
          "libresolv.so.2",
          "libpthread.so.0",
          "libdl.so.2",
          "librt.so.1",
          "libm.so.6",
          "libutil.so.1",
          "libcrypt.so.1",
          "libz.so.1",
          "libgcc_s.so.1",
          "libstdc++.so.6");

  LinkedRuntime {
    modules = Collections.unmodifiableSortedSet(new TreeSet<>(modules));
  }

  /** Returns why a JDK cannot supply the runtime for an engine, or empty if it can. */
  static Optional<String> obstacle(Platform platform, Architecture engine, Path jdk) {
    if (!platform.isLinux()) {
      return Optional.of("a JDK for " + platform.os() + " does not run in a Linux container");
    }
    if (platform.architecture() != engine) {
      return Optional.of(
          "this JDK is for " + platform.architecture() + " and the engine runs on " + engine);
    }
    if (!Files.isExecutable(jdk.resolve("bin/jlink"))) {
      return Optional.of(jdk + " has no jlink");
    }
    return platform.missing("ldd").stream().findAny().map(ldd -> ldd + " is not installed");
  }

  /** Returns a text that identifies the runtime by its JDK, architecture and modules. */
  String identity() {
    try {
      var release = Files.readString(JDK.resolve("release"));
      return String.join(
          "\n",
          release,
          Checksum.of(JDK.resolve("lib/modules")),
          Platform.current().architecture().name(),
          modules.toString());
    } catch (IOException failure) {
      throw new SetupFailure(
          cannot("its files 'release' and 'lib/modules', which identify it, cannot be read"),
          failure);
    }
  }

  /** Writes {@code /jre}, the shared libraries, and the configuration files that libc reads. */
  void writeTo(Path root) throws IOException {
    var jlink = JDK.resolve("bin/jlink");
    var runtime = root.resolve("jre");
    run(
        List.of(
            jlink.toString(),
            "--add-modules",
            String.join(",", modules),
            "--strip-java-debug-attributes",
            "--no-man-pages",
            "--no-header-files",
            "--output",
            runtime.toString()));
    var java = runtime.resolve("bin/java");
    run(List.of(java.toString(), "-XX:+UseSerialGC", "-Xshare:dump"));
    for (String library : libraries(runtime)) {
      copy(root, Path.of(library));
    }
    copyLoadedLater(root);
    Files.createDirectories(root.resolve("tmp"));
    Files.createDirectories(root.resolve("data"));
    var etc = Files.createDirectories(root.resolve("etc"));
    Files.writeString(etc.resolve("nsswitch.conf"), "passwd: files\nhosts: files dns\n");
    Files.writeString(etc.resolve("passwd"), "root:x:0:0:root:/:/jre/bin/java\n");
  }

  private static void copy(Path root, Path library) throws IOException {
    var target = root.resolve(library.toString().substring(1));
    Files.createDirectories(target.getParent());
    Files.copy(library.toRealPath(), target, StandardCopyOption.REPLACE_EXISTING);
  }

  private static SortedSet<String> libraries(Path runtime) throws IOException {
    var command = new ArrayList<String>(List.of("ldd", runtime.resolve("bin/java").toString()));
    try (Stream<Path> files = Files.walk(runtime.resolve("lib"))) {
      files.map(Path::toString).filter(name -> name.endsWith(".so")).forEach(command::add);
    }
    return outside(run(command), runtime);
  }

  /** Returns the libraries in the output of ldd that are not part of the runtime itself. */
  static SortedSet<String> outside(String ldd, Path runtime) {
    var found = new TreeSet<String>();
    for (Matcher line = LIBRARY.matcher(ldd); line.find(); ) {
      if (!Path.of(line.group(1)).startsWith(runtime)) {
        found.add(line.group(1));
      }
    }
    return found;
  }

  private static void copyLoadedLater(Path root) throws IOException {
    var folders = new TreeSet<Path>();
    try (Stream<Path> files = Files.walk(root)) {
      files
          .filter(file -> file.getFileName().toString().startsWith("libc.so"))
          .forEach(file -> folders.add(Path.of("/").resolve(root.relativize(file)).getParent()));
    }
    for (Path folder : folders) {
      for (String name : LOADED_LATER) {
        if (Files.exists(folder.resolve(name))) {
          copy(root, folder.resolve(name));
        }
      }
    }
  }

  private static String run(List<String> command) {
    try {
      var result = Command.run(TIMEOUT, command);
      if (!result.isSuccess()) {
        throw new SetupFailure(cannot(String.join(" ", command) + " failed: " + result.text()));
      }
      return result.output();
    } catch (IOException failure) {
      throw new SetupFailure(cannot(String.valueOf(failure.getMessage())), failure);
    }
  }

  private static String cannot(String why) {
    return "cannot build an image from the JDK in "
        + JDK
        + ": "
        + why
        + "; use a full JDK for Linux, or pass an image with a Java runtime to JavaImage.onBase";
  }
}
