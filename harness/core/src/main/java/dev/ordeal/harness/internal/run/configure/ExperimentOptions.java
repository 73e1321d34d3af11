package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.results.internal.environment.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a trial runs the experiments of the default plan.
 *
 * @param isWhole whether the trial requests the whole list
 * @param isQuick whether only the quick part of it runs
 * @param isSharded whether {@code -Dordeal.shard} splits the list
 * @param copies the number of stacks that run at once
 */
public record ExperimentOptions(
    boolean isWhole,
    boolean isQuick,
    boolean isSharded,
    boolean failsFast,
    int copies,
    List<Acceptance> acceptances,
    List<Exclusion> exclusions,
    Declared reaction) {
  /**
   * What a trial declares about its clusters.
   *
   * @param time how long one takes until its other nodes do the work of a silent one
   * @param tolerance what each must survive
   * @param snapshotLine what a node logs when it begins to receive a snapshot
   */
  public record Declared(
      Optional<Duration> time,
      boolean failsOver,
      Optional<Tolerance> tolerance,
      Optional<Pattern> snapshotLine) {
    /** The defaults. */
    public static final Declared NOTHING =
        new Declared(Optional.empty(), true, Optional.empty(), Optional.empty());

    /** Returns a copy in which no node takes over the work of another. */
    public Declared never() {
      return new Declared(Optional.empty(), false, tolerance, snapshotLine);
    }

    /** Returns a copy with a reaction time, and throws if that is out of range. */
    public Declared within(Duration reaction) {
      return new Declared(
          Optional.of(inRange("the reaction time", reaction)), true, tolerance, snapshotLine);
    }

    /** Returns a copy with another tolerance. */
    public Declared surviving(Tolerance other) {
      return new Declared(time, failsOver, Optional.of(other), snapshotLine);
    }

    /** Returns a copy with the log line that shows the transfer of a snapshot. */
    public Declared logging(Pattern line) {
      return new Declared(time, failsOver, tolerance, Optional.of(line));
    }

    /** Returns whether the reaction time must be measured. */
    public boolean needsMeasurement() {
      return time.isEmpty() && failsOver;
    }
  }

  /** How many nodes a cluster may lose, and for how long it may then fail to serve. */
  public record Tolerance(int nodes, Optional<Duration> longestOutage) {
    /** Throws an {@code IllegalArgumentException} if a value is out of range. */
    public Tolerance {
      if (nodes < 1) {
        throw new IllegalArgumentException("nodes must be positive, but was " + nodes);
      }
      longestOutage = longestOutage.map(time -> inRange("the longest outage", time));
    }
  }

  private static Duration inRange(String name, Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(
          name + " must be positive and at most an hour, but was " + time);
    }
    return time;
  }

  /** The options of a trial that sets none. */
  public static final ExperimentOptions DEFAULT =
      new ExperimentOptions(false, false, false, false, 1, List.of(), List.of(), Declared.NOTHING);

  private static final int MOST_COPIES = 32;

  /** Throws an {@code IllegalArgumentException} if the number of copies is out of range. */
  public ExperimentOptions {
    if (copies < 1 || copies > MOST_COPIES) {
      throw new IllegalArgumentException(
          "copies must be from 1 to " + MOST_COPIES + ", but was " + copies);
    }
  }

  /** Returns a copy that requests the whole list. */
  public ExperimentOptions whole() {
    return new ExperimentOptions(
        true, isQuick, true, failsFast, copies, acceptances, exclusions, reaction);
  }

  /** Returns a copy that does or does not run only the quick list. */
  public ExperimentOptions quick(boolean isOnlyQuick) {
    return new ExperimentOptions(
        isWhole, isOnlyQuick, isSharded, failsFast, copies, acceptances, exclusions, reaction);
  }

  private ExperimentOptions with(List<Acceptance> accepted, List<Exclusion> excluded) {
    return new ExperimentOptions(
        isWhole, isQuick, isSharded, failsFast, copies, accepted, excluded, reaction);
  }

  /** Returns a copy for a trial whose seeds are split among the shards instead. */
  public ExperimentOptions unsharded() {
    return new ExperimentOptions(
        isWhole, isQuick, false, failsFast, copies, acceptances, exclusions, reaction);
  }

  /** Returns a copy that does or does not end at the first failure. */
  public ExperimentOptions failingFast(boolean endsEarly) {
    return new ExperimentOptions(
        isWhole, isQuick, isSharded, endsEarly, copies, acceptances, exclusions, reaction);
  }

  /** Returns a copy with this many stacks. */
  public ExperimentOptions withCopies(int count) {
    return new ExperimentOptions(
        isWhole, isQuick, isSharded, failsFast, count, acceptances, exclusions, reaction);
  }

  /** Returns a copy with another declaration of how the clusters react. */
  public ExperimentOptions reacting(Declared declared) {
    return new ExperimentOptions(
        isWhole, isQuick, isSharded, failsFast, copies, acceptances, exclusions, declared);
  }

  /** Returns a copy with one more acceptance. */
  public ExperimentOptions accepting(String experiment, String anomaly, String reason) {
    Symptom symptom = Symptom.parse(anomaly);
    String code = symptom.anomaly().split(":", -1)[0];
    if (Stream.of(Gap.Cause.values()).anyMatch(cause -> cause.code().equals(code))) {
      throw new IllegalArgumentException(
          anomaly + " is the code of a finding, not an anomaly: use waive(...)");
    } else if (code.isEmpty() || anomaly.contains("*")) {
      throw new IllegalArgumentException(
          "anomaly must be one name, such as hung-call, but was \"" + anomaly + "\"");
    }
    var added = new Acceptance(new NamePattern(experiment), symptom, required(reason));
    return with(and(acceptances, added), exclusions);
  }

  /** Returns a copy with one more exclusion. */
  public ExperimentOptions excluding(String experiment, String reason) {
    var added = new Exclusion(new NamePattern(experiment), required(reason));
    return with(acceptances, and(exclusions, added));
  }

  private static String required(String reason) {
    if (reason.isBlank()) {
      throw new IllegalArgumentException("reason must not be blank, because the verdict lists it");
    }
    return reason;
  }

  private static <T> List<T> and(List<T> some, T more) {
    return Stream.concat(some.stream(), Stream.of(more)).toList();
  }

  /** Returns a copy in which the settings override the trial. */
  public ExperimentOptions configured() {
    return failingFast(Overrides.flag(Setting.FAIL_FAST).orElse(failsFast))
        .quick(Overrides.flag(Setting.QUICK).orElse(isQuick))
        .withCopies(
            Setting.DEBUG.find().isPresent() ? 1 : Overrides.count(Setting.COPIES).orElse(copies));
  }

  /** Returns the symptoms that any experiment may have. */
  public Set<Symptom> accepted() {
    return acceptances.stream().map(Acceptance::symptom).collect(Collectors.toSet());
  }

  /**
   * Throws an {@code IllegalStateException} if a trial that is no list has set an option of one. A
   * declared reaction describes the cluster, and also applies to a list within another plan.
   */
  public void requireUnset(String trial, boolean hasNestedList) {
    if (reaction.tolerance().isPresent()
        || reaction.snapshotLine().isPresent()
        || !(hasNestedList ? reacting(Declared.NOTHING) : this).equals(DEFAULT)) {
      throw new IllegalStateException(
          "trial "
              + trial
              + " has no list of experiments, which allExperiments, quick, accept, exclude,"
              + " survivesLossOf, snapshotLogLine, reactionTime, neverFailsOver, failFast and"
              + " copies need: remove that option, or else faults(...)");
    }
  }
}
