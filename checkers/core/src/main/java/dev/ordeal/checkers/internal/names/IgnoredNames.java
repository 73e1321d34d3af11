package dev.ordeal.checkers.internal.names;

/** Gives each function that a checker ignores a name that no checker and no model knows. */
public final class IgnoredNames {
  private static final String PREFIX = "ignored ";

  private IgnoredNames() {}

  /** Returns the name under which a checker receives an ignored function. */
  public static String of(String f) {
    return PREFIX + f;
  }

  /** Returns whether a name is one that {@link #of} returns. */
  public static boolean contain(String name) {
    return name.startsWith(PREFIX);
  }
}
