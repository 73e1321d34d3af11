package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.FaultTargets.Link;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fewest nodes of a cluster without which some faults would affect nothing. */
final class Loss {
  private Loss() {}

  /**
   * Returns each such choice of nodes. If one link is cut, that is either of its ends. There is
   * none if more than some number are needed, or if the faults also affect something else.
   */
  static List<List<String>> choices(List<FaultTargets> faults, List<String> nodes, int most) {
    var hit = new HashSet<String>();
    faults.forEach(one -> hit.addAll(one.nodes()));
    var links = faults.stream().flatMap(one -> one.links().stream()).toList();
    if (!nodes.containsAll(hit)
        || links.stream().anyMatch(link -> ends(link).anyMatch(Link.CLIENTS::equals))) {
      return List.of();
    }
    for (int size = hit.size(); size <= most; size++) {
      List<List<String>> all =
          covers(hit, links, nodes, size)
              .map(chosen -> nodes.stream().filter(chosen::contains).toList())
              .distinct()
              .sorted(Comparator.comparing(List::toString))
              .toList();
      if (!all.isEmpty()) {
        return all;
      }
    }
    return List.of();
  }

  /** Returns the supersets of some nodes, up to a size, that have an end of each link. */
  private static Stream<Set<String>> covers(
      Set<String> chosen, List<Link> links, List<String> nodes, int size) {
    var open = links.stream().filter(link -> ends(link).noneMatch(chosen::contains)).toList();
    if (open.isEmpty()) {
      return Stream.of(chosen);
    }
    return ends(open.get(0))
        .filter(end -> chosen.size() < size && nodes.contains(end))
        .flatMap(end -> {
          var more = new HashSet<>(chosen);
          more.add(end);
          return covers(more, open, nodes, size);
        });
  }

  private static Stream<String> ends(Link link) {
    return Stream.of(link.from(), link.to());
  }
}
