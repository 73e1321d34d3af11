package dev.ordeal.nemesis;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link PlanFuzzTest} with many seeds. */
@Tag("benchmark")
class PlanSeedsIT {

  @Test
  void damaged_plans_are_parsed_or_rejected() {
    PlanFuzzTest.fuzz(50_000);
  }
}
