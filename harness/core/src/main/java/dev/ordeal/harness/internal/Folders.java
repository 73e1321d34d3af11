package dev.ordeal.harness.internal;

import dev.ordeal.harness.internal.platform.Platform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;

/** Operations on whole directory trees. */
public final class Folders {

  private Folders() {}

  /** Deletes the contents of a folder but keeps the folder, which may be a mount point. */
  public static void empty(Path folder) throws IOException {
    try (var children = Files.list(folder)) {
      for (Path child : children.toList()) {
        delete(child);
      }
    }
  }

  /**
   * Syncs a folder, where the platform allows it, so that a power loss does not restore deleted
   * files.
   */
  public static void force(Path folder) throws IOException {
    if (Platform.current().isPosix()) {
      try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }

  /** Syncs a folder with all its files and subfolders, where the platform allows it. */
  public static void forceAll(Path folder) throws IOException {
    try (var tree = Files.walk(folder)) {
      for (Path one : tree.filter(path -> !Files.isSymbolicLink(path)).toList()) {
        force(one);
      }
    }
  }

  /** Deletes a folder recursively. Does nothing if it does not exist. */
  public static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (UncheckedIOException failure) {
      throw failure.getCause();
    }
  }
}
