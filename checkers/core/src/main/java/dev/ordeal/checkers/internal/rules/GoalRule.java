package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Evidence.NoteKind;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.Events;
import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.Reaction;
import dev.ordeal.checkers.internal.experiments.Goals;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the goals of the experiments with the recorded reactions of their clusters. */
final class GoalRule {
  private GoalRule() {}

  /** Returns a finding for each required goal that was missed, and notes about the others. */
  static Evidence check(History history) {
    var seen = Events.all(history, Reaction.class).map(Events.Recorded::event).toList();
    var outages = Events.all(history, RunEvent.Outage.class).map(Events.Recorded::event).toList();
    var all =
        Events.all(history, RunEvent.Goals.class)
            .map(Events.Recorded::event)
            .map(one ->
                new Goals(
                    one.service(),
                    one.goals(),
                    seen.stream().filter(own -> own.id().equals(one.id())).toList(),
                    outages.stream().filter(own -> own.id().equals(one.id())).findFirst()))
            .toList();
    var findings =
        (all.isEmpty() ? ofFormat19(seen) : all.stream().flatMap(one -> one.finding().stream()))
            .distinct()
            .toList();
    var optional =
        all.stream()
            .flatMap(
                one -> one.missed().filter(goal -> !goal.isRequired()).map(one::text).stream());
    var unknownTimes =
        seen.stream()
            .filter(one ->
                (one.kind() == Reaction.Kind.UNNOTICED && !hasSuccessor(one, seen))
                    || (one.kind() == Reaction.Kind.UNMEASURED && findings.isEmpty()))
            .map(GoalRule::unknownTime);
    var snapshots = seen.stream().flatMap(one -> untestedSnapshot(one).stream());
    var untested = Stream.of(optional, unknownTimes, snapshots).flatMap(some -> some);
    return Evidence.missing(findings)
        .and(Evidence.noting(NoteKind.UNTESTED, untested.distinct().toList()));
  }

  /** Such a history declares no goals, and records a missing successor only if it required one. */
  private static Stream<Gap> ofFormat19(List<Reaction> seen) {
    return seen.stream()
        .filter(one -> one.kind() == Reaction.Kind.NO_SUCCESSOR)
        .map(one ->
            new Goals(one.service(), List.of(Goal.SUCCESSOR), List.of(one), Optional.empty()))
        .map(one -> Gap.of(Gap.Cause.GOAL_MISSED, one.service(), one.text(Goal.SUCCESSOR)));
  }

  private static boolean hasSuccessor(Reaction one, List<Reaction> all) {
    return all.stream()
        .anyMatch(other -> other.id().equals(one.id()) && other.kind() == Reaction.Kind.SUCCESSOR);
  }

  private static Optional<String> untestedSnapshot(Reaction one) {
    return switch (one.kind()) {
      case UNKNOWN_SNAPSHOT ->
          Optional.of(
              ("A fault while a follower of %s receives a snapshot: it may have needed none. If the"
                      + " system sends snapshots, add .snapshotLogLine(...) to the trial.")
                  .formatted(one.service()));
      case UNTIMED_SNAPSHOT ->
          Optional.of(
              ("A fault while a follower of %s installs a snapshot: the follower may have finished"
                      + " before the fault. With .withDisks(), crashes are sure to come in time,"
                      + " but disconnections are not.")
                  .formatted(one.service()));
      default -> Optional.empty();
    };
  }

  private static String unknownTime(Reaction one) {
    return ("A failover of %s: %s, so most of its faults last at most 12 s. If it reacts later, add"
            + " .reactionTime(...) to the trial.")
        .formatted(one.service(), Goals.clause(one));
  }
}
