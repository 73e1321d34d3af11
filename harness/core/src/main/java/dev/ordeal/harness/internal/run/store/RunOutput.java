package dev.ordeal.harness.internal.run.store;

import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.RunInfo.ClusterInfo;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Everything that one run emits: files, console output and notifications of the observer. Methods
 * add what goes wrong without aborting the run to the list of problems that they share with it.
 */
public interface RunOutput {

  /** The conclusion of a run, as its user sees it. */
  interface Report {
    Path directory();

    String text();

    /** Returns the text with all notes and statistics, even if the run is valid. */
    String details();
  }

  /** Announces the run. */
  void begin();

  /** Returns the site on which the backend opens the cluster. */
  Site site();

  /** Deletes the data folder after a failed start, unless it still contains files. */
  void dropData();

  /** Records the metadata of the run, replacing what was recorded before. */
  void describe(TrialSettings settings, ClusterInfo cluster);

  /** Records the wall-clock start time, which aligns the logs of real nodes with the history. */
  void markStart();

  /** Records the facts that the history does not contain. */
  void record(RecordedFacts facts);

  /** Opens the journal, if this output has one. */
  Optional<Journal> journal();

  /** Appends an op to the history after the journal was closed. */
  void append(Op op);

  /** Returns the folder for a control of this run, unless nothing is stored. */
  Optional<RunFolder> controlFolder(int number);

  /** Returns whether a progress line is printed. */
  boolean showsProgress();

  /** Records the conclusion, with the problems so far. Returns a report even if that fails. */
  Report conclude(Conclusion conclusion, History history);

  /** Concludes a run that has a verdict, and announces it to the observer and on the console. */
  Report finish(Conclusion conclusion, History history, Consumer<Report> observer);

  /**
   * Stores and prints what the run has so far, for a JVM that is shutting down. The nodes end now,
   * which must not be taken for a failure, so any later conclusion waits until the JVM halts.
   */
  void abandon();

  /** Returns the directory of the run, if it has one. */
  Optional<Path> directory();
}
