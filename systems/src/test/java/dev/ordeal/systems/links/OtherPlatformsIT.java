package dev.ordeal.systems.links;

import dev.ordeal.harness.Trial;
import dev.ordeal.testing.Imitation;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that links are proven, and bypasses found, without the tools of Linux. */
@Tag("ci")
class OtherPlatformsIT {
  @ParameterizedTest
  @EnumSource
  void a_fallback_passes_and_a_bypass_does_not(Imitation platform, @TempDir Path folder)
      throws IOException, InterruptedException {
    String parameters = "(" + Trial.class.getName() + ")";
    platform.assertPass(
        folder,
        PortableLinksTrial.class,
        "a_fallback_is_no_bypass" + parameters,
        "the_default_plan_does_not_pass_a_double_charge_past_the_link" + parameters);
  }
}
