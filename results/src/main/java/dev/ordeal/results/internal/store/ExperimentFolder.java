package dev.ordeal.results.internal.store;

import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.internal.contents.SessionFolders;
import dev.ordeal.results.internal.experiments.ExperimentRun;
import dev.ordeal.results.report.internal.ExperimentText;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.internal.ExperimentJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run of experiments: its list, the folders of its sessions, and the verdict of the whole.
 * A file that cannot be written is a problem beside the verdict, and never replaces it. This class
 * is thread-safe.
 */
public final class ExperimentFolder {
  private static final System.Logger LOG = System.getLogger(ExperimentFolder.class.getName());

  private final RunFolder root;
  private @Nullable ExperimentRun concluded;

  /** Creates the writer for a folder, which must be described before the run ends. */
  public ExperimentFolder(RunFolder root) {
    this.root = root;
    root.reserveRoom();
  }

  /**
   * Creates the folder of a session. Its report is written at the end of the run, when the blame
   * for its anomalies is known.
   *
   * @throws UncheckedIOException if it cannot be created
   */
  public RunFolder session(int number) {
    var folder = new RunFolder(SessionFolders.of(root.directory(), number), false);
    create(folder.data());
    return folder;
  }

  /** Replaces the stored list. If that fails, the end of the run tries again and reports it. */
  public synchronized void save(ExperimentLog log) {
    try {
      write(log);
    } catch (UncheckedIOException unwritable) {
      LOG.log(System.Logger.Level.DEBUG, "the list of experiments was not stored", unwritable);
    }
  }

  /** Writes the verdict and the reports, and returns the verdict text. */
  public synchronized String conclude(ExperimentJudge judge, List<String> problems) {
    var end = Conclusion.of(judge.verdict(), Instant.now()).withSuppressed(problems);
    var stored = new StoredExperiments(root.directory(), judge.log());
    try {
      prepare();
      write(judge.log());
      end = end.withSuppressed(Stream.concat(problems.stream(), stored.problems()).toList());
      concluded = stored.view(root.info(), judge, Optional.of(end));
      return stored.conclude(judge, end, root.writesReport());
    } catch (UncheckedIOException | CorruptRunException lost) {
      var all = new ArrayList<>(problems);
      all.add(
          "the run could not be stored: "
              + lost.getMessage()
              + ": check free space and permissions, or choose another directory with"
              + " -Dordeal.results=DIR");
      concluded = stored.view(root.info(), judge, Optional.of(end.withSuppressed(all)));
      return ExperimentText.render(concluded);
    }
  }

  /** Returns the verdict text of the concluded run, with all notes and the whole list. */
  public synchronized String details() {
    return ExperimentText.detailed(Objects.requireNonNull(concluded, "the run has no verdict"));
  }

  /** Stores a setup failure or a harness failure of the whole run. */
  public synchronized void fail(Conclusion failure) {
    try {
      prepare();
      if (!StoredExperiments.isIn(root.directory())) {
        LeadingFiles.ofLastSession(root.directory());
      }
      root.conclude(failure);
    } catch (UncheckedIOException | CorruptRunException lost) {
      LOG.log(System.Logger.Level.WARNING, "the run could not be stored: " + lost.getMessage());
    }
  }

  /** Frees the reserved disk space, and restores the folder if it was deleted during the run. */
  private void prepare() {
    create(root.directory());
    try {
      Files.deleteIfExists(root.directory().resolve(RunFiles.ROOM));
      Files.deleteIfExists(root.data());
    } catch (IOException inUse) {
      // A cluster that was opened before the trial has its data there, and deletes it later.
    }
    root.describe(root.info());
  }

  private void write(ExperimentLog log) {
    AtomicFiles.write(root.directory().resolve(SessionFolders.LOG), ExperimentJson.print(log));
  }

  private static void create(Path directory) {
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(directory + " cannot be created: " + e, e);
    }
  }
}
