package dev.ordeal.history.formats;

import dev.ordeal.history.JsonLines.Limits;

/**
 * Options for importing a history that another tool recorded.
 *
 * @param limits the size limits beyond which the input is rejected
 * @param order whether the ops are ordered by their lines or by their timestamps
 * @param isFailedCasAnswer how to read a compare-and-set that is recorded as {@code fail} without
 *     an error. If true, it means that the register did not hold the expected value. If false, it
 *     only means that the operation had no effect
 */
public record ImportOptions(Limits limits, Order order, boolean isFailedCasAnswer) {

  /** The criterion that determines the order of the ops of a file. */
  public enum Order {
    /**
     * Keep the ops in the order of their lines, unless their indexes or timestamps show that
     * several files were concatenated. This is the default.
     */
    TOLD_BY_FILE,
    /** Keep the ops in the order of their lines, regardless of their timestamps. */
    LINES,
    /** Sort the ops by their timestamps, regardless of the order of the lines. */
    TIMES
  }

  /** Returns the default options with the {@linkplain Limits#standard default limits}. */
  public static ImportOptions standard() {
    return of(Limits.standard());
  }

  /**
   * Returns the default options with the given limits: the order is {@link Order#TOLD_BY_FILE}, and
   * a failed compare-and-set implies nothing about the register.
   */
  public static ImportOptions of(Limits limits) {
    return new ImportOptions(limits, Order.TOLD_BY_FILE, false);
  }

  /** Returns a copy of these options that orders the ops by the given criterion. */
  public ImportOptions orderedBy(Order newOrder) {
    return new ImportOptions(limits, newOrder, isFailedCasAnswer);
  }

  /**
   * Returns a copy of these options in which a failed compare-and-set without an error means that
   * the register did not hold the expected value.
   */
  public ImportOptions withFailedCasAsAnswer() {
    return new ImportOptions(limits, order, true);
  }
}
