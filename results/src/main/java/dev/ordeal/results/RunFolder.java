package dev.ordeal.results;

import dev.ordeal.history.History;
import dev.ordeal.results.internal.store.AtomicFiles;
import dev.ordeal.results.internal.store.RunFiles;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.report.internal.ReportPage;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.RunInfo;
import dev.ordeal.results.run.internal.RunJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result files of a run in progress to its directory: first the run's configuration,
 * then the history, and finally the verdict.
 */
public final class RunFolder {

  /** Disk space reserved for the verdict, which takes about 10 kB each as JSON and as text. */
  private static final int ROOM_BYTES = 64 << 10;

  private final Path directory;

  private final boolean writesReport;
  private volatile @Nullable RunInfo described;

  /**
   * @hidden
   */
  public RunFolder(Path directory, boolean writesReport) {
    this.directory = directory;
    this.writesReport = writesReport;
  }

  /** Returns the run directory. */
  public Path directory() {
    return directory;
  }

  /** Returns the directory for node logs, which are named like {@code n1.log}. */
  public Path logs() {
    return directory;
  }

  /**
   * Returns the directory for the nodes' durable data. The backend deletes it when the run ends.
   */
  public Path data() {
    return directory.resolve(RunFiles.DATA);
  }

  /** Returns the node data directory within a run directory. It exists only while the nodes run. */
  public static Path dataOf(Path run) {
    return run.resolve(RunFiles.DATA);
  }

  /**
   * Writes the run's configuration to {@code run.json}. Call this before the trial starts, so that
   * the run can be identified even if the JVM is killed.
   */
  public void describe(RunInfo info) {
    described = info;
    AtomicFiles.write(directory.resolve(RunFiles.INFO), RunJson.print(info));
  }

  /**
   * Opens the journal, the file that records the history during the run. Also reserves disk space
   * for the verdict, in case the run fills the disk.
   *
   * @throws IllegalStateException if the journal of this run was opened before
   */
  public Journal journal() {
    reserveRoom();
    return Journal.create(directory.resolve(RunFiles.HISTORY));
  }

  /**
   * @hidden
   */
  public void reserveRoom() {
    try {
      Files.write(directory.resolve(RunFiles.ROOM), new byte[ROOM_BYTES]);
    } catch (IOException none) {
      // The journal will soon fail too, and reports the error.
    }
  }

  /**
   * @hidden
   */
  public RunInfo info() {
    return Objects.requireNonNull(described, "the run has not been described");
  }

  /**
   * @hidden
   */
  public boolean writesReport() {
    return writesReport;
  }

  /**
   * Rewrites {@code run.json} and the history if the directory was deleted during the run.
   *
   * @return whether the directory had been deleted
   * @throws UncheckedIOException if the files cannot be written
   */
  public boolean restore(RunInfo info, History history) {
    if (StoredRun.isRun(directory)) {
      return false;
    }
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(directory + " cannot be recreated: " + e, e);
    }
    describe(info);
    try (Journal journal = journal()) {
      history.forEach(journal::add);
    }
    return true;
  }

  /**
   * Writes {@code verdict.txt} and the reports of a run that will not finish, from what is stored
   * so far. Returns that text, unless the files cannot be read or written.
   */
  public Optional<String> interrupted() {
    try {
      StoredRun run = StoredRun.open(directory);
      if (writesReport) {
        run.draw(() ->
            StoredExperiments.in(directory)
                .ifPresentOrElse(
                    StoredExperiments::writeReports,
                    () -> AtomicFiles.write(directory.resolve(ReportPage.FILE), run.page())));
      }
      // The text names the report only if that exists.
      String text = run.text();
      AtomicFiles.write(directory.resolve(RunFiles.VERDICT_TEXT), text);
      return Optional.of(text);
    } catch (UncheckedIOException | CorruptRunException | NoSuchRunException lost) {
      System.getLogger(RunFolder.class.getName())
          .log(System.Logger.Level.WARNING, "the run could not be stored: " + lost.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Writes {@code verdict.json}, {@code verdict.txt} and, unless disabled, the HTML report. The
   * history is read back from the journal.
   */
  public void conclude(Conclusion conclusion) {
    StoredRun run = StoredRun.open(directory);
    run.conclude(conclusion, run.history(), writesReport);
  }

  /**
   * Writes the run's verdict files, using the given history instead of reading it back from disk.
   * The history must equal the one that was recorded in the journal.
   *
   * @return the text of {@code verdict.txt}
   */
  public String conclude(Conclusion conclusion, History history) {
    return StoredRun.open(directory).conclude(conclusion, history, writesReport);
  }
}
