package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A temporary directory for each node, which is deleted with the cluster. It is not in the run's
 * folder, because the path of a Unix socket must be short.
 */
final class TempFolders {
  private static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";
  private static final Set<String> JAVA = Set.of("java", "java.exe");

  private final Path root =
      Path.of(System.getProperty("java.io.tmpdir"))
          .resolve("ordeal-" + UUID.randomUUID().toString().substring(0, 13))
          .toAbsolutePath();
  private boolean exists;

  /** Returns the command, with {@code java.io.tmpdir} set if it is {@code java}. User flags win. */
  List<String> command(String node, List<String> command) {
    var words = new ArrayList<>(command);
    if (isJava(command)) {
      words.add(1, "-Djava.io.tmpdir=" + folder(node));
    }
    return words;
  }

  /** Adds the variables that name the node's directory, unless the user has set them. */
  void addTo(Map<String, String> environment, String node, List<String> command) {
    String folder = folder(node).toString();
    environment.putIfAbsent("TMPDIR", folder);
    if (!isJava(command)) {
      // A script may start a JVM, which ignores TMPDIR.
      String own = environment.getOrDefault(JAVA_OPTIONS, System.getenv(JAVA_OPTIONS));
      String option = "\"-Djava.io.tmpdir=" + folder + "\"";
      environment.put(JAVA_OPTIONS, own == null ? option : option + " " + own);
    }
  }

  /** Returns an environment without the variables that name the node's directory. */
  static Map<String, String> removedFrom(Map<String, String> environment) {
    var rest = new HashMap<>(environment);
    rest.keySet().removeAll(Set.of("TMPDIR", JAVA_OPTIONS));
    return rest;
  }

  static boolean isJava(List<String> command) {
    return !command.isEmpty() && JAVA.contains(new File(command.get(0)).getName());
  }

  /** A node may switch to another user, so that user needs access. */
  private synchronized Path folder(String node) {
    Path folder = root.resolve(node);
    try {
      if (!exists) {
        AbandonedData.entrust(Files.createDirectory(root));
        exists = true;
      }
      Files.createDirectories(folder);
      if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(permissions()));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException("cannot create a temporary directory for " + node, failure);
    }
    return folder;
  }

  /** Only root can start a node as another user. */
  private static String permissions() {
    return Platform.current().isRoot() ? "rwxrwxrwx" : "rwx------";
  }

  /** Deletes all directories. The nodes have ended. */
  synchronized void delete() {
    try {
      if (exists) {
        Folders.delete(root);
        AbandonedData.release(root);
      }
    } catch (IOException failure) {
      System.getLogger(TempFolders.class.getName())
          .log(System.Logger.Level.WARNING, "cannot delete " + root + ": " + failure);
    }
  }
}
