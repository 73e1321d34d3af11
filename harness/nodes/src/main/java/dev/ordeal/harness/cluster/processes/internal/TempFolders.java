package dev.ordeal.harness.cluster.processes.internal;

import dev.ordeal.harness.internal.Folders;
import dev.ordeal.harness.internal.nodes.TempFolder;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.reaper.AbandonedData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/**
 * A temporary directory for each node, which is deleted with the cluster. It is not in the run's
 * folder, because the path of a Unix socket must be short.
 */
final class TempFolders {
  private final Path root =
      Path.of(System.getProperty("java.io.tmpdir"))
          .resolve("ordeal-" + UUID.randomUUID().toString().substring(0, 13))
          .toAbsolutePath();
  private boolean exists;

  /** Returns the directory of a node, which is created if necessary. */
  TempFolder of(String node) {
    return new TempFolder(folder(node).toString(), System.getenv());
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
