package dev.ordeal.nemesis.internal;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.internal.run.configure.PlanReader;
import dev.ordeal.nemesis.Plan;

/**
 * Parses the text form of fault plans for the harness, which loads this class as a service
 * provider.
 */
public final class TextPlanReader implements PlanReader {

  @Override
  public FaultPlan read(String text) {
    return Plan.parse(text);
  }
}
