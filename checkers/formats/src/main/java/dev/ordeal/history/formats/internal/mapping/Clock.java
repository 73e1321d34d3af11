package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.syntax.Timestamps;

/**
 * Converts the timestamps of an imported history to nanoseconds. Whole numbers are read as
 * nanoseconds, as in Jepsen. If any timestamp has a fraction, all are read as seconds. A unit in
 * the name of the field overrides both. Absolute timestamps (dates, or Unix times in any unit) and
 * negative ones are made relative to the earliest one in the file.
 */
final class Clock {
  private static final long NONE = RecordedOp.NONE;

  private static final double SECOND = 1e9;
  private static final long DAY = 86_400_000_000_000L;

  /** Larger fractional times would be after the year 2200 as seconds, and get a finer unit. */
  private static final double MOST_SECONDS = 7.3e9;

  /** More than three years in nanoseconds. No run is that long, so such a time is a date. */
  private static final long LONGEST = 100_000_000_000_000_000L;

  /** The years 2008 to 2049, in nanoseconds. */
  private static final long DATES_FROM = 1_200_000_000_000_000_000L;

  private static final long DATES_TO = 2_500_000_000_000_000_000L;

  /** A millisecond and a microsecond, in nanoseconds. */
  private static final long[] UNITS = {1_000_000, 1_000};

  /** A coarser unit is assumed only if it puts the ops less than a second apart on average. */
  private static final long APART = 1_000_000_000;

  private Clock() {}

  /**
   * Converts the times of these ops, and returns whether they were dates.
   *
   * @param areNanoseconds whether whole numbers are known to be nanoseconds
   * @param unitOfField the nanoseconds of the unit that the name of the field has, or 0
   */
  static boolean convert(RecordedOps ops, boolean areNanoseconds, long unitOfField) {
    boolean hasFractions =
        ops.hasDecimalTimes() && makeWhole(ops, unitOfField > 0 ? unitOfField : SECOND);
    long earliest = Long.MAX_VALUE;
    long latest = Long.MIN_VALUE;
    for (int at = 0; at < ops.size(); at++) {
      long time = ops.time(at);
      earliest = time == NONE ? earliest : Math.min(earliest, time);
      latest = time == NONE ? latest : Math.max(latest, time);
    }
    if (latest < earliest) {
      return false;
    }
    if (earliest >= Timestamps.ANY_DAY
        && latest < Timestamps.ANY_DAY + DAY
        && latest - earliest > DAY / 2) {
      throw new MalformedHistoryException(
          "the times of day seem to cross midnight: add their dates");
    }
    long unit =
        hasFractions || areNanoseconds ? 1 : unit(earliest, (latest - earliest) / ops.size());
    boolean areDates = unit > 1 || earliest >= LONGEST;
    if (!areDates
        && !hasFractions
        && unitOfField > 1
        && latest - Math.min(0, earliest) < LONGEST / unitOfField) {
      unit = unitOfField;
    }
    long origin = areDates || earliest < 0 ? earliest : 0;
    for (int at = 0; (origin != 0 || unit > 1) && at < ops.size(); at++) {
      ops.setTime(at, ops.time(at) == NONE ? NONE : (ops.time(at) - origin) * unit);
    }
    return areDates;
  }

  /** Converts decimal times to whole numbers, and returns whether any had a fraction. */
  private static boolean makeWhole(RecordedOps ops, double unit) {
    boolean hasFractions = false;
    double largest = 0;
    for (int at = 0; at < ops.size(); at++) {
      double time = decimal(ops, at);
      hasFractions |= time != Math.rint(time);
      largest = Math.max(largest, Math.abs(time));
    }
    double fractionUnit = hasFractions ? unit : 1;
    while (fractionUnit > 1 && largest * fractionUnit > MOST_SECONDS * SECOND) {
      fractionUnit /= 1000;
    }
    for (int at = 0; at < ops.size(); at++) {
      if (ops.time(at) != NONE && (hasFractions || ops.isDecimalTime(at))) {
        ops.setTime(at, (long) (decimal(ops, at) * fractionUnit));
      }
    }
    return hasFractions;
  }

  private static double decimal(RecordedOps ops, int at) {
    return ops.isDecimalTime(at) ? Double.longBitsToDouble(ops.time(at)) : (double) ops.time(at);
  }

  /**
   * Returns the unit, in nanoseconds, in which the earliest time is a plausible date; otherwise 1.
   */
  private static long unit(long earliest, long apart) {
    for (long unit : UNITS) {
      boolean isDate = earliest >= DATES_FROM / unit && earliest < DATES_TO / unit;
      if (isDate && apart < APART / unit) {
        return unit;
      }
    }
    return 1;
  }
}
