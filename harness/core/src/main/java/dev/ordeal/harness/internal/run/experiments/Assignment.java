package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import java.util.List;
import java.util.Optional;

/**
 * The work of a new session.
 *
 * @param experiments those with which it begins
 * @param takesOthers whether it then continues the list
 * @param isRepetition whether it looks for the cause of a failure, and so shares no fault or check
 */
record Assignment(List<Experiment> experiments, boolean takesOthers, boolean isRepetition) {
  static final Assignment ANY = new Assignment(List.of(), true, false);

  static Assignment repeating(List<Experiment> suspects) {
    return new Assignment(suspects, false, true);
  }

  /** Returns whether the session has only one experiment. */
  boolean isSolitary() {
    return !takesOthers && experiments.size() == 1;
  }

  Optional<FirstStartCrash> crash() {
    return experiments.stream()
        .filter(FirstStartCrash.class::isInstance)
        .map(FirstStartCrash.class::cast)
        .findFirst();
  }
}
