package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.nemesis.internal.experiments.catalogue.Discoveries;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Repair;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import dev.ordeal.nemesis.internal.experiments.planner.Selection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Derives the list from what one session has discovered, and decides when its baseline has seen
 * enough. Times are in nanoseconds. This class is mutable.
 */
final class Listing {
  /** How long the baseline looks for an experiment that the user has named. */
  private static final Duration SEARCH = Duration.ofSeconds(30);

  /**
   * The shortest search for events. It sees the work of a timer of 5 s, however fast the machine
   * is.
   */
  private static final Duration DISCOVERY = Duration.ofMillis(5500);

  private final StackExperiments plan;
  private final Discovery discovery;
  private final Assignment assignment;
  private final Dispatcher dispatcher;
  private final Survey survey;
  private final boolean isFirst;
  private final List<Procedure> withoutEvents;
  private Discoveries discovered = Discoveries.NONE;
  private List<Procedure> catalogue;

  Listing(StackExperiments plan, Discovery discovery, Assignment assignment) {
    this.plan = plan;
    this.discovery = discovery;
    this.assignment = assignment;
    dispatcher = assignment.dispatcher();
    survey = discovery.survey();
    plan.events().addInventory(survey::items);
    isFirst = !dispatcher.hasList();
    withoutEvents = plan.experiments(Discoveries.NONE);
    catalogue = withoutEvents;
  }

  /** Returns whether no earlier session has found the list. */
  boolean isFirst() {
    return isFirst;
  }

  /** The user may name a redundant experiment, or one that stood in for an unreached one. */
  private List<Procedure> list(long now) {
    Discoveries latest = discovery.soFar(now);
    if (!latest.equals(discovered)) {
      discovered = latest;
      catalogue = plan.experiments(latest);
    }
    Selection selection = dispatcher.selection();
    return Stream.concat(
            withoutEvents.stream().filter(one -> selection.names(one.name())),
            catalogue.stream()
                .filter(one -> !discovery.isRedundant(one) || selection.names(one.name())))
        .filter(one -> !one.awaitsTakeover() || dispatcher.reactionTimes().needsMeasurement())
        .toList();
  }

  /**
   * Returns whether the baseline may end. One named experiment needs no more than its own event,
   * which may be a rare one.
   *
   * @param isSettled whether its last round has discovered nothing new
   */
  boolean suffices(long now, boolean isSettled, Duration elapsed) {
    var found = assignment.describe(list(now));
    Selection selection = dispatcher.selection();
    boolean isSearching =
        selection.isMissingFrom(found)
            && found.stream().filter(selection::mayShareTarget).anyMatch(Listing::mayHaveEvents);
    boolean isLongEnough =
        !discovery.mayFindMore() || elapsed.compareTo(isSearching ? SEARCH : DISCOVERY) >= 0;
    return (isSettled && isLongEnough)
        || found.stream().anyMatch(one -> selection.names(one.name()));
  }

  /** Only links and applications have experiments that a run discovers. */
  private static boolean mayHaveEvents(Experiment one) {
    return one.has(Trait.OF_LINK) || one.repair() == Repair.RESTART;
  }

  /** Adds what is known by now to the list of the run. */
  void offer(long now) {
    var known = list(now);
    survey.list(known);
    assignment.offer(known.stream().filter(one -> isFirst || one.isDiscovered()).toList());
  }

  /** Adds the same kind of fault without an event, so that the target of a procedure meets it. */
  void replace(Procedure unreached, Duration longest) {
    discovery.forget(unreached);
    assignment.offer(
        withoutEvents.stream()
            .filter(one -> one.target().equals(unreached.target()))
            .filter(one -> one.kind().equals(unreached.kind()))
            .filter(one -> one.isOfApplication() && !one.isOfCluster())
            .filter(one -> one.length().compareTo(longest) < 0)
            .toList());
  }
}
