package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Writes the test's files into one node's data folder. A file then belongs to the node: writing the
 * same text again would undo the node's changes, which a checker would report as lost data.
 */
public final class GivenFiles {
  private final Path folder;
  private final Map<String, String> written = new HashMap<>();

  GivenFiles(Path folder) {
    this.folder = folder;
  }

  /** Writes a file unless it has been written before, and returns whether it did. */
  public synchronized boolean writeOnce(String name, String text) {
    boolean isNew = !written.containsKey(name);
    if (isNew) {
      update(name, text);
    }
    return isNew;
  }

  /** Writes a file unless it was last written with this text. It survives a power loss. */
  public synchronized void update(String name, String text) {
    if (text.equals(written.get(name))) {
      return;
    }
    Path file = Path.of(folder.toString(), name);
    try {
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      overwrite(name, text);
      try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
      for (Path up = file.getParent(); up != null && up.startsWith(folder); up = up.getParent()) {
        Folders.force(up);
      }
    } catch (IOException failure) {
      throw cannotWrite(name, failure);
    }
    written.put(name, text);
  }

  /** Writes a file, whatever the node has done to it. */
  public void overwrite(String name, String text) {
    try {
      Files.writeString(Path.of(folder.toString(), name), text);
    } catch (IOException failure) {
      throw cannotWrite(name, failure);
    }
  }

  /** Makes the next start write all files, because the node has no data. */
  public synchronized void reset() {
    written.clear();
  }

  private SetupFailure cannotWrite(String name, IOException cause) {
    return new SetupFailure(folder.getFileName() + ": cannot write the file " + name, cause);
  }
}
