package dev.ordeal.checkers.actions.internal;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the runs of a recurring job. A row is the start of a run, or its start and its end. The end
 * is null if the run is in progress or has crashed. The times are only compared with each other.
 */
public final class JobRuns {
  /** A run without an end is known to have existed only at its start. */
  private record Run(BigDecimal start, BigDecimal end, String text) {}

  private JobRuns() {}

  static boolean isRun(@Nullable Object row) {
    Object end = ObservedRows.cell(row, 1);
    return time(ObservedRows.cell(row, 0)).isPresent() && (end == null || time(end).isPresent());
  }

  private static Optional<BigDecimal> time(@Nullable Object cell) {
    return ObservedRows.number(cell)
        .or(() -> cell instanceof String text ? timestamp(text) : Optional.empty());
  }

  private static Optional<BigDecimal> timestamp(String text) {
    try {
      var parsed =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(
              text.replace(' ', 'T'), OffsetDateTime::from, LocalDateTime::from);
      Instant instant =
          parsed instanceof LocalDateTime local
              ? local.toInstant(ZoneOffset.UTC)
              : Instant.from(parsed);
      return Optional.of(
          BigDecimal.valueOf(instant.getEpochSecond())
              .add(BigDecimal.valueOf(instant.getNano(), 9)));
    } catch (DateTimeParseException other) {
      return Optional.empty();
    }
  }

  /** Returns the runs that have ended, or all of them if the rows have only a start. */
  public static Set<Object> finished(Op result) {
    return ObservedIds.items(result.value()).stream()
        .filter(row -> ObservedRows.cell(row, ObservedRows.width(row) - 1) != null)
        .collect(Collectors.<Object>toSet());
  }

  /**
   * Returns a description of each run that began strictly within another. Two runs that merely
   * touch do not overlap, so a coarse clock causes no false alarm.
   */
  static List<String> overlaps(Op result) {
    var runs = new ArrayList<Run>();
    for (Object row : ObservedIds.items(result.value())) {
      Optional<BigDecimal> end = time(ObservedRows.cell(row, 1));
      time(ObservedRows.cell(row, 0))
          .ifPresent(at -> runs.add(new Run(at, end.orElse(at).max(at), Notation.value(row))));
    }
    runs.sort(Comparator.comparing(Run::start).thenComparing(Run::end));
    var overlaps = new ArrayList<String>();
    Run longest = null;
    for (Run run : runs) {
      if (longest != null && run.start.compareTo(longest.end) < 0) {
        overlaps.add("the run %s began during the run %s".formatted(run.text, longest.text));
      }
      if (longest == null || run.end.compareTo(longest.end) > 0) {
        longest = run;
      }
    }
    return overlaps;
  }
}
