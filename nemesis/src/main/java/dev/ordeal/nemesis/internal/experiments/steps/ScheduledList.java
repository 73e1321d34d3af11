package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.RunEvent.Agenda;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.schedule.ListPart;
import dev.ordeal.nemesis.internal.schedule.Scope;
import dev.ordeal.nemesis.internal.schedule.Sequels;
import dev.ordeal.nemesis.internal.triggers.ExperimentEvents;
import java.util.List;
import java.util.Optional;

/**
 * The experiments of a stack as a part of a plan.
 *
 * @param assignment absent if they are a part of another plan, and so have no sessions
 */
public record ScheduledList(StackExperiments experiments, Optional<Assignment> assignment)
    implements ListPart {
  @Override
  public List<Fault> faults() {
    return experiments.faults();
  }

  @Override
  public boolean isWhole() {
    return experiments.only().isEmpty();
  }

  @Override
  public Optional<Sweep> sweep() {
    return experiments.sweep();
  }

  @Override
  public ListPart withoutSweep() {
    return new ScheduledList(experiments.withoutSweep(), assignment);
  }

  @Override
  public ExperimentEvents events() {
    return experiments.events();
  }

  @Override
  public Generator schedule(List<String> exempt, Scope scope) {
    boolean mayOverrun = assignment.isPresent() || scope.mayOverrun();
    boolean requiresService = experiments.events().declared().tolerance().isPresent();
    String service = experiments.only().orElse("");
    var agenda =
        new Agenda(true, service, List.of(), List.of(), exempt, mayOverrun, requiresService);
    return AfterOtherLists.of(
        agenda, Sequels.decided(context -> new ExperimentSchedule(this, scope, context).opening()));
  }
}
