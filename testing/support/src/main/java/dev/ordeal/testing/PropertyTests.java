package dev.ordeal.testing;

/** Sizes the seeded loops of property tests. */
public final class PropertyTests {
  private PropertyTests() {}

  /** Returns the number of cases in a default build, multiplied by {@code -Dtests.depth}. */
  public static int cases(int byDefault) {
    String depth = System.getProperty("tests.depth", "1");
    if (!depth.matches("[1-9][0-9]{0,8}")) {
      throw new IllegalArgumentException(
          "tests.depth must be a positive integer, but was " + depth);
    }
    return Math.multiplyExact(byDefault, Integer.parseInt(depth));
  }
}
