package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.formats.ImportOptions.Order;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import dev.ordeal.history.internal.Notation;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the start or the end of whole operations from a time and a duration. Both are truncated,
 * so the interval is widened until it certainly contains the operation. This class is mutable.
 */
public final class Durations {
  private static final long SECOND = 1_000_000_000L;
  private static final List<String> UNITS =
      List.of("ns|nanos\\w*", "us|usec|micros\\w*", "ms|msec|millis\\w*", "s|secs?|seconds");
  private static final Pattern WITH_UNIT =
      Pattern.compile("([0-9]{1,18}(?:\\.[0-9]{1,18})?) ?([nuµm]?s)");

  private static final Pattern FRACTION = Pattern.compile("[.,][0-9]++(?![.,]|[ T_][0-9])");

  private final LongColumn lengths = new LongColumn();
  private final Map<String, Integer> units = new HashMap<>();
  private long tick = SECOND;
  private long grain = SECOND;

  /** The resolutions with which the times and the durations are written, however round they are. */
  private long writtenTick = SECOND;

  private long writtenGrain = SECOND;
  private boolean hasOverlap;

  /** Returns the unit in a name as a power of 1,000 nanoseconds, or -1. */
  private static int unit(String name) {
    return IntStream.range(0, UNITS.size())
        .filter(i -> Words.has(name, UNITS.get(i)))
        .reduce(-1, Math::max);
  }

  /** Returns the nanoseconds of the unit in a name, or 0. */
  public static long nanosPerUnit(String name) {
    return (long) Math.pow(1000, unit(name));
  }

  public static boolean hasUnit(String name, List<Object> values) {
    return unit(name) >= 0
        || values.stream().allMatch(value -> WITH_UNIT.matcher(value.toString()).matches());
  }

  /** Notes the duration of the next operation, and returns its time in nanoseconds. */
  public long add(Object time, String timeName, @Nullable Object length, String lengthName) {
    long nanos = nanos(time, timeName, true);
    long lasted = length == null ? 0 : Math.max(0, nanos(length, lengthName, false));
    lengths.add(lasted);
    tick = resolution(tick, nanos);
    grain = resolution(grain, lasted);
    return nanos;
  }

  private static long resolution(long soFar, long nanos) {
    return nanos % soFar == 0 ? soFar : resolution(soFar / 10, nanos);
  }

  private long nanos(Object value, String name, boolean isTime) {
    Matcher text = WITH_UNIT.matcher(value.toString());
    Number number = text.matches() ? Double.valueOf(text.group(1)) : Timestamps.of(value);
    int unit =
        text.matches()
            ? unit(text.group(2).replace('µ', 'u'))
            : units.computeIfAbsent(name, Durations::unit);
    boolean isDate = isTime && value.toString().contains(":");
    if (isDate) {
      unit = 0;
    } else if (isTime && number != null && unit < 0) {
      // Only one unit makes a Unix time fall between 2001 and 2286.
      int digits = Long.toString(number.longValue()).length();
      unit = digits >= 10 && digits % 3 == 1 ? (19 - digits) / 3 : -1;
    }
    if (number == null || unit < 0) {
      throw new Unmapped(
          ("%s %s needs to be a number with a unit: end the name in its option with"
                  + " :ns, :us, :ms or :s")
              .formatted(EdnPrinter.shown(name), EdnPrinter.shown(value)));
    }
    // A whole number of seconds may have been written as 1.000.
    boolean isFiner = FRACTION.matcher(value.toString()).find() || unit == UNITS.size() - 1;
    long written =
        Math.max(1, (isDate ? SECOND : (long) Math.pow(1000, unit)) / (isFiner ? 1000 : 1));
    writtenTick = isTime ? Math.min(writtenTick, written) : writtenTick;
    writtenGrain = isTime ? writtenGrain : Math.min(writtenGrain, written);
    return new BigDecimal(number.toString()).movePointRight(3 * unit).longValue();
  }

  /** Sets the missing times of the operations, both of whose events have the known time so far. */
  public void finish(Importer importer, boolean isStartKnown, Order order) {
    RecordedOps ops = importer.ops();
    if (2 * lengths.size() != ops.size()) {
      throw new Unmapped("with --field duration, each record must be a whole operation");
    }
    long[] times = times(ops, isStartKnown, tick, grain);
    String resolution = Notation.seconds(tick + grain);
    importer.note("each duration is extended by the resolution of the times, " + resolution);
    if ((writtenTick < tick || writtenGrain < grain) && order != Order.NONE) {
      long[] shifts =
          times(ops, isStartKnown, Math.min(tick, writtenTick), Math.min(grain, writtenGrain));
      Arrays.setAll(
          shifts, row -> Clients.isClient(ops.process(row)) ? shifts[row] - times[row] : 0);
      // Round numbers prove a coarse clock only if they cannot be exact.
      if (!hasOverlap) {
        importer.mayShift(
            shifts,
            "its round times and durations are truncated by up to "
                + resolution
                + ". Convert each duration to a start and an end that contain the operation");
      }
    }
    for (int row = 0; row < times.length; row++) {
      ops.setTime(row, times[row]);
    }
  }

  private long[] times(RecordedOps ops, boolean isStartKnown, long tick, long grain) {
    long[] times = IntStream.range(0, ops.size()).mapToLong(ops::time).toArray();
    var neighbours = new ByProcess(RecordedOp.NONE);
    int sign = isStartKnown ? 1 : -1;
    var byTime =
        IntStream.range(0, lengths.size())
            .boxed()
            .sorted(
                Comparator.comparingLong((Integer i) -> -sign * ops.time(2 * i))
                    .thenComparingInt(i -> -sign * i));
    for (int i : byTime.toList()) {
      long known = ops.time(2 * i);
      long recorded = known + sign * lengths.get(i);
      long widened =
          Math.floorDiv(isStartKnown ? recorded + grain + tick - 1 : recorded - grain, tick) * tick;
      // A client's operations do not overlap, unless the records say so by more than their error.
      long neighbour = neighbours.put(ops.process(2 * i), known);
      boolean overlaps = neighbour != RecordedOp.NONE && sign * (widened - neighbour) > 0;
      boolean isCut = overlaps && sign * (recorded - neighbour) <= grain / 2 + tick;
      hasOverlap |= overlaps && !isCut && Clients.isClient(ops.process(2 * i));
      times[isStartKnown ? 2 * i + 1 : 2 * i] = isCut ? neighbour : widened;
    }
    return times;
  }
}
