package dev.ordeal.testing;

import java.util.regex.Pattern;

/**
 * Tests of one class that did not run.
 *
 * @param testClass the simple name of the class
 * @param tests the number of test methods
 * @param reason why they did not run, on one line
 */
record Skip(String testClass, long tests, String reason) {
  /** The extension of the files that hold such lines. */
  static final String FILES = ".skips";

  /** What JUnit puts before the reason that a test gives. */
  private static final Pattern JUNIT_PREFIX = Pattern.compile("^(Assumption failed: |.* ==> )");

  Skip {
    reason = JUNIT_PREFIX.matcher(reason.strip().replaceAll("\\s+", " ")).replaceFirst("");
  }

  static Skip parse(String line) {
    String[] fields = line.split("\t", 3);
    return new Skip(fields[0], Long.parseLong(fields[1]), fields[2]);
  }

  String line() {
    return testClass + "\t" + tests + "\t" + reason;
  }
}
