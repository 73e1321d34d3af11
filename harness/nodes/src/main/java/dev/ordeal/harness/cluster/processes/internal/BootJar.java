package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.internal.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.jar.JarFile;

/**
 * Extracts a Spring Boot jar with its own tool, as Spring Boot recommends for production. A JVM
 * cannot share the classes of nested jars.
 */
final class BootJar {
  private static final String LAUNCHER = "org.springframework.boot.loader.launch.JarLauncher";
  private static final String TOOL = "BOOT-INF/lib/spring-boot-jarmode-tools-";
  private static final String EXTRACTED = "extracted";
  private static final String APPLICATION = "application.jar";

  private BootJar() {}

  /** Returns the extracted jar in a cache folder, if it has one. */
  static Optional<Path> in(Path folder) {
    return Optional.of(folder.resolve(EXTRACTED).resolve(APPLICATION)).filter(Files::exists);
  }

  /** Extracts a program into a locked cache folder, unless it has no such tool. */
  static void extract(JavaCommand program, Path folder) throws IOException {
    if (!program.mainClass().equals(LAUNCHER)
        || in(folder).isPresent()
        || !hasTool(program.classPath())) {
      return;
    }
    Path work = folder.resolve(UUID.randomUUID().toString());
    var arguments = new ArrayList<>(program.flags());
    arguments.addAll(List.of("-Djarmode=tools", "-jar", program.classPath(), "extract"));
    arguments.addAll(
        List.of("--destination", work.toString(), "--application-filename", APPLICATION));
    try {
      JavaTool.run(folder, arguments);
      Files.move(work, folder.resolve(EXTRACTED), StandardCopyOption.ATOMIC_MOVE);
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    } finally {
      Folders.delete(work);
    }
  }

  private static boolean hasTool(String file) throws IOException {
    try (var jar = new JarFile(file)) {
      return jar.stream().anyMatch(entry -> entry.getName().startsWith(TOOL));
    }
  }
}
