package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.experiments.ExperimentLog;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.internal.ConfiguredShard;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import dev.ordeal.results.internal.environment.Setting;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The part of the list that the user wants to run.
 *
 * @param only the experiments that {@code -Dordeal.experiment} names
 * @param isQuick whether only the quick list runs; a name overrides that
 */
record Selection(
    Optional<NamePattern> only,
    boolean isQuick,
    Optional<Shard> shard,
    List<Exclusion> exclusions) {
  static Selection configured(ExperimentOptions options) {
    var only = Setting.EXPERIMENT.find().map(NamePattern::new);
    var shard =
        ConfiguredShard.find()
            .filter(any -> options.isSharded())
            .map(Shard::parse)
            .filter(any -> only.stream().allMatch(Selection::hasWildcard));
    return new Selection(only, options.isQuick() && only.isEmpty(), shard, options.exclusions());
  }

  private static boolean hasWildcard(NamePattern name) {
    return name.text().contains("*");
  }

  /** Returns whether the user names experiments, and none of them is among these. */
  boolean isMissingFrom(List<? extends Experiment> list) {
    return only.filter(name -> !name.matches(ExperimentLog.BASELINE))
        .filter(name -> list.stream().map(Experiment::name).noneMatch(name::matches))
        .isPresent();
  }

  /** Returns whether the named experiments may have the target of this one. */
  boolean mayShareTarget(Experiment one) {
    return only.filter(name -> hasWildcard(name) || name.text().startsWith(one.target() + ": "))
        .isPresent();
  }

  /**
   * Returns why an experiment is left out, if it is.
   *
   * @param key the same number in every shard; absent if the others may not have this experiment
   */
  Optional<Omission> omission(Experiment experiment, OptionalInt key) {
    String name = experiment.name();
    if (only.filter(wanted -> !wanted.matches(name)).isPresent()) {
      return Optional.of(new Omission(Reason.NOT_SELECTED, "not selected"));
    } else if (isQuick && !experiment.isQuick()) {
      return Optional.of(new Omission(Reason.NOT_QUICK, experiment.form()));
    }
    return exclusions.stream()
        .filter(one -> one.experiments().matches(name))
        .findFirst()
        .map(one -> new Omission(Reason.EXCLUDED, "excluded: " + one.reason()))
        .or(
            () ->
                shard
                    .filter(own -> key.isPresent() && !own.has(key.getAsInt()))
                    .map(own -> new Omission(Reason.OTHER_SHARD, "in another shard")));
  }
}
