package dev.ordeal.checkers.internal.judge;

import dev.ordeal.checkers.Checker;
import dev.ordeal.history.History;

/** A checker that can cheaply look for certain violations while a final phase or a check runs. */
public interface IncrementalChecker extends Checker {
  /**
   * Returns whether the history has a violation for which further waiting makes no difference. It
   * is then invalid if its final phase is cut short now.
   *
   * @param checked the size of a prefix for which this method has returned false, or 0
   */
  boolean hasCertainViolation(History history, int checked);
}
