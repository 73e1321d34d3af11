package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.internal.text.Quotes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A plan that goes by a name, and stands for many at the same time. What a cluster cannot do is
 * left out of it, and the verdict says so.
 */
public sealed interface NamedPlan extends Plan permits Everything, Turnover, Shifts {

  /** The faults that are left out. */
  List<Fault> without();

  /**
   * The same without this fault, and without those that take turns with it: for a system that has
   * nothing that they could hit.
   */
  NamedPlan without(Fault fault);

  /** Returns the names of the nodes that no fault of this plan targets. */
  List<String> exempt();

  /** Returns a copy of this plan that targets neither these nodes nor their links. */
  NamedPlan exempting(String... nodes);

  /** Its name, and what else it was told. */
  String name();

  /** All that it stands for, if nothing is left out. */
  List<Cycle> whole();

  /** What it stands for. */
  default Plan parts() {
    return Plan.together(
        whole().stream()
            .filter(part -> Collections.disjoint(part.faults(), without()))
            .toArray(Plan[]::new));
  }

  @Override
  default Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    NamedPlan possible = this;
    var lacks = new ArrayList<String>();
    for (Fault fault : new LinkedHashSet<>(faults())) {
      var lack = lackFor(NamedPlans.fitted(fault, this, PlanSchedule.names(cluster)), cluster);
      if (lack.isPresent() && possible.faults().contains(fault)) {
        possible = possible.without(fault);
        lacks.add("The fault " + fault.words() + " was left out: " + lack.get() + ".");
      }
    }
    if (possible.faults().isEmpty()) {
      return this;
    }
    lacks.forEach(leftOut);
    return possible;
  }

  private static Optional<String> lackFor(Fault fault, Cluster cluster) {
    try {
      Plan.of(fault).nemesis().requireSupport(cluster);
      return Optional.empty();
    } catch (SetupFailure lack) {
      return Optional.of(String.valueOf(lack.getMessage()));
    }
  }

  @Override
  default String text() {
    String head =
        exempt().isEmpty()
            ? name()
            : name() + " exempting " + Quotes.value(String.join(",", exempt()));
    return without().isEmpty()
        ? head
        : without().stream()
            .map(Fault::words)
            .collect(Collectors.joining(", ", head + " but ", ""));
  }

  @Override
  default List<Fault> faults() {
    return parts().faults();
  }
}
