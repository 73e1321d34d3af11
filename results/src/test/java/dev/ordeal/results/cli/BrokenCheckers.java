package dev.ordeal.results.cli;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.CheckerProvider;
import dev.ordeal.checkers.Verdict;

/** Checkers that each fail to produce a verdict in a different way. */
final class BrokenCheckers {
  private BrokenCheckers() {}

  /** A checker that overflows the stack. */
  public static final class Recursive implements CheckerProvider {
    @Override
    public String name() {
      return "recursive";
    }

    @Override
    public Checker checker() {
      return history -> Verdict.unknown("depth " + depth(0));
    }

    @SuppressWarnings("InfiniteRecursion") // the overflow is intended
    private static int depth(int above) {
      return depth(above + 1) + 1;
    }
  }

  /** A checker that throws {@code OutOfMemoryError}. */
  public static final class Greedy implements CheckerProvider {
    @Override
    public String name() {
      return "greedy";
    }

    @Override
    public Checker checker() {
      return history -> Verdict.unknown("room " + new long[Integer.MAX_VALUE].length);
    }
  }

  /** A checker that returns null. */
  public static final class Mute implements CheckerProvider {
    @Override
    public String name() {
      return "mute";
    }

    @Override
    @SuppressWarnings("NullAway") // The checker violates its contract on purpose.
    public Checker checker() {
      return history -> null;
    }
  }
}
