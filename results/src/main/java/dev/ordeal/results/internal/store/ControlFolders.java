package dev.ordeal.results.internal.store;

import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.internal.contents.SessionFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores the fault-free controls of a run, and their results in its history. */
public final class ControlFolders {
  private ControlFolders() {}

  /**
   * Creates the folder of a control within a run's.
   *
   * @throws UncheckedIOException if it cannot be created
   */
  public static RunFolder create(RunFolder run, int number) {
    Path directory = run.directory().resolve(SessionFolders.CONTROLS).resolve("" + number);
    var folder = new RunFolder(directory, false);
    try {
      Files.createDirectories(folder.data());
    } catch (IOException e) {
      throw new UncheckedIOException(directory + " cannot be created: " + e, e);
    }
    return folder;
  }

  /**
   * Appends an op to the history of a run whose journal is closed.
   *
   * @throws UncheckedIOException if it cannot be written
   */
  public static void append(RunFolder run, Op op) {
    try (var journal = Journal.appendTo(run.directory().resolve(RunFiles.HISTORY))) {
      journal.append(op);
    } catch (IOException e) {
      throw new UncheckedIOException("the history cannot be extended: " + e, e);
    }
  }
}
