package dev.ordeal.nemesis.internal.experiments.planner;

import java.util.List;
import java.util.stream.Stream;

/**
 * Experiments that share one restart or one check. Only the run shows which of them can, so a group
 * begins with candidates.
 *
 * @param host the experiment that runs in any case
 * @param guests the candidates that have met their fault
 * @param candidates the others, in order; they are due again when the group has ended
 * @param isReached false if the request or point of the host did not occur
 */
public record Group(
    Experiment host, List<Experiment> guests, List<Experiment> candidates, boolean isReached) {
  static Group of(Experiment host, List<Experiment> candidates) {
    return new Group(host, List.of(), candidates, true);
  }

  /** Returns the experiments that its check covers. */
  public List<Experiment> members() {
    return Stream.concat(Stream.of(host), guests.stream()).toList();
  }

  /** Returns whether one injection serves all members. */
  public boolean sharesFault() {
    return host.sharing().filter(Experiment.Sharing::isOfFault).isPresent();
  }

  /** Returns a copy in which the candidate with a name has met its fault. */
  public Group joinedBy(String name) {
    var joining = candidates.stream().filter(one -> one.name().equals(name));
    return new Group(
        host,
        Stream.concat(guests.stream(), joining).toList(),
        candidates.stream().filter(one -> !one.name().equals(name)).toList(),
        isReached);
  }

  /** Returns a copy whose host had nothing to affect. */
  public Group unreached() {
    return new Group(host, guests, candidates, false);
  }
}
