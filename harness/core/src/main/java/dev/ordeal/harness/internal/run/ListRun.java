package dev.ordeal.harness.internal.run;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One run of a list of experiments. It consists of sessions, each of which is a {@link TrialRun}.
 * Experiments are made of faults, so the implementation lies above the harness.
 */
public interface ListRun {
  /** The nemesis of a plan that may be such a list. */
  interface Source {

    /** Returns whether this is the default plan, possibly without some faults or nodes. */
    boolean isList();

    /** Returns whether a trial with these settings runs experiments as a part of this plan. */
    boolean hasNestedList(TrialSettings settings);

    /**
     * Prepares the run of a trial with this plan, if that is a list.
     *
     * @param cap the trial time after which only the first experiments of their targets begin
     * @param command returns the command that runs only the experiment of a name
     */
    Optional<ListRun> asList(
        TrialSettings settings,
        ExperimentOptions options,
        Optional<Duration> cap,
        UnaryOperator<String> command);
  }

  /**
   * A list that has a verdict.
   *
   * @param whole has that verdict, and the history of the session that leads it
   */
  record Result(
      TrialRun.Result whole, List<ExperimentResult> experiments, List<TrialRun.Result> sessions) {}

  /**
   * Runs the list.
   *
   * @param observer receives the result once it is stored; if it throws, that is only a problem
   */
  Result run(Consumer<Result> observer);

  /** Returns whether the finished run should be shrunk, because only random mixes failed. */
  boolean needsShrinking(List<ExperimentResult> results);
}
