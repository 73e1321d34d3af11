package dev.ordeal.harness;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.run.TrialRun;
import dev.ordeal.harness.internal.run.store.NoOutput;
import dev.ordeal.harness.internal.run.store.StoredOutput;
import dev.ordeal.results.Journal;
import java.util.ArrayList;

/**
 * Runs simulated trials in memory, for searches that make many runs and keep few. Thread-safe.
 *
 * @hidden
 */
public final class UnstoredRuns {
  private UnstoredRuns() {}

  /** Returns whether {@link #run} accepts the trial: whether it opens a simulated cluster. */
  public static boolean supports(Trial trial) {
    return trial.cluster().isEmpty()
        && trial.backend().map(Backend::name).filter("simulated"::equals).isPresent();
  }

  /**
   * Runs a trial with the same history and verdict as {@link Trial#run}, but writes no file, prints
   * nothing and notifies no observer. The run has no {@linkplain Run#directory directory}, and
   * renders its {@linkplain Run#text text} on each call.
   *
   * @throws IllegalArgumentException if the trial is not {@linkplain #supports supported}
   * @throws SetupFailure if the cluster cannot start
   * @throws HarnessFailure if the trial is aborted without a violation, also by an interrupt
   */
  public static Run run(Trial trial) {
    trial.workload();
    if (!supports(trial)) {
      throw new IllegalArgumentException(
          "trial "
              + trial.name()
              + " must be stored, because it does not open a simulated cluster of its own: add"
              + " .on(SimulatedBackend.of(...)), or call Trial.run");
    }
    var settings = trial.settings();
    return new Run(
        trial,
        new TrialRun(settings, problems -> new NoOutput(settings, problems)).run(result -> {}));
  }

  /**
   * Stores the history and the verdict of an unstored run in the trial's store, without node logs.
   * Like {@link Trial#run}, notifies the observer and prints the verdict unless the trial is quiet.
   *
   * @return the stored run
   * @throws IllegalArgumentException if the run is already stored
   * @throws SetupFailure if the store cannot be written
   */
  public static Run store(Run unstored) {
    if (!(unstored.result().report() instanceof NoOutput.Unstored kept)) {
      throw new IllegalArgumentException("the run is already stored in " + unstored.directory());
    }
    var problems = new ArrayList<>(kept.conclusion().suppressed());
    var output = new StoredOutput(kept.settings(), kept.started(), problems);
    output.begin();
    output.describe(kept.settings(), kept.cluster());
    output.dropData();
    try (Journal journal = output.journal().orElseThrow()) {
      kept.history().forEach(journal::add);
    }
    output.record(unstored.result().execution().facts());
    var observer = unstored.trial().observer();
    return unstored.withReport(
        output.finish(
            kept.conclusion(),
            kept.history(),
            report -> observer.ended(unstored.withReport(report))));
  }
}
