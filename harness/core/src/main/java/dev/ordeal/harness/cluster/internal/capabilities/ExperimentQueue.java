package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Supplies the experiments that the default plan runs on one cluster. */
public interface ExperimentQueue {
  /** A plan that consists only of experiments on a stack, so that each can have its own result. */
  interface Source {
    /** Returns whether this is such a plan. */
    boolean isListOfExperiments();

    /** Returns the inventory of the lists that have run as parts of this plan, if any has. */
    Optional<List<Inventory.Item>> nestedInventory();
  }

  /** Returns whether the list is still unknown, so that the baseline must discover it. */
  boolean needsList();

  /** Returns the reaction times, which all sessions of the run share. */
  ReactionTimes reactionTimes();

  /** Returns the symptoms that earlier stacks had even without faults. */
  default List<String> knownSymptoms() {
    return List.of();
  }

  /** Returns the lease that the workload declares, if it is known. */
  default Optional<Lease> lease() {
    return Optional.empty();
  }

  /** Returns whether the cluster gets only one experiment, which its final phase then checks. */
  default boolean isSolitary() {
    return false;
  }

  /** Returns false if the system is known to fail a check even without faults. */
  default boolean checksBaseline() {
    return true;
  }

  /**
   * Returns whether the baseline may end with these experiments.
   *
   * @param isSettled whether its last round has discovered nothing new
   */
  default boolean suffices(List<? extends Experiment> found, boolean isSettled, Duration elapsed) {
    return isSettled;
  }

  /** Adds experiments to the list, or replaces those of the same names. */
  void offer(List<? extends Experiment> experiments);

  /**
   * Returns the next experiment for this cluster, if there is one.
   *
   * @param spent the trial time of the previous one
   * @param mayHide whether a check can miss what a restart of an application would repair
   */
  Optional<Experiment> take(Duration spent, boolean mayHide);

  /**
   * Reserves an experiment that can share the fault of the one just taken. It must then be {@link
   * #shared} or {@link #putBack}.
   */
  default Optional<Experiment> takeGuest(Predicate<Experiment> isWanted) {
    return Optional.empty();
  }

  /**
   * Reserves an experiment that can run before the check of the one just taken. It must then be
   * {@link #shared}, {@link #missed} or {@link #putBack}.
   */
  default Optional<Experiment> takeFollower() {
    return Optional.empty();
  }

  /**
   * Makes a reserved experiment due again with a check of its own, because its request did not
   * occur.
   */
  default void missed(Experiment follower) {}

  /** Records that a reserved experiment has met its fault, so that the next check covers it too. */
  default void shared(Experiment guest) {}

  /** Makes a reserved experiment due again. */
  default void putBack(Experiment guest) {}

  /** Records that the event of an experiment did not occur. */
  void skip(Experiment unreached);

  /** Returns whether the user has asked for exactly this experiment. */
  default boolean isNamed(Experiment one) {
    return false;
  }

  /** Returns the experiments that nothing has run, unless the run lists them elsewhere. */
  default List<Experiment> omitted() {
    return List.of();
  }

  /** Receives the source of the run's inventory, which is read when the run has ended. */
  default void takeInventory(Supplier<List<Inventory.Item>> items) {}

  /** Returns the facts of a run that has ended, with those that follow from its experiments. */
  default RecordedFacts addedTo(RecordedFacts facts) {
    return facts;
  }

  /** Takes note of an event of the run. */
  default void record(Op event) {}

  /**
   * Returns whether the experiment just taken accepts other anomalies than the one before it. Late
   * damage must then get the {@link #trailingLoad} first.
   */
  default boolean changesAcceptances() {
    return false;
  }

  /** Returns whether the load only continues for late damage, because no experiment is left. */
  default boolean isTrailing() {
    return false;
  }

  /** Returns how long the load continues after the last experiment, for damage that comes late. */
  default Duration trailingLoad() {
    return Duration.ZERO;
  }
}
