package dev.ordeal.harness.cluster.internal.capabilities;

import dev.ordeal.harness.cluster.internal.capabilities.Experiment.Repair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The experiments that are still due, and their order. Each kind of fault comes once on each target
 * before any repeats. The faults that end with their event follow, then each other form once, then
 * its other events, then the long faults, and last the random ones. Without a cap, the handovers of
 * a cluster precede all others. Not thread-safe.
 */
public final class ExperimentBacklog {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final Optional<Duration> cap;
  private final Map<String, Experiment> known = new LinkedHashMap<>();
  private final Map<String, Round> rounds = new HashMap<>();
  private final Set<List<String>> groups = new HashSet<>();
  private final Set<String> done = new HashSet<>();
  private final List<String> tested = new ArrayList<>();
  private Duration spent = Duration.ZERO;

  /** The parts of the list, in order. */
  public enum Round {
    HANDOVERS,
    KINDS,
    INSTANT,
    FORMS,
    EVENTS,
    LONG,
    RANDOM
  }

  /** Creates an empty backlog, whose experiments may be limited to some trial time. */
  public ExperimentBacklog(Optional<Duration> cap) {
    this.cap = cap;
  }

  /** Adds an experiment or replaces that of its name, and returns whether it is new. */
  public boolean add(Experiment one) {
    if (known.put(one.name(), one) != null) {
      return false;
    }
    boolean isNewKind = groups.add(List.of(one.target(), one.kind()));
    boolean isNewForm = groups.add(List.of(one.target(), one.kind(), one.form()));
    Round repeat =
        one.length().isZero() && one.repair() == Repair.RESET
            ? Round.INSTANT
            : isNewForm ? Round.FORMS : Round.EVENTS;
    Round early = isNewKind ? Round.KINDS : repeat;
    Round planned = one.length().compareTo(LONG) >= 0 ? Round.LONG : early;
    rounds.put(
        one.name(),
        switch (one.group()) {
          case MIX -> Round.RANDOM;
          case HANDOVER -> cap.isEmpty() && planned != Round.LONG ? Round.HANDOVERS : planned;
          case GENERAL, CLUSTER, DAMAGE -> planned;
        });
    return true;
  }

  /** Returns the part of the list to which an experiment belongs. */
  public Round round(Experiment one) {
    return rounds.getOrDefault(one.name(), Round.EVENTS);
  }

  /** Returns the whole list, in order. */
  public List<Experiment> all() {
    return known.values().stream().sorted(Comparator.comparing(this::round)).toList();
  }

  /** Returns the experiments that were neither taken nor dropped. */
  public List<Experiment> left() {
    return all().stream().filter(one -> !done.contains(one.name())).toList();
  }

  /**
   * Returns those that may run now. Under a cap, only the earliest round is due.
   *
   * @param isDeferred selects the experiments for which no round waits
   */
  public List<Experiment> due(Predicate<Experiment> isDeferred) {
    var fitting = left().stream().filter(this::hasTimeFor).toList();
    Round last =
        fitting.stream()
            .filter(one -> cap.isPresent() && !isDeferred.test(one))
            .map(this::round)
            .findFirst()
            .orElse(Round.RANDOM);
    return fitting.stream().filter(one -> round(one).compareTo(last) <= 0).toList();
  }

  /**
   * Returns those that may run now on a stack whose checks can miss a dead or waiting thread, in an
   * order in which none repairs the damage of an earlier one. The silences must wait until the end,
   * and so run even if no time is left.
   *
   * @param reached that of the stack's latest experiment
   */
  public List<Experiment> dueAfter(Repair reached, Predicate<Experiment> isDeferred) {
    Predicate<Experiment> isLast = one -> one.repair() == Repair.NONE;
    Predicate<Experiment> isLeftOut = isLast.or(one -> one.repair().compareTo(reached) < 0);
    var others =
        due(isDeferred.or(isLeftOut)).stream()
            .filter(isLeftOut.negate())
            .sorted(Comparator.comparing(Experiment::repair));
    return Stream.concat(others, left().stream().filter(isLast)).toList();
  }

  /**
   * Records that an experiment had nothing to affect, so that the next of its kind takes its place.
   */
  public void skip(Experiment one) {
    tested.remove(one.target());
    left().stream()
        .filter(next -> next.target().equals(one.target()) && next.kind().equals(one.kind()))
        .filter(next -> round(one) == Round.KINDS && round(next).compareTo(Round.LONG) < 0)
        .findFirst()
        .ifPresent(next -> rounds.put(next.name(), Round.KINDS));
  }

  /** Returns whether an experiment may begin. The first of its target always may. */
  public boolean hasTimeFor(Experiment one) {
    return !tested.contains(one.target())
        || fits(round(one) == Round.KINDS ? Duration.ZERO : one.length());
  }

  /** Returns whether more than this trial time is left. */
  public boolean fits(Duration length) {
    return cap.filter(limit -> spent.plus(length).compareTo(limit) >= 0).isEmpty();
  }

  /** Uses up trial time. */
  public void spend(Duration time) {
    spent = spent.plus(time);
  }

  /** Marks an experiment as begun, and returns it. */
  public Experiment take(Experiment one) {
    tested.add(one.target());
    drop(one);
    return one;
  }

  /** Leaves an experiment out. */
  public void drop(Experiment one) {
    done.add(one.name());
  }

  /** Makes an experiment due again. */
  public void putBack(Experiment one) {
    done.remove(one.name());
  }
}
