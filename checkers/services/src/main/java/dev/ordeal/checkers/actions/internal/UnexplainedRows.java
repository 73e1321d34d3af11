package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the new rows of an observer that no action explains, in a system without other clients.
 *
 * <p>A row's id is empty, a number or a text. Rows are the application's own if it also writes that
 * type without faults:
 *
 * <ul>
 *   <li>It did so before the first fault.
 *   <li>It did so twice later, at intervals that are too long to have shown earlier.
 *   <li>The rows repeat its seed data: the same text apart from numbers, or as many rows after a
 *       restart.
 * </ul>
 */
public final class UnexplainedRows {
  private static final Pattern NUMBERED_WORD =
      Pattern.compile("[\\p{XDigit}-]{32,}|\\p{Alnum}*\\d\\p{Alnum}*");
  private static final int REPETITIONS = 2;

  private enum IdType {
    EMPTY,
    NUMBER,
    TEXT
  }

  /** Some rows that a result had, and the one before it did not. */
  public record Arrival(Op before, Op result, int size) {}

  /**
   * Unexplained rows of one type.
   *
   * @param hasControl whether the observer was sampled under load before the first fault
   * @param decidedAt when a periodic job would have written again
   */
  public record Finding(
      List<?> rows, Arrival first, Arrival last, boolean hasControl, long decidedAt) {}

  private final Declaration observer;
  private final Entities entities;
  private final FinalWindow window;
  private final List<?> seed;
  private final Set<String> seedTexts;

  /** Prepares the search, given the observer's result from before the first action. */
  public UnexplainedRows(Declaration observer, Entities entities, Op baseline, FinalWindow window) {
    this.observer = observer;
    this.entities = entities;
    this.window = window;
    seed = ObservedIds.items(baseline.value());
    seedTexts =
        seed.stream()
            .filter(row -> type(row) == IdType.TEXT)
            .map(this::pattern)
            .filter(text -> text.chars().anyMatch(Character::isLetter))
            .collect(Collectors.toSet());
  }

  private String id(@Nullable Object row) {
    return String.valueOf(ObservedRows.cell(row, observer.rule() == Rule.IDENTITY ? 1 : 0));
  }

  private IdType type(@Nullable Object row) {
    String id = id(row);
    if (id.isBlank() || id.equals("null")) {
      return IdType.EMPTY;
    }
    return ObservedRows.number(id).isPresent() ? IdType.NUMBER : IdType.TEXT;
  }

  private String pattern(@Nullable Object row) {
    return NUMBERED_WORD.matcher(id(row)).replaceAll("#");
  }

  private static Object key(@Nullable Object row) {
    return String.valueOf(ObservedRows.cell(row, 0));
  }

  /** Returns the rows of a result that are neither of an action nor seed data. */
  public List<?> candidates(Op result) {
    if (!window.settings().isIsolated() || !entities.mustExplain(observer)) {
      return List.of();
    }
    return withoutSeed(result, row -> !entities.explains(row)).stream()
        .filter(row -> !seedTexts.contains(pattern(row)))
        .toList();
  }

  private List<?> withoutSeed(Op result, Predicate<@Nullable Object> isWanted) {
    var old = new HashMap<Object, Integer>();
    seed.forEach(row -> old.merge(key(row), 1, Integer::sum));
    var rows = new ArrayList<@Nullable Object>();
    for (Object row : ObservedIds.items(result.value())) {
      if (isWanted.test(row) && old.merge(key(row), -1, Integer::sum) < 0) {
        rows.add(row);
      }
    }
    return rows;
  }

