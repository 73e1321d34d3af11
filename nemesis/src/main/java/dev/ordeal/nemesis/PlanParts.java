package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import java.util.List;
import java.util.function.Consumer;

/** Helpers for plans that combine other plans. */
final class PlanParts {

  private PlanParts() {}

  /** Returns the text of a nested plan, in parentheses if it would otherwise be ambiguous. */
  static String text(Plan plan, boolean isLoose) {
    return isLoose && !plan.equals(Together.CALM) ? "(" + plan.text() + ")" : plan.text();
  }

  /** Applies {@link Plan#fittedTo} to each plan. */
  static List<Plan> fitted(List<Plan> plans, Cluster cluster, Consumer<String> leftOut) {
    return plans.stream().map(plan -> plan.fittedTo(cluster, leftOut)).toList();
  }
}
