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
  private final Writer writer;
  private final Map<String, String> written = new HashMap<>();

  /** Writes into a data folder, wherever that is. */
  public interface Writer {
    /**
     * Writes a file.
     *
     * @param isDurable whether it must survive a power loss; its folders are then created too
     */
    void write(String name, String text, boolean isDurable);
  }

  public GivenFiles(Writer writer) {
    this.writer = writer;
  }

  /** Creates the writer for a folder of this machine. */
  GivenFiles(Path folder) {
    this((name, text, isDurable) -> write(folder, name, text, isDurable));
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
    if (!text.equals(written.get(name))) {
      writer.write(name, text, /* isDurable= */ true);
      written.put(name, text);
    }
  }

  /** Writes a file, whatever the node has done to it. */
  public void overwrite(String name, String text) {
    writer.write(name, text, /* isDurable= */ false);
  }

  /** Makes the next start write all files, because the node has no data. */
  public synchronized void reset() {
    written.clear();
  }

  private static void write(Path folder, String name, String text, boolean isDurable) {
    Path file = Path.of(folder.toString(), name);
    try {
      if (!isDurable) {
        Files.writeString(file, text);
        return;
      }
      Files.createDirectories(Objects.requireNonNull(file.getParent()));
      Files.writeString(file, text);
      try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
      for (Path up = file.getParent(); up != null && up.startsWith(folder); up = up.getParent()) {
        Folders.force(up);
      }
    } catch (IOException failure) {
      throw new SetupFailure(folder.getFileName() + ": cannot write the file " + name, failure);
    }
  }
}