  /** Returns the unexplained rows in the last of the observer's results, if there are any. */
  public Optional<Finding> in(List<Op> results, History history) {
    List<?> all = candidates(results.get(results.size() - 1));
    var faults = all.isEmpty() ? List.<AppliedFault>of() : FaultTimeline.inferred(history).faults();
    for (IdType type : IdType.values()) {
      var rows = all.stream().filter(row -> type(row) == type).toList();
      var found = rows.isEmpty() ? Optional.<Finding>empty() : ofType(type, rows, results, faults);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> ofType(
      IdType type, List<?> rows, List<Op> results, List<AppliedFault> faults) {
    long firstFault =
        faults.stream().mapToLong(one -> one.began().time()).min().orElse(Long.MAX_VALUE);
    var control = results.stream().takeWhile(one -> one.time() < firstFault).toList();
    // One sample may show a row that an action has yet to complete.
    if (control.size() > REPETITIONS
        && control.stream()
            .skip(control.size() - REPETITIONS)
            .allMatch(one -> candidates(one).stream().anyMatch(row -> type(row) == type))) {
      return Optional.empty();
    }
    var restarts = faults.stream().filter(AppliedFault::isCrash).toList();
    var arrivals = arrivals(rows, results);
    arrivals.removeIf(one -> repeatsSeed(one, type, restarts));
    if (arrivals.isEmpty() || arrivals.get(0).result.time() < firstFault) {
      return Optional.empty();
    }
    long uptime = longestUptime(restarts, arrivals.get(0).before.time());
    if (isPeriodic(arrivals, faults, uptime)) {
      return Optional.empty();
    }
    Arrival last = arrivals.get(arrivals.size() - 1);
    long period = Math.min(Thresholds.LONGEST_TIMEOUT.toNanos(), uptime + window.recovery());
    long since =
        Math.min(
            Math.max(window.start(), last.result.time()), window.start() + REPETITIONS * period);
    return Optional.of(
        new Finding(
            rows,
            arrivals.get(0),
            last,
            control.size() > 1,
            Math.min(window.cap(), since + period)));
  }

  /** Returns when the rows appeared for good, in order. */
  private List<Arrival> arrivals(List<?> rows, List<Op> results) {
    var wanted = rows.stream().map(UnexplainedRows::key).collect(Collectors.toSet());
    var arrivals = new ArrayList<Arrival>();
    int left = rows.size();
    for (int at = results.size() - 1; at > 0 && left > 0; at--) {
      int earlier =
          withoutSeed(
                  results.get(at - 1), row -> wanted.contains(key(row)) && !entities.explains(row))
              .size();
      if (earlier < left) {
        arrivals.add(0, new Arrival(results.get(at - 1), results.get(at), left - earlier));
        left = earlier;
      }
    }
    return arrivals;
  }

  private boolean repeatsSeed(Arrival arrival, IdType type, List<AppliedFault> restarts) {
    long seeded = seed.stream().filter(row -> type(row) == type).count();
    long starts = restarts.stream().filter(one -> isNear(one, arrival)).count();
    return arrival.size <= starts * seeded
        && seeded <= (long) arrival.size * Math.max(1, window.settings().nodes().size());
  }

  private boolean isNear(AppliedFault fault, Arrival arrival) {
    return fault.overlaps(arrival.before.time() - window.stability(), arrival.result.time());
  }

  /** A restart resets the timer of a job, so only a period below this time would have shown. */
  private static long longestUptime(List<AppliedFault> restarts, long until) {
    long longest = 0;
    long since = 0;
    for (AppliedFault restart : restarts) {
      if (restart.began().time() < until) {
        longest = Math.max(longest, restart.began().time() - since);
        since = restart.healed().time();
      }
    }
    return Math.max(longest, until - since);
  }

  private boolean isPeriodic(List<Arrival> arrivals, List<AppliedFault> faults, long uptime) {
    return IntStream.range(1, arrivals.size())
            .filter(
                i ->
                    2 * (arrivals.get(i).before.time() - arrivals.get(i - 1).result.time())
                        >= uptime)
            .filter(i -> faults.stream().noneMatch(fault -> isNear(fault, arrivals.get(i))))
            .count()
        >= REPETITIONS;
  }
}
