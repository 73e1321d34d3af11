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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the new rows of an observer that no action explains, in a system without other clients.
 *
 * <p>Rows of one {@link RowKind} are the application's own if it also writes such rows without
 * faults:
 *
 * <ul>
 *   <li>It did so before the first fault, or in a control session.
 *   <li>It did so twice later, at intervals that are too long to have shown earlier.
 *   <li>The rows repeat its seed data: the same text, or as many rows after a restart.
 * </ul>
 */
public final class UnexplainedRows {
  /** Some rows that a result had, and the one before it did not. */
  public record Arrival(Op before, Op result, int size) {}

  /**
   * Unexplained rows of one type.
   *
   * @param hasControl whether the run rules out that they are seed data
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
  private final Set<RowKind> seedTexts;

  /** Prepares the search, given the observer's result from before the first action. */
  public UnexplainedRows(Declaration observer, Entities entities, Op baseline, FinalWindow window) {
    this.observer = observer;
    this.entities = entities;
    this.window = window;
    seed = ObservedIds.items(baseline.value());
    seedTexts =
        seed.stream()
            .map(this::kind)
            .filter(kind -> kind.text().chars().anyMatch(Character::isLetter))
            .collect(Collectors.toSet());
  }

  private RowKind kind(@Nullable Object row) {
    return RowKind.of(observer, row);
  }

  /** Returns how many rows of each kind no action explains. */
  public Map<RowKind, Long> kinds(List<?> rows) {
    return rows.stream()
        .filter(row -> !entities.explains(row))
        .collect(Collectors.groupingBy(this::kind, Collectors.counting()));
  }

  private static Object key(@Nullable Object row) {
    return String.valueOf(ObservedRows.cell(row, 0));
  }

  /**
   * Returns the rows of a result that are neither of an action nor known to be the application's
   * own.
   */
  public List<?> candidates(Op result) {
    if (!window.settings().isIsolated() || !entities.mustExplain(observer)) {
      return List.of();
    }
    var background = window.settings().background().orElse(Map.of());
    return withoutSeed(result, row -> !entities.explains(row)).stream()
        .filter(row -> !seedTexts.contains(kind(row)) && !kind(row).isUnlimitedIn(background))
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

  /** Returns the unexplained rows in the last of the observer's results, by their type. */
  public List<Finding> in(List<Op> results, History history) {
    List<?> all = candidates(results.get(results.size() - 1));
    if (all.isEmpty()) {
      return List.of();
    }
    var faults = FaultTimeline.inferred(history).faults();
    long firstFault =
        faults.stream().mapToLong(one -> one.began().time()).min().orElse(Long.MAX_VALUE);
    var run =
        new Run(
            results, results.stream().takeWhile(one -> one.time() < firstFault).toList(), faults);
    var own = ownTexts(all, run);
    var findings = new ArrayList<Finding>();
    for (RowKind.Type type : RowKind.Type.values()) {
      among(all, row -> kind(row).type() == type && !own.contains(kind(row)), run)
          .flatMap(found -> besideBackground(found, results.get(results.size() - 1)))
          .ifPresent(findings::add);
    }
    return findings;
  }

  /** Compares the number of some rows with that in a control session. */
  private Optional<Finding> besideBackground(Finding found, Op last) {
    RowKind type = kind(found.rows.get(0)).general();
    var known = window.settings().background().map(all -> all.get(type.name())).orElse(null);
    if (known == null) {
      return Optional.of(found);
    }
    return known.explain(type.countIn(kinds(ObservedIds.items(last.value()))), found.rows.size())
        ? Optional.empty()
        : Optional.of(
            new Finding(
                found.rows, found.first, found.last, !known.areAmbiguous(), found.decidedAt));
  }

  /**
   * Returns the texts that are the application's own. They excuse no other text, unless new texts
   * kept appearing before the first fault.
   */
  private Set<RowKind> ownTexts(List<?> all, Run run) {
    var texts = new HashMap<>(kinds(all));
    texts.keySet().removeIf(kind -> kind.type() != RowKind.Type.TEXT);
    var early = new HashSet<RowKind>();
    int samplesWithNewTexts = 0;
    for (Op sample : run.control) {
      var shown = candidates(sample).stream().map(this::kind).filter(texts::containsKey).toList();
      if (early.addAll(shown)) {
        samplesWithNewTexts++;
      }
    }
    if (samplesWithNewTexts > Thresholds.BACKGROUND_WRITES) {
      return texts.keySet();
    }
    return texts.keySet().stream()
        .filter(
            text ->
                early.contains(text)
                    || text.text().contains("#")
                    || texts.getOrDefault(text, 0L) > 1)
        .filter(text -> among(all, row -> kind(row).equals(text), run).isEmpty())
        .collect(Collectors.toSet());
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

    long seeded = seed.stream().map(this::kind).filter(kinds(rows)::containsKey).count();
    arrivals.removeIf(one -> repeatsSeed(one, seeded, restarts));
    if (arrivals.isEmpty() || control.contains(arrivals.get(0).result)) {
      return Optional.empty();
    }
    long uptime = longestUptime(restarts, arrivals.get(0).before.time());
    if (isPeriodic(arrivals, faults, uptime)) {
      return Optional.empty();
    }
    Arrival last = arrivals.get(arrivals.size() - 1);
    // A control session reveals a periodic job without waiting for its next runs.
    boolean isControlled = window.settings().background().isPresent();
    long period =
        Math.min(
            Thresholds.LONGEST_TIMEOUT.toNanos(), (isControlled ? 0 : uptime) + window.recovery());
    long since =
        Math.min(
            Math.max(window.start(), last.result.time()),
            window.start() + Thresholds.BACKGROUND_WRITES * period);
    boolean mayBeLateSeed =
        uptime < window.recovery()
            && kind(rows.get(0)).type() != RowKind.Type.EMPTY
            && !followSeveral(arrivals, faults);
    boolean hasControl = isControlled || (control.size() > 1 && !mayBeLateSeed);
    return Optional.of(
        new Finding(
            rows, arrivals.get(0), last, hasControl, Math.min(window.cap(), since + period)));
  }

  /** Returns whether the new rows of a type appeared over a longer time, and not as one batch. */
  public boolean keepComing(RowKind type, List<Op> results) {
    var rows =
        withoutSeed(
            results.get(results.size() - 1),
            row -> !entities.explains(row) && kind(row).general().equals(type));
    var all = arrivals(rows, results);
    return !all.isEmpty()
        && all.get(all.size() - 1).before.time() - all.get(0).result.time() > window.stability();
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

  /** Returns whether rows appeared at one fault, and again at a later one. */
  private boolean followSeveral(List<Arrival> arrivals, List<AppliedFault> faults) {
    long first = arrivals.get(0).result.time();
    return faults.stream()
        .filter(fault -> fault.began().time() > first)
        .anyMatch(fault -> arrivals.stream().anyMatch(one -> isNear(fault, one)));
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
