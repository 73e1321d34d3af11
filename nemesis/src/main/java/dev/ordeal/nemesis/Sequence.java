package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A plan that runs several plans one after another. Each plan but the last should end by itself;
 * otherwise the following plans never start.
 */
public record Sequence(List<Plan> plans) implements Plan {

  /**
   * Copies the plans.
   *
   * @throws IllegalArgumentException if there are fewer than two plans
   */
  public Sequence {
    plans = List.copyOf(plans);
    if (plans.size() < 2) {
      throw new IllegalArgumentException(
          "a sequence must contain at least two plans, but had " + plans.size());
    }
  }

  @Override
  public Plan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return new Sequence(PlanParts.fitted(plans, cluster, leftOut));
  }

  @Override
  public String text() {
    return plans.stream()
        .map(plan -> PlanParts.text(plan, plan instanceof Together || plan instanceof Sequence))
        .collect(Collectors.joining("; then "));
  }
}
