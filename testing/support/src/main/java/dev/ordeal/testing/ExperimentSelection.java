package dev.ordeal.testing;

import java.util.function.Supplier;

/** Selects experiments from a test, as {@code -Dordeal.experiment} does on the command line. */
public final class ExperimentSelection {
  private static final String PROPERTY = "ordeal.experiment";

  private ExperimentSelection() {}

  /**
   * Runs a list with only the experiments whose names match a pattern. A selection on the command
   * line overrides the pattern, so that the {@code rerun:} command of a verdict works.
   */
  public static <T> T only(String pattern, Supplier<T> list) {
    if (System.getProperty(PROPERTY) != null) {
      return list.get();
    }
    System.setProperty(PROPERTY, pattern);
    try {
      return list.get();
    } finally {
      System.clearProperty(PROPERTY);
    }
  }
}
