package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the experiments of a session that looks for the cause of a failure. A group is split: its
 * members run again on one fresh stack, each with its own fault and check. Any other suspect runs
 * alone, once.
 */
record Repetitions(Progress progress) {
  /**
   * Returns what must run again for a suspect; empty if nothing must.
   *
   * @param hasTime false if only the first repetition of each of the two types may run
   */
  List<Experiment> of(Experiment suspect, boolean hasTime) {
    if (all().filter(Session::isRunning).flatMap(Repetitions::assigned).anyMatch(suspect::is)) {
      return List.of();
    }
    List<Experiment> group = unsplit(suspect);
    if (!group.isEmpty()) {
      return hasTime || all().allMatch(Session::isSolitary) ? group : List.of();
    }
    var alone = all().filter(Session::isSolitary).flatMap(Repetitions::assigned).toList();
    return (hasTime || alone.isEmpty()) && alone.stream().noneMatch(suspect::is)
        ? List.of(suspect)
        : List.of();
  }

  private Stream<Session> all() {
    return progress.sessions().stream().filter(one -> one.purpose() == Session.Purpose.REPETITION);
  }

  private static Stream<Experiment> assigned(Session session) {
    return Stream.concat(session.begun().stream(), session.planned().stream()).map(Group::host);
  }

  /** Returns the suspect and the other members of its group that no repetition has begun. */
  private List<Experiment> unsplit(Experiment suspect) {
    var repeated = all().flatMap(one -> one.hosts().stream()).toList();
    return progress
        .begun()
        .map(group ->
            group.members().stream()
                .filter(one -> !one.has(Trait.NEEDS_OWN_STACK))
                .filter(one -> repeated.stream().noneMatch(one::is))
                .toList())
        .filter(rest -> rest.size() > 1 && rest.stream().anyMatch(suspect::is))
        .findFirst()
        .orElse(List.of());
  }
}
