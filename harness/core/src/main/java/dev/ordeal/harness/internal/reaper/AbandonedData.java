package dev.ordeal.harness.internal.reaper;

import dev.ordeal.results.RunFolder;
import dev.ordeal.results.internal.contents.SessionFolders;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Deletes the nodes' data folders that remain after the test JVM was killed. Normally the reaper, a
 * companion process of the test JVM, deletes them. If the reaper was killed too, they are deleted
 * by the next run that stores its results in the same place.
 */
public final class AbandonedData implements Cleanup {
  private static final System.Logger LOG = System.getLogger(AbandonedData.class.getName());
  private static final String OWNER = ".owner";
  private static final int ATTEMPTS = 50;
  private static final int PAUSE_MILLIS = 100;

  /** Called reflectively by the reaper. */
  public AbandonedData() {}

  /** Creates the folder if necessary, and registers it for deletion when this JVM ends. */
  public static void entrust(Path data) {
    var folder = data.toAbsolutePath();
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve(OWNER), Ownership.ofThisJvm().toString());
    } catch (IOException unwritable) {
      throw new UncheckedIOException(
          folder + " cannot be written: is the disk full? (" + unwritable + ")", unwritable);
    }
    ReaperHandle.shared().entrust(AbandonedData.class, folder.toString());
  }

  /** Cancels {@link #entrust} for a folder that has been deleted. */
  public static void release(Path data) {
    ReaperHandle.shared().release(AbandonedData.class, data.toAbsolutePath().toString());
  }

  /**
   * Deletes those of the folders that were registered by a JVM that has ended, and likewise the
   * data of the sessions beside them.
   */
  public static void sweep(Collection<Path> folders) {
    for (Path folder : folders.stream().flatMap(AbandonedData::withSessions).toList()) {
      if (isAbandoned(folder)) {
        LOG.log(
            Level.INFO,
            "deleting node data left behind by an earlier test run that was killed: " + folder);
        try {
          delete(folder);
        } catch (IOException | UncheckedIOException failure) {
          LOG.log(Level.WARNING, folder + " cannot be deleted: " + failure);
        }
      }
    }
  }

  private static Stream<Path> withSessions(Path data) {
    try {
      return Stream.concat(
          Stream.of(data),
          SessionFolders.nestedIn(data.resolveSibling("")).stream().map(RunFolder::dataOf));
    } catch (UncheckedIOException unreadable) {
      return Stream.of(data);
    }
  }

  private static boolean isAbandoned(Path folder) {
    var owner = folder.resolve(OWNER);
    try {
      return Files.isRegularFile(owner, LinkOption.NOFOLLOW_LINKS)
          && Ownership.parse(Files.readString(owner, StandardCharsets.UTF_8).strip()).ownerIsGone();
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Retries the deletion, because a process that was just killed may still be writing. */
  @Override
  public void clean(String argument) throws IOException, InterruptedException {
    for (int attempt = 1; Files.exists(Path.of(argument)); attempt++) {
      try {
        delete(Path.of(argument));
      } catch (IOException | UncheckedIOException busy) {
        if (attempt == ATTEMPTS) {
          throw busy;
        }
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    }
  }

  /** Deletes the owner file last, so that a later sweep can finish a failed deletion. */
  private static void delete(Path folder) throws IOException {
    try (var files = Files.walk(folder)) {
      var inner = folder + File.separator + OWNER;
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        if (!file.equals(folder) && !file.toString().equals(inner)) {
          Files.deleteIfExists(file);
        }
      }
    }
    Files.deleteIfExists(folder.resolve(OWNER));
    Files.deleteIfExists(folder);
  }
}
