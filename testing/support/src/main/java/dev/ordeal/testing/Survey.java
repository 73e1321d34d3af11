package dev.ordeal.testing;

/**
 * Sizes the long trials that {@code .ci/survey} runs at a size that would not fit into {@code
 * .ci/long}.
 */
public final class Survey {
  private Survey() {}

  /** Returns the second value with {@code -Dtests.survey=true}, and otherwise the first. */
  public static <T> T size(T inLongTests, T inSurvey) {
    return Boolean.getBoolean("tests.survey") ? inSurvey : inLongTests;
  }
}
