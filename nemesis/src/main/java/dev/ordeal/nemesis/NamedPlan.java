package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.nemesis.internal.catalogue.Exclusions;
import dev.ordeal.nemesis.internal.catalogue.FirstStarts;
import dev.ordeal.nemesis.internal.catalogue.NamedPlans;
import dev.ordeal.nemesis.internal.literals.Quotes;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A predefined plan that combines many faults under one name. Faults that the cluster does not
 * support are left out, and the verdict lists them.
 *
 * <p>On real nodes, a named plan starts when each function that makes up at least 5% of the
 * invocations has succeeded, or else 15 s after the first success. The reason is that a cluster may
 * serve reads long before it accepts writes.
 *
 * <p>The plans adapt to small clusters. With one node, network faults affect its links to the
 * clients. With one or two nodes, a minority is one node. Between two nodes, a ring or a bridge
 * becomes their one link. Minorities and majorities are counted among the nodes that are not
 * exempt.
 */
public sealed interface NamedPlan extends Plan
    permits Everything, StackPlan, Turnover, Shifts, DependenciesOf {

  /** Returns the faults that are left out of this plan. */
  List<Fault> without();

  /**
   * Returns a copy of this plan without the given fault, and without any fault that is in a {@link
   * Mix} with it. Use this for a fault that cannot take effect on the system, such as a slow fsync
   * on a system without files. A trial fails its set-up if the argument names an unknown node, or
   * if a timed plan has faults of this kind but none equals the argument.
   */
  NamedPlan without(Fault fault);

  /** Returns the names of the exempt nodes, which this plan never targets with a fault. */
  List<String> exempt();

  /**
   * Returns a copy of this plan whose faults affect neither the given nodes nor their network
   * links.
   */
  NamedPlan exempting(String... nodes);

  /** Returns the name of this plan with its parameters, such as {@code turnover within 600 ms}. */
  String name();

  /**
   * Returns all the {@code Cycle} plans of which this predefined plan consists, each of which
   * injects faults on its own schedule. The list includes the cycles whose faults were removed with
   * {@code without}.
   */
  List<Cycle> whole();

  /**
   * Returns one plan that combines the {@code Cycle} plans of which this predefined plan consists,
   * except for those whose faults were removed with {@code without}.
   */
  default Plan parts() {
    return Plan.together(
        whole().stream()
            .filter(part -> Collections.disjoint(part.faults(), without()))
            .toArray(Plan[]::new));
  }

  @Override
  default Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    Exclusions.requireKnownNames(this, cluster, new TextSelector());
    return NamedPlans.supported(this, cluster, /* partitionsBackToBack= */ false, leftOut);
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
            .map(fault -> fault.equals(FirstStarts.FAULT) ? fault.inject() : fault.words())
            .collect(Collectors.joining(", ", head + " but ", ""));
  }

  @Override
  default List<Fault> faults() {
    return parts().faults();
  }
}
