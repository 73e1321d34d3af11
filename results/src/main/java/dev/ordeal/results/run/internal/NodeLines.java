package dev.ordeal.results.run.internal;

import dev.ordeal.results.internal.contents.DiagnosisFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads node logs and gives each line a time relative to the start of the run, so that log lines
 * can be compared with the history. A line may begin with the seconds since the run began ({@code
 * 1.250 elected}), as simulated nodes print them, or with a UTC timestamp ({@code
 * 2026-12-23T22:23:37.441Z elected}). Any other line gets the time from the log's index, or else
 * that of the line before it.
 */
public final class NodeLines {
  private static final Pattern SECONDS = Pattern.compile("(\\d{1,9}\\.\\d{1,9})\\s+(.*)");
  private static final Pattern INSTANT =
      Pattern.compile(
          "(?:--- )?(\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d{1,9})?Z)\\s+(.*)");
  private static final Pattern INDEXED = Pattern.compile("(\\d{1,18}) (\\d{1,15})");

  private static final Pattern CLOCK_OFFSET =
      Pattern.compile("--- \\S+ clock offset ([+-]\\d{1,12}) ms");

  private NodeLines() {}

  /**
   * Returns the text of the marker which says how far the node's clock is ahead of the test's. The
   * node's own timestamps after it are corrected by that much.
   */
  public static String clockOffsetMark(long millis) {
    return String.format(Locale.ROOT, "clock offset %+d ms", millis);
  }

  /**
   * A log line with its time.
   *
   * @param nanos the nanoseconds since the run began; negative for lines logged before that
   * @param number its position among the lines of its node
   * @param text the text after the time
   */
  public record Line(long nanos, long number, String text) {}

  /**
   * Passes each log line of the given nodes to the consumer, together with the node's name. Lines
   * that precede a log's first timestamp are skipped.
   *
   * @param run the run directory
   * @param began the wall-clock time at which the history's time was zero; if empty, UTC timestamps
   *     are ignored
   */
  public static void read(
      Path run, List<String> nodes, Optional<Instant> began, BiConsumer<String, Line> lines) {
    for (String node : nodes) {
      var last = new long[] {Long.MIN_VALUE, 0};
      var clockOffset = new AtomicReference<>(Duration.ZERO);
      var index = new TreeMap<Long, Long>();
      began.ifPresent(zero -> readIndex(run, node, zero, index));
      LogLines.readWithOffsets(
          run,
          node,
          ".log",
          (raw, offset) -> {
            Map.Entry<Long, Long> indexed = index.floorEntry(offset);
            String text = utf8(raw);
            Matcher seconds = SECONDS.matcher(text);
            Matcher instant = INSTANT.matcher(text);
            Matcher mark = CLOCK_OFFSET.matcher(text);
            if (mark.matches()) {
              clockOffset.set(Duration.ofMillis(Long.parseLong(mark.group(1))));
            }
            if (seconds.matches()) {
              last[0] = Math.round(Double.parseDouble(seconds.group(1)) * 1e9);
              text = seconds.group(2);
            } else if (began.isPresent() && instant.matches()) {
              Instant zero =
                  began.get().plus(text.startsWith("-") ? Duration.ZERO : clockOffset.get());
              last[0] = since(zero, instant.group(1), last[0]);
              text = instant.group(2);
            } else if (indexed != null) {
              last[0] = Math.max(last[0], indexed.getValue());
            }
            if (last[0] != Long.MIN_VALUE) {
              lines.accept(node, new Line(last[0], last[1]++, text));
            }
          });
    }
  }

  private static void readIndex(Path run, String node, Instant began, Map<Long, Long> nanos) {
    LogLines.readWithOffsets(
        run,
        node,
        DiagnosisFiles.TIMES,
        (line, offset) -> {
          Matcher entry = INDEXED.matcher(line);
          if (entry.matches()) {
            long millis = Long.parseLong(entry.group(2)) - began.toEpochMilli();
            nanos.put(Long.parseLong(entry.group(1)), TimeUnit.MILLISECONDS.toNanos(millis));
          }
        });
  }

  private static String utf8(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  private static long since(Instant began, String time, long otherwise) {
    try {
      return Duration.between(began, Instant.parse(time)).toNanos();
    } catch (DateTimeException | ArithmeticException malformed) {
      return otherwise;
    }
  }
}
