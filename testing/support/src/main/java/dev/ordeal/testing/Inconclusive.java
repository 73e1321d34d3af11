package dev.ordeal.testing;

import java.util.regex.Pattern;

/**
 * Recognises a test that failed only because its trials were inconclusive. This module cannot
 * depend on the harness, so {@code SeedsTest} checks the patterns.
 */
public final class Inconclusive {
  private static final String ERROR = "dev.ordeal.harness.InconclusiveError";
  private static final Pattern NO_ANOMALY =
      Pattern.compile("expected the anomaly .*, but found none\\R.* is INCONCLUSIVE");
  private static final Pattern SEEDS =
      Pattern.compile(
          ".* the expected outcome \\(.*\\): (-?\\d+ \\(inconclusive\\)(, |; the ))+first");

  private Inconclusive() {}

  /** Returns whether a test's failure reports no other outcome than inconclusive. */
  public static boolean explains(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return failure.getClass().getName().equals(ERROR)
        || NO_ANOMALY.matcher(message).lookingAt()
        || SEEDS.matcher(message).lookingAt();
  }
}
