package dev.ordeal.testing;

import java.util.regex.Pattern;

/**
 * Counts the trials in a test's output that were inconclusive at their first attempt, although the
 * test expected another outcome. This module cannot depend on the harness, so {@code SeedsTest}
 * checks the patterns.
 */
public final class FirstAttempts {
  private static final Pattern ATTEMPT =
      Pattern.compile(".* seed -?\\d+: (?<outcome>.+)(?:(?<repeat>; attempt .*)|, [\\d.]+ s)");
  private static final String EXPECTED_VALID = "dev.ordeal.harness.InconclusiveError: ";
  private static final String EXPECTED_ANOMALY = "java.lang.AssertionError: expected the anomaly ";

  private FirstAttempts() {}

  /** Returns the count for an output that includes the stack traces of the failed tests. */
  public static int inconclusive(String output) {
    int count = 0;
    boolean isFirst = true;
    String previous = "";
    for (String line : output.lines().toList()) {
      var attempt = ATTEMPT.matcher(line);
      if (attempt.matches()) {
        count += isFirst && attempt.group("outcome").equals("inconclusive") ? 1 : 0;
        isFirst = attempt.group("repeat") == null;
      } else if (line.startsWith(EXPECTED_VALID)
          || (previous.startsWith(EXPECTED_ANOMALY) && line.contains(" is INCONCLUSIVE"))) {
        count++;
      }
      previous = line;
    }
    return count;
  }
}
