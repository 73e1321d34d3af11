package dev.ordeal.testing;

import java.util.regex.Pattern;

/**
 * Recognises the failures that a busy machine can cause: an inconclusive trial, or a missed race.
 * This module cannot depend on the harness, so {@code SeedsTest} checks these patterns.
 */
public final class TimingFailures {
  private static final Pattern NO_VIOLATION =
      Pattern.compile(
          ".* did not have the expected outcome \\(.*\\):"
              + "( -?\\d+ \\((valid|inconclusive)\\),?)+; the first of them:");

  private TimingFailures() {}

  /** Returns whether timing can explain a test's failure. It never explains a violation. */
  public static boolean includes(Throwable failure) {
    String headline = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    return failure.getClass().getName().equals("dev.ordeal.harness.InconclusiveError")
        || NO_VIOLATION.matcher(headline).matches();
  }
}
