package dev.ordeal.checkers;

/** Recognizes stored gaps about faults after which nothing succeeded. */
public final class Standstill {
  private Standstill() {}

  /**
   * Returns whether the sentence of a stored gap says that nothing came after a fault.
   *
   * @deprecated use {@link Evidence#causes}, which does not depend on the wording
   */
  @Deprecated
  public static boolean isTold(String gap) {
    return Gap.ofStored(gap)
        .filter(one -> one.cause() == Gap.Cause.NOTHING_AFTER_FAULT)
        .isPresent();
  }
}
