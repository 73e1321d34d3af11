package dev.ordeal.harness.internal.containers.images;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.CacheFolder;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the image that a {@code JavaImage} describes, and names it by a hash of its contents. */
public record JavaImageBuilder(
    List<Path> classPath,
    SortedSet<String> modules,
    Optional<String> base,
    List<String> options,
    Optional<String> mainClass) {
  /** Change this whenever the build changes, so that images from older builds are not reused. */
  private static final String RECIPE = "2";

  /** Names a dummy registry, because a mirror's prefix would be added to a name without one. */
  private static final String REPOSITORY = "localhost/ordeal/";

  private static final List<String> MODULES =
      List.of("java.base", "java.instrument", "java.logging", "jdk.unsupported");

  private static final Pattern TOOLS =
      Pattern.compile(
          "jdk\\.(incubator|internal|graal|hotspot|compiler|editpad|jartool|javadoc|jconsole"
              + "|jdeps|jdi|jlink|jpackage|jshell|jstatd).*");

  /** Returns a builder with the default modules and JVM options. */
  public static JavaImageBuilder of(List<Path> classPath) {
    return new JavaImageBuilder(
        classPath, new TreeSet<>(MODULES), Optional.empty(), HelperJvm.SMALL, Optional.empty());
  }

  /** Returns the modules of the current JDK that are not tools or experiments. */
  public static SortedSet<String> jreModules() {
    return ModuleFinder.ofSystem().findAll().stream()
        .map(module -> module.descriptor().name())
        .filter(name -> name.matches("(java|jdk)\\..*") && !TOOLS.matcher(name).matches())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the directory or jar from which a class was loaded. */
  public static Path source(Class<?> type) {
    var source = type.getProtectionDomain().getCodeSource();
    if (source == null) {
      throw new IllegalArgumentException(
          type + " is part of the JDK: add its module with modules(...) instead");
    }
    try {
      return Path.of(source.getLocation().toURI());
    } catch (URISyntaxException unusual) {
      throw new IllegalArgumentException(
          type + " was loaded from an unsupported location: " + source.getLocation(), unusual);
    }
  }

  public String build(Engine engine) {
    return build(engine, Platform.current());
  }

  /** Builds the image for a JDK that runs on the given platform. */
  public String build(Engine engine, Platform platform) {
    synchronized (JavaImageBuilder.class) {
      var images = new Images(engine);
      var bottom = base.map(images::require).orElseGet(() -> runtime(images, platform, engine));
      try {
        var program = ProgramFiles.of(classPath, mainClass);
        var dockerfile = dockerfile(bottom, program);
        var name = REPOSITORY + "program:" + hash(images.id(bottom) + dockerfile, program.files());
        makeUnlessThere(
            images,
            name,
            () -> {
              buildProgram(images, name, dockerfile, program);
              images.clearOut("program", name);
            });
        return name;
      } catch (IOException failure) {
        throw new SetupFailure("cannot build an image of " + classPath + ": " + failure, failure);
      }
    }
  }

  private String runtime(Images images, Platform platform, Engine engine) {
    var obstacle = LinkedRuntime.obstacle(platform, engine.architecture(), LinkedRuntime.JDK);
    if (obstacle.isEmpty()) {
      return linkedRuntime(images);
    }
    var jre = "eclipse-temurin:" + Runtime.version().feature() + "-jre";
    try {
      return images.require(jre);
    } catch (SetupFailure failure) {
      throw new SetupFailure(
          "Java containers need the base image %s, because %s. However, %s"
              .formatted(jre, obstacle.get(), failure.getMessage()),
          failure);
    }
  }

  private String linkedRuntime(Images images) {
    var runtime = new LinkedRuntime(modules);
    var name = REPOSITORY + "java:" + hash(runtime.identity(), Map.of());
    makeUnlessThere(
        images,
        name,
        () -> {
          inFolder(folder -> {
            runtime.writeTo(folder.resolve("root"));
            Files.writeString(
                folder.resolve("Dockerfile"), "FROM scratch\nCOPY root /\nENV PATH=/jre/bin\n");
            images.build(name, "runtime", folder);
          });
          images.clearOut("runtime", name);
        });
    return name;
  }

  /** Builds under a file lock, so that concurrent JVMs do not all build the same image. */
  private static void makeUnlessThere(Images images, String name, Runnable make) {
    if (images.present(name)) {
      return;
    }
    var turn = turn();
    try {
      if (!images.present(name)) {
        make.run();
      }
    } finally {
      turn.ifPresent(JavaImageBuilder::end);
    }
  }

  /** Takes the lock that this user's JVMs share, or returns empty if the file cannot be locked. */
  private static Optional<FileChannel> turn() {
    try {
      var folder = Files.createDirectories(CacheFolder.path());
      var file =
          FileChannel.open(
              folder.resolve("images"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      file.lock();
      return Optional.of(file);
    } catch (IOException unlocked) {
      return Optional.empty();
    }
  }

  /** Releases the lock by closing its file. */
  private static void end(FileChannel turn) {
    try {
      turn.close();
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  /** Folders of classes get a layer of their own, so that images share the layer of the jars. */
  private static void buildProgram(
      Images images, String name, String dockerfile, ProgramFiles program) {
    inFolder(folder -> {
      var jars = Files.createDirectory(folder.resolve("jars"));
      var classes = Files.createDirectory(folder.resolve("classes"));
      for (var file : program.files().entrySet()) {
        var copy = (Files.isDirectory(file.getValue()) ? classes : jars).resolve(file.getKey());
        Files.createDirectories(copy.resolveSibling(""));
        ProgramFiles.write(file.getValue(), Files.newOutputStream(copy));
      }
      Files.writeString(folder.resolve("Dockerfile"), dockerfile);
      images.build(name, "program", folder);
    });
  }

  private String dockerfile(String bottom, ProgramFiles program) {
    var words =
        Stream.of(List.of("java"), options, program.arguments())
            .flatMap(List::stream)
            .map(JavaImageBuilder::quoted)
            .collect(Collectors.joining(", "));
    return "FROM "
        + bottom
        + "\nCOPY jars "
        + ProgramFiles.FOLDER
        + "\nCOPY classes "
        + ProgramFiles.FOLDER
        + "\nWORKDIR /data\nENTRYPOINT ["
        + words
        + "]\n";
  }

  private static String quoted(String word) {
    return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String hash(String text, Map<String, Path> files) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update((RECIPE + "\n" + text + files.keySet()).getBytes(StandardCharsets.UTF_8));
      for (Path file : files.values()) {
        ProgramFiles.write(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
      }
      return HexFormat.of().formatHex(digest.digest(), 0, 12);
    } catch (IOException unreadable) {
      throw new SetupFailure("cannot read a file for an image: " + unreadable, unreadable);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private interface Work {
    void in(Path folder) throws IOException;
  }

  private static void inFolder(Work work) {
    try {
      var folder = Files.createTempDirectory("ordeal-image");
      try {
        work.in(folder);
      } finally {
        Folders.delete(folder);
      }
    } catch (IOException failure) {
      throw new SetupFailure("cannot build an image: " + failure, failure);
    }
  }
}
