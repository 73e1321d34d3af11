package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The experiments that measure the reaction time of a cluster, and that must therefore end before
 * those that need it. Not thread-safe.
 */
final class Measurements {
  private record Measurement(String target, String name) {
    Measurement(Experiment one) {
      this(one.target(), one.name());
    }
  }

  private final Set<Measurement> awaited = new HashSet<>();

  /**
   * Chooses the first measurement of each target that needs one.
   *
   * @param allowed the experiments that the user has not excluded, in order
   * @param selected those that are due
   * @return the chosen ones, which must run even if they are not selected
   */
  List<Experiment> choose(List<Experiment> allowed, List<Experiment> selected) {
    var chosen =
        selected.stream()
            .filter(Experiment::needsReaction)
            .map(Experiment::target)
            .distinct()
            .flatMap(target -> first(allowed, target).stream())
            .toList();
    chosen.forEach(one -> awaited.add(new Measurement(one)));
    return chosen;
  }

  private static Optional<Experiment> first(List<Experiment> list, String target) {
    return list.stream()
        .filter(one -> one.measuresReaction() && one.target().equals(target))
        .findFirst();
  }

  /** Records that some experiments have ended, whether or not they measured anything. */
  void ended(List<Experiment> some) {
    some.forEach(one -> awaited.remove(new Measurement(one)));
  }

  /**
   * Returns whether an experiment may begin. A restart may have to come first, to hide no damage.
   */
  boolean allows(Experiment one) {
    return !one.needsReaction()
        || one.restartsApplication()
        || awaited.stream().noneMatch(any -> any.target.equals(one.target()));
  }
}
