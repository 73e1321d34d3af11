package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.checkers.internal.judge.HangRule;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the user wants of a list.
 *
 * @param only the experiments that {@code -Dordeal.experiment} names
 * @param isQuick whether only the quick list runs
 * @param failsFast whether the list ends at its first failure
 * @param measuresReaction false if the user has declared how the clusters react
 */
public record Selection(
    Optional<NamePattern> only,
    boolean isQuick,
    Optional<Shard> shard,
    List<Exclusion> exclusions,
    List<Acceptance> acceptances,
    Optional<Cap> cap,
    boolean failsFast,
    boolean measuresReaction) {
  /** A limit of the trial time. */
  public record Cap(Duration time, Limit limit) {}

  /** Which experiments a {@link Cap} limits, and how. */
  public enum Limit {
    /** Each experiment must end in time. */
    STRICT,
    /** Each must begin in time, except the first of its target. */
    USUAL,
    /** Likewise, but the quick ones and the first of each kind run in any case. */
    SOFT
  }

  boolean has(Limit limit) {
    return cap.filter(one -> one.limit == limit).isPresent();
  }

  /** Returns the selection of all experiments that fit into some time. */
  public static Selection within(Cap cap, boolean measuresReaction) {
    return new Selection(
        Optional.empty(),
        false,
        Optional.empty(),
        List.of(),
        List.of(),
        Optional.of(cap),
        false,
        measuresReaction);
  }

  /** Returns whether the user has asked for exactly the experiment with a name. */
  public boolean names(String experiment) {
    return only.filter(name -> name.text().equals(experiment)).isPresent();
  }

  /** Returns whether the user names experiments, and none of them is among these. */
  public boolean isMissingFrom(List<Experiment> list) {
    return only.filter(name -> !name.matches(ExperimentLog.BASELINE))
        .filter(name -> list.stream().map(Experiment::name).noneMatch(name::matches))
        .isPresent();
  }

  /** Returns whether the named experiments may have the target of this one. */
  public boolean mayShareTarget(Experiment one) {
    return only.filter(name -> !name.isExact() || name.text().startsWith(one.target() + ": "))
        .isPresent();
  }

  /** Returns the anomalies that the user accepts for an experiment. */
  Set<Symptom> accepted(Experiment one) {
    return acceptances.stream()
        .filter(any -> any.experiments().matches(one.name()))
        .map(Acceptance::symptom)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the waivers that the acceptances of some experiments imply. A user who accepts a hang
   * knows that no keep-alive ends one on that link.
   */
  public List<String> waivers(List<Experiment> some) {
    return some.stream()
        .filter(one ->
            accepted(one).stream().map(Symptom::anomaly).anyMatch(HangRule.HUNG_CALL::equals))
        .map(one -> Gap.of(Gap.Cause.SILENCE_UNDETECTABLE, one.target(), "").code())
        .distinct()
        .toList();
  }

  Optional<Exclusion> exclusion(Experiment one) {
    return exclusions.stream().filter(any -> any.experiments().matches(one.name())).findFirst();
  }

  /**
   * Returns why an experiment is left out, if it is.
   *
   * @param key the same number in every shard; absent if the others may not have this experiment
   */
  Optional<Omission> omission(Experiment one, OptionalInt key) {
    if (only.filter(wanted -> !wanted.matches(one.name())).isPresent()) {
      return Optional.of(new Omission(Reason.NOT_SELECTED, "not selected"));
    } else if (isQuick && !one.has(Trait.QUICK)) {
      return Optional.of(new Omission(Reason.NOT_QUICK, one.form()));
    }
    return exclusion(one)
        .map(why -> new Omission(Reason.EXCLUDED, "excluded: " + why.reason()))
        .or(() ->
            shard
                .filter(own -> key.isPresent() && !own.has(key.getAsInt()))
                .map(own -> new Omission(Reason.OTHER_SHARD, "in another shard")));
  }
}
