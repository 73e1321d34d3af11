package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** A catalogue in its order, and what a selection makes of it. No result affects this. */
public final class SelectedList {
  private static final Set<Reason> SHARES = Set.of(Reason.OTHER_SHARD, Reason.NOT_SELECTED);

  private final Selection selection;
  private final List<Experiment> all;
  private final Map<String, Round> rounds;
  private final Map<String, Omission> omissions = new HashMap<>();
  private final Map<String, Set<Symptom>> accepted = new HashMap<>();

  /** The experiment that measures the reaction time, for each target that needs one. */
  private final Map<String, Experiment> measurements = new HashMap<>();

  /**
   * Applies a selection.
   *
   * @param initial the experiments that the first baseline has found; empty before it has ended
   * @param later those that were discovered afterwards, and that other shards may therefore lack
   */
  public SelectedList(List<Experiment> initial, List<Experiment> later, Selection selection) {
    this.selection = selection;
    // Otherwise an experiment that does not run could take the early place of its kind.
    Comparator<Experiment> quickFirst =
        Comparator.comparing(one -> selection.isQuick() && !one.has(Trait.QUICK));
    var catalogue = Stream.concat(initial.stream().sorted(quickFirst), later.stream()).toList();
    rounds = Round.of(catalogue, selection);
    all = catalogue.stream().sorted(Comparator.comparing(this::round)).toList();
    all.forEach(one -> accepted.put(one.name(), selection.accepted(one)));
    // Shards agree on a hash even if their lists differ. The few long faults are dealt in turn.
    int longOnes = 0;
    for (Experiment one : initial) {
      omit(one, OptionalInt.of(round(one) == Round.LONG ? longOnes++ : one.name().hashCode()));
    }
    later.forEach(one -> omit(one, OptionalInt.empty()));
    selected().stream()
        .filter(one -> selection.measuresReaction() && one.has(Trait.NEEDS_REACTION))
        .forEach(one -> selectMeasurement(one.target()));
  }

  private void omit(Experiment one, OptionalInt key) {
    selection.omission(one, key).ifPresent(why -> omissions.put(one.name(), why));
  }

  /** Every shard and every rerun that needs a measurement makes it, unless it is excluded. */
  private void selectMeasurement(String target) {
    all.stream()
        .filter(one -> one.has(Trait.MEASURES_REACTION) && one.target().equals(target))
        .filter(one -> selection.exclusion(one).isEmpty())
        .findFirst()
        .ifPresent(one -> {
          measurements.put(target, one);
          omissions.remove(one.name());
        });
  }

  /** Returns what the user wants. */
  public Selection selection() {
    return selection;
  }

  /** Returns the whole list, in order. */
  public List<Experiment> all() {
    return all;
  }

  /** Returns the experiments that should run, in order. */
  public List<Experiment> selected() {
    return all.stream().filter(one -> !omissions.containsKey(one.name())).toList();
  }

  /** Returns why the selection leaves an experiment out, if it does. */
  public Optional<Omission> omission(Experiment one) {
    return Optional.ofNullable(omissions.get(one.name()));
  }

  /** Returns the clusters, except those whose survival another shard or run may test instead. */
  public List<String> mustShowSurvival() {
    var elsewhere =
        all.stream()
            .filter(one -> one.has(Trait.TESTS_SURVIVAL))
            .filter(one -> omission(one).map(Omission::reason).filter(SHARES::contains).isPresent())
            .map(Experiment::target)
            .toList();
    return all.stream()
        .filter(one -> one.has(Trait.OF_CLUSTER) && !elsewhere.contains(one.target()))
        .map(Experiment::target)
        .distinct()
        .toList();
  }

  /** Returns the anomalies that the user accepts for an experiment. */
  public Set<Symptom> accepted(Experiment one) {
    return accepted.getOrDefault(one.name(), Set.of());
  }

  Round round(Experiment one) {
    return rounds.getOrDefault(one.name(), Round.EVENTS);
  }

  /** Returns the experiment that must end before this one, to measure the time that it needs. */
  Optional<Experiment> measurement(Experiment one) {
    return Optional.ofNullable(measurements.get(one.target()))
        .filter(own -> one.has(Trait.NEEDS_REACTION) && !own.is(one));
  }
}
