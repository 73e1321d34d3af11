package dev.ordeal.checkers.internal.custom;

/** A built-in checker that leaves its verdict to a model, a function or another checker. */
public interface CustomCode {
  /** Returns whether the user has written the code that decides the verdict. */
  boolean hasCustomCode();

  /** Returns whether a checker, or the function of one, is the user's or runs the user's code. */
  static boolean isIn(Object checker) {
    return checker instanceof CustomCode delegating
        ? delegating.hasCustomCode()
        : !checker.getClass().getName().startsWith("dev.ordeal.checkers.");
  }
}
