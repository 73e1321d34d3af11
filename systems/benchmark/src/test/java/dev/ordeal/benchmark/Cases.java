package dev.ordeal.benchmark;

import dev.ordeal.benchmark.Subject.Group;
import dev.ordeal.benchmark.clusters.ClusterCases;
import dev.ordeal.benchmark.heldout.HeldOutCases;
import java.util.List;
import java.util.stream.Stream;

/** The list of all cases. */
final class Cases {
  private Cases() {}

  static List<Case> all() {
    return Stream.of(
            SqlCases.all().stream(),
            ClientCases.all().stream(),
            StoreCases.all().stream(),
            HeldOutCases.all().stream().map(bug -> bug.in(Group.HELDOUT)),
            ExtraCases.all().stream().map(bug -> bug.in(Group.EXTRA)),
            ClusterCases.all().stream().map(bug -> bug.in(Group.CLUSTERS)))
        .flatMap(cases -> cases)
        .toList();
  }

  /**
   * Returns the named cases and applications. The name of a group, or "all", stands for its
   * established ones.
   */
  static List<Subject> named(List<String> names) {
    List<Subject> all =
        Stream.<Subject>concat(all().stream(), Applications.all().stream()).toList();
    return names.stream().flatMap(name -> named(name, all).stream()).distinct().toList();
  }

  private static List<Subject> named(String name, List<Subject> all) {
    var found =
        all.stream()
            .filter(bug ->
                name.equals(bug.name)
                    || (bug.established && List.of("all", "" + bug.group).contains(name)))
            .toList();
    if (found.isEmpty()) {
      var known = all.stream().map(bug -> bug.name).toList();
      throw new IllegalArgumentException("no case is named " + name + "; choose from " + known);
    }
    return found;
  }
}
