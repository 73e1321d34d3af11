package dev.ordeal.findings;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;

/** Runs only those experiments of a list that damage files. */
final class Damage {
  private static final String SELECTION = "ordeal.experiment";

  private Damage() {}

  /** Runs the experiments whose names match a pattern, unless the command line selects others. */
  static Run run(Trial trial, String pattern) {
    if (System.getProperty(SELECTION) != null) {
      return trial.allExperiments().run();
    }
    System.setProperty(SELECTION, "*: damage " + pattern);
    try {
      return trial.allExperiments().run();
    } finally {
      System.clearProperty(SELECTION);
    }
  }
}
