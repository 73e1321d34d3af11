package dev.ordeal.results.report;

/**
 * The time range of a long run whose operations a served HTML report shows individually.
 *
 * @param from the start, in microseconds since the run began
 * @param to the end, in microseconds since the run began
 */
public record PagePart(long from, long to) {
  /** The default selection: the operations nearest to the anomalies, or else to the faults. */
  public static final PagePart BEST = new PagePart(0, 0);

  boolean isBest() {
    return to <= from;
  }
}
