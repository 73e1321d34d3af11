package dev.ordeal.nemesis.internal;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.PlanReader;
import dev.ordeal.nemesis.Plan;

/** The service through which the harness parses plan text. */
public final class TextPlanReader implements PlanReader {

  @Override
  public FaultPlan read(String text) {
    return Plan.parse(text);
  }
}
