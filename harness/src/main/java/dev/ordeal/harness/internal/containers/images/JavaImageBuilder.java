package dev.ordeal.harness.internal.containers.images;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.CacheFolder;
import dev.ordeal.harness.internal.classpath.FolderJar;
import dev.ordeal.harness.internal.classpath.HelperJvm;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.internal.containers.engine.Images;
import dev.ordeal.harness.internal.platform.Platform;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the image that a {@code JavaImage} describes, and names it by a hash of its contents. */
public record JavaImageBuilder(
    List<Path> classPath, SortedSet<String> modules, Optional<String> base, List<String> options) {
  /** Change this whenever the build changes, so that images from older builds are not reused. */
  private static final String RECIPE = "1";

  /** Names a dummy registry, because a mirror's prefix would be added to a name without one. */
  private static final String REPOSITORY = "localhost/ordeal/";

  private static final List<String> MODULES =
      List.of("java.base", "java.instrument", "java.logging", "jdk.unsupported");

  /** Returns a builder with the default modules and JVM options. */
  public static JavaImageBuilder of(List<Path> classPath) {
    return new JavaImageBuilder(
        classPath, new TreeSet<>(MODULES), Optional.empty(), HelperJvm.SMALL);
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
        var jars = jars();
        var name = REPOSITORY + "program:" + hash(bottom, dockerfile(bottom, jars.size()), jars);
        makeUnlessThere(
            images,
            name,
            () -> {
              buildProgram(images, name, dockerfile(bottom, jars.size()), jars);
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
    var name = REPOSITORY + "java:" + hash(runtime.identity(), "", List.of());
    makeUnlessThere(
        images,
        name,
        () -> {
          inFolder(
              folder -> {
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

  private static void buildProgram(
      Images images, String name, String dockerfile, List<byte[]> jars) {
    inFolder(
        folder -> {
          var app = Files.createDirectory(folder.resolve("app"));
          for (int i = 0; i < jars.size(); i++) {
            Files.write(app.resolve(i + ".jar"), jars.get(i));
          }
          Files.writeString(folder.resolve("Dockerfile"), dockerfile);
          images.build(name, "program", folder);
        });
  }

  private String dockerfile(String bottom, int jars) {
    var command = new ArrayList<String>();
    command.add("java");
    command.addAll(options);
    var paths = Stream.iterate(0, i -> i + 1).limit(jars).map(i -> "/app/" + i + ".jar").toList();
    command.addAll(List.of("-cp", String.join(":", paths)));
    var words = command.stream().map(JavaImageBuilder::quoted).toList();
    return "FROM "
        + bottom
        + "\nCOPY app /app\nWORKDIR /data\nENTRYPOINT ["
        + String.join(", ", words)
        + "]\n";
  }

  private static String quoted(String word) {
    return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String hash(String first, String second, List<byte[]> files) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update((RECIPE + "\n" + first + "\n" + second).getBytes(StandardCharsets.UTF_8));
      files.forEach(digest::update);
      return HexFormat.of().formatHex(digest.digest(), 0, 12);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private List<byte[]> jars() throws IOException {
    var jars = new ArrayList<byte[]>();
    for (Path path : classPath) {
      jars.add(Files.isDirectory(path) ? jar(path) : Files.readAllBytes(path));
    }
    return jars;
  }

  private static byte[] jar(Path folder) throws IOException {
    var bytes = new ByteArrayOutputStream();
    FolderJar.write(folder, bytes);
    return bytes.toByteArray();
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
        try (Stream<Path> files = Files.walk(folder)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.deleteIfExists(file);
          }
        }
      }
    } catch (IOException failure) {
      throw new SetupFailure("cannot build an image: " + failure, failure);
    }
  }
}
