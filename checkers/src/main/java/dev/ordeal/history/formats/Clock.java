package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts the timestamps of an imported history to nanoseconds. Whole numbers are read as
 * nanoseconds, as in Jepsen. If any timestamp has a fraction, all are read as seconds. Absolute
 * timestamps (dates, or Unix times in any unit) are made relative to the earliest one in the file.
 */
final class Clock {
  /** The time of an op that has none. */
  static final long NONE = -1;

  private static final double SECOND = 1e9;

  /**
   * Larger fractional times would be after the year 2200 as seconds, and are read as milliseconds.
   */
  private static final double MOST_SECONDS = 7.3e9;

  private static final Pattern FRACTION = Pattern.compile("[0-9]{1,18}\\.[0-9]{1,18}");

  /** More than three years in nanoseconds. No run is that long, so such a time is a date. */
  private static final long LONGEST = 100_000_000_000_000_000L;

  /** The years 2008 to 2049, in nanoseconds. */
  private static final long DATES_FROM = 1_200_000_000_000_000_000L;

  private static final long DATES_TO = 2_500_000_000_000_000_000L;

  /** A millisecond and a microsecond, in nanoseconds. */
  private static final long[] UNITS = {1_000_000, 1_000};

  /** A coarser unit is assumed only if it puts the ops less than a second apart on average. */
  private static final long APART = 1_000_000_000;

  private final boolean inSeconds;
  private final long unit;
  private final long start;

  private Clock(boolean inSeconds, long unit, long start) {
    this.inSeconds = inSeconds;
    this.unit = unit;
    this.start = start;
  }

  /** Infers the unit and the origin of the timestamps of these ops. */
  static Clock of(List<RecordedOp> ops) {
    boolean inSeconds =
        ops.stream().anyMatch(op -> op.time() instanceof Double time && time != Math.rint(time));
    var fromZero = new Clock(inSeconds, 1, 0);
    long earliest = Long.MAX_VALUE;
    long latest = NONE;
    for (RecordedOp op : ops) {
      long time = fromZero.at(op);
      earliest = time == NONE ? earliest : Math.min(earliest, time);
      latest = Math.max(latest, time);
    }
    if (latest == NONE) {
      return fromZero;
    }
    long unit = inSeconds ? 1 : unit(earliest, (latest - earliest) / ops.size());
    boolean areDates = unit > 1 || earliest >= LONGEST;
    return new Clock(inSeconds, unit, areDates ? earliest * unit : 0);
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

  /** Returns whether the times are dates, which are measured from the earliest op. */
  boolean isDate() {
    return start > 0;
  }

  /** Returns the time of an op in nanoseconds, or {@link #NONE}. */
  long at(RecordedOp op) {
    Number time = op.time();
    if (time == null || time.doubleValue() < 0) {
      return NONE;
    }
    double fraction = time.doubleValue();
    long nanoseconds =
        inSeconds
            ? (long) (fraction * (fraction < MOST_SECONDS ? SECOND : SECOND / 1000))
            : time.longValue() * unit;
    return nanoseconds - start;
  }

  /** Parses the value of a time field; returns null for nil, and rejects any other non-time. */
  static @Nullable Number parse(@Nullable Object form) {
    Number time = read(form);
    if (form != null && time == null) {
      throw new MalformedHistoryException(
          ":time "
              + RecordedOp.shown(form)
              + " must be a whole number of nanoseconds, a decimal number of seconds or an ISO 8601"
              + " date");
    }
    return time;
  }

  /** Returns a value as a time, or null if it is not one. */
  static @Nullable Number read(@Nullable Object form) {
    if (form instanceof Double time) {
      return Math.abs(time) < 1L << 62 ? time : null;
    }
    Long whole = WholeNumbers.whole(form);
    return whole == null && form instanceof String text ? ofText(text.strip()) : whole;
  }

  private static @Nullable Number ofText(String text) {
    if (FRACTION.matcher(text).matches()) {
      return Double.valueOf(text);
    }
    try {
      Instant date = date(text.replace(' ', 'T').replace(',', '.'));
      return Math.addExact(
          Math.multiplyExact(date.getEpochSecond(), (long) SECOND), date.getNano());
    } catch (DateTimeException | ArithmeticException e) {
      return null;
    }
  }

  private static Instant date(String text) {
    boolean zoned = text.endsWith("Z") || text.lastIndexOf('+') > 0 || text.lastIndexOf('-') > 10;
    return zoned
        ? OffsetDateTime.parse(text).toInstant()
        : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
  }
}
