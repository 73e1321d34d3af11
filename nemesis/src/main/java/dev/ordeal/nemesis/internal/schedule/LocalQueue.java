package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment.Repair;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentBacklog;
import dev.ordeal.harness.cluster.internal.capabilities.ExperimentQueue;
import dev.ordeal.harness.cluster.internal.capabilities.ReactionTimes;
import dev.ordeal.nemesis.internal.triggers.ExperimentEvents;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The experiments of a default plan that is a part of another plan, and so has only one stack. */
final class LocalQueue implements ExperimentQueue {
  private final ExperimentBacklog backlog;
  private final boolean mayOverrun;
  private final ExperimentEvents events;
  private final ReactionTimes reactionTimes =
      new ReactionTimes(ReactionTimes.Declared.NOTHING, /* isTimeLimited= */ true);
  private Repair reached = Repair.RESTART;
  private Duration planned = Duration.ZERO;

  /** The most by which an experiment has exceeded its planned length. */
  private Duration excess = Duration.ZERO;

  LocalQueue(Scope scope, ExperimentEvents events) {
    this.events = events;
    backlog = new ExperimentBacklog(Optional.of(scope.longest()));
    mayOverrun = scope.mayOverrun();
  }

  @Override
  public ReactionTimes reactionTimes() {
    return reactionTimes;
  }

  @Override
  public boolean needsList() {
    return backlog.all().isEmpty();
  }

  @Override
  public void offer(List<? extends Experiment> experiments) {
    experiments.forEach(backlog::add);
  }

  @Override
  public Optional<Experiment> take(Duration spent, boolean mayHide) {
    backlog.spend(spent);
    excess = Collections.max(List.of(excess, spent.minus(planned)));
    var due = mayHide ? backlog.dueAfter(reached, any -> false) : backlog.due(any -> false);
    var next =
        due.stream()
            .filter(one -> mayOverrun || backlog.fits(one.length().plus(excess.multipliedBy(2))))
            .findFirst();
    reached = next.map(Experiment::repair).orElse(reached);
    planned = next.map(Experiment::length).orElse(Duration.ZERO);
    return next.map(backlog::take);
  }

  @Override
  public List<Experiment> omitted() {
    return backlog.left();
  }

  @Override
  public void takeInventory(Supplier<List<Inventory.Item>> items) {
    events.addInventory(items);
  }

  @Override
  public void skip(Experiment unreached) {
    backlog.skip(unreached);
  }
}
