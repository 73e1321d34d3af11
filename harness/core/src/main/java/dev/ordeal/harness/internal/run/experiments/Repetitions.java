package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the sessions that look for the cause of a failure. Experiments that shared a fault or a
 * check run again on one fresh stack, each with its own. Any other suspect runs alone. Not
 * thread-safe.
 */
final class Repetitions {
  /** The experiments that have only run together with others, by group. */
  private final List<List<Experiment>> groups = new ArrayList<>();

  private final Set<String> beingSeparated = new HashSet<>();
  private final Set<String> repeatedAlone = new HashSet<>();
  private boolean hasSeparated;

  /** Records that a guest or a follower has run with another experiment. */
  void share(Experiment host, Experiment guest) {
    if (groupOf(host).isEmpty()) {
      groups.add(new ArrayList<>(List.of(host)));
    }
    groupOf(host).filter(any -> groupOf(guest).isEmpty()).ifPresent(group -> group.add(guest));
  }

  private Optional<List<Experiment>> groupOf(Experiment member) {
    return groups.stream()
        .filter(group -> group.stream().anyMatch(one -> one.name().equals(member.name())))
        .findFirst();
  }

  /**
   * Returns the session for a suspect, unless it has had one.
   *
   * @param hasTime false if only the first repetition of each kind may run
   */
  Optional<Assignment> assign(Experiment suspect, boolean hasTime) {
    if (beingSeparated.contains(suspect.name())) {
      return Optional.empty();
    }
    List<Experiment> group = groupOf(suspect).orElse(null);
    if (group == null) {
      return (hasTime || repeatedAlone.isEmpty()) && repeatedAlone.add(suspect.name())
          ? Optional.of(Assignment.repeating(List.of(suspect)))
          : Optional.empty();
    } else if (hasSeparated && !hasTime) {
      return Optional.empty();
    }
    hasSeparated = true;
    groups.remove(group);
    group.forEach(one -> beingSeparated.add(one.name()));
    return Optional.of(Assignment.repeating(List.copyOf(group)));
  }

  /**
   * Records the end of a repetition. The experiments that it has not reached remain a group.
   *
   * @param reached how many it has begun; the first counts in any case, so that repetitions end
   */
  void end(List<Experiment> assigned, int reached) {
    assigned.forEach(one -> beingSeparated.remove(one.name()));
    var rest = assigned.subList(Math.max(1, reached), assigned.size());
    if (!rest.isEmpty()) {
      groups.add(new ArrayList<>(rest));
    }
  }
}
