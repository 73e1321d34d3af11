package dev.ordeal.checkers.actions.internal;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the new rows of an observer that no action explains, in a system without other clients.
 *
 * <p>Rows are alike if their ids are all empty, all numbers, or texts. A text that repeats or has a
 * number is like only those that differ in numbers, unless the application writes free text. Rows
 * are the application's own if it also writes their like without faults:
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

  /** All results of the observer, those from before the first fault, and the faults. */
  private record Run(List<Op> results, List<Op> control, List<AppliedFault> faults) {}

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
    if (all.isEmpty()) {
      return Optional.empty();
    }
    var faults = FaultTimeline.inferred(history).faults();
    long firstFault =
        faults.stream().mapToLong(one -> one.began().time()).min().orElse(Long.MAX_VALUE);
    var run =
        new Run(
            results, results.stream().takeWhile(one -> one.time() < firstFault).toList(), faults);
    var own = new HashSet<String>();
    var texts = patterns(all);
    if (run.control.isEmpty()
        || patterns(candidates(run.control.get(run.control.size() - 1))).size()
            <= Thresholds.BACKGROUND_WRITES) {
      texts.forEach(
          (text, count) -> {
            if ((count > 1 || text.contains("#"))
                && among(all, row -> type(row) == IdType.TEXT && pattern(row).equals(text), run)
                    .isEmpty()) {
              own.add(text);
            }
          });
    }
    return Stream.of(IdType.values())
        .flatMap(
            type ->
                among(
                    all,
                    row ->
                        type(row) == type && !(type == IdType.TEXT && own.contains(pattern(row))),
                    run)
                    .stream())
        .findFirst();
  }

  private Map<String, Long> patterns(List<?> rows) {
    return rows.stream()
        .filter(row -> type(row) == IdType.TEXT)
        .collect(Collectors.groupingBy(this::pattern, Collectors.counting()));
  }

  private Optional<Finding> among(List<?> all, Predicate<@Nullable Object> isAlike, Run run) {
    var rows = all.stream().filter(isAlike).toList();
    var control = run.control;
    var faults = run.faults;
    int needed = Thresholds.BACKGROUND_WRITES;
    // One sample may show a row that an action has yet to complete.
    if (rows.isEmpty()
        || (control.size() > needed
            && control.stream()
                .skip(control.size() - needed)
                .allMatch(one -> candidates(one).stream().anyMatch(isAlike)))) {
      return Optional.empty();
    }
    var restarts = faults.stream().filter(AppliedFault::isCrash).toList();
    var arrivals = arrivals(rows, run.results);
    var shapes = rows.stream().map(this::pattern).collect(Collectors.toSet());
    long seeded =
        seed.stream().filter(row -> isAlike.test(row) && shapes.contains(pattern(row))).count();
    arrivals.removeIf(one -> repeatsSeed(one, seeded, restarts));
    if (arrivals.isEmpty() || control.contains(arrivals.get(0).result)) {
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
            Math.max(window.start(), last.result.time()),
            window.start() + Thresholds.BACKGROUND_WRITES * period);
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

  private boolean repeatsSeed(Arrival arrival, long seeded, List<AppliedFault> restarts) {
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
        >= Thresholds.BACKGROUND_WRITES;
  }
}
