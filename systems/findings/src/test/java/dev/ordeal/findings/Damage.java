package dev.ordeal.findings;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.testing.ExperimentSelection;

/** Runs only those experiments of a list that damage files. */
final class Damage {
  private Damage() {}

  /** Runs the experiments whose names match a pattern. */
  static Run run(Trial trial, String pattern) {
    return ExperimentSelection.only("*: damage " + pattern, trial.allExperiments()::run);
  }
}
