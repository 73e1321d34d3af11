package dev.ordeal.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Resolves releases with Maven, and compiles applications against them. Both are cached. */
final class Libraries {
  static final Path CACHE =
      Path.of(System.getProperty("ordeal.cache", System.getProperty("user.home") + "/.cache"))
          .resolve("ordeal-benchmark");

  private static final String POM =
      """
      <project><modelVersion>4.0.0</modelVersion>
      <groupId>benchmark</groupId><artifactId>case</artifactId><version>1</version>
      <dependencies>%s</dependencies></project>
      """;

  private static final String DEPENDENCY =
      """
      <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>
      <classifier>%s</classifier></dependency>
      """;

  static final String PLUGIN = "org.apache.maven.plugins:maven-dependency-plugin:3.9.0";

  private Libraries() {}

  /** Returns the class path of artifacts, each {@code group:artifact:version[:classifier]}. */
  static synchronized String resolve(List<String> artifacts) {
    try {
      Path cached = CACHE.resolve(sha256(artifacts.toString()) + ".classpath");
      if (!Files.exists(cached) || !exists(Files.readString(cached))) {
        Files.move(runMaven(artifacts), cached, ATOMIC_MOVE);
      }
      return Files.readString(cached);
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot resolve " + artifacts + " with mvn", failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private static boolean exists(String classPath) {
    return Stream.of(classPath.split(File.pathSeparator)).allMatch(jar -> new File(jar).exists());
  }

  private static Path runMaven(List<String> artifacts) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(Files.createDirectories(CACHE), "maven");
    String dependencies =
        artifacts.stream()
            .map(artifact -> DEPENDENCY.formatted((Object[]) (artifact + ":").split(":", -1)))
            .collect(joining());
    Files.writeString(folder.resolve("pom.xml"), POM.formatted(dependencies));
    execute(
        folder,
        List.of("mvn", "-B", "-q", PLUGIN + ":build-classpath", "-Dmdep.outputFile=classpath"));
    return folder.resolve("classpath");
  }

  /** Runs the client of a registry in a folder, which also receives its log. */
  static void execute(Path folder, List<String> words) throws IOException, InterruptedException {
    Path log = folder.resolve(words.get(0) + ".log");
    var command =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    Process client = command.start();
    try {
      if (!client.waitFor(10, MINUTES) || client.exitValue() != 0) {
        throw new IOException(words.get(0) + " failed or took more than 10 minutes: see " + log);
      }
    } finally {
      client.destroyForcibly();
    }
  }

  /** Compiles an application with the scaffold that it uses, and returns its class path. */
  static synchronized String compile(String mainClass, List<String> artifacts) {
    String libraries = resolve(artifacts);
    try {
      Path source = sources().resolve(mainClass.replace('.', '/') + ".java");
      var inputs = new StringBuilder(libraries).append(Files.readString(source));
      try (var scaffold = Files.list(sources().resolve("app"))) {
        for (Path file : scaffold.filter(Files::isRegularFile).sorted().toList()) {
          inputs.append(Files.readString(file));
        }
      }
      Path classes = CACHE.resolve(sha256(inputs.toString()));
      if (!Files.exists(classes)) {
        Path fresh = Files.createTempDirectory(CACHE, "javac");
        javac(source, libraries, fresh);
        try {
          Files.move(fresh, classes, ATOMIC_MOVE);
        } catch (IOException failure) {
          if (!Files.exists(classes)) { // Otherwise another process was faster.
            throw failure;
          }
        }
      }
      return classes + File.pathSeparator + libraries;
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot compile " + mainClass, failure);
    }
  }

  private static void javac(Path source, String libraries, Path classes) throws IOException {
    var errors = new ByteArrayOutputStream();
    String[] arguments = {
      // Some of the old releases read the bytecode of their application.
      "--release=17",
      "-proc:none",
      "-nowarn",
      "-parameters",
      "-XDstringConcat=inline",
      "-cp",
      libraries,
      "-sourcepath",
      "" + sources(),
      "-d",
      "" + classes,
      "" + source
    };
    if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
      throw new IOException(errors.toString(UTF_8));
    }
  }

  /** Returns the folder of the applications' sources. */
  static Path sources() {
    try {
      return Path.of(Libraries.class.getResource("/apps").toURI());
    } catch (URISyntaxException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
