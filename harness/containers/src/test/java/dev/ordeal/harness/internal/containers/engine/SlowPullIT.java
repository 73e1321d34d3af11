package dev.ordeal.harness.internal.containers.engine;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.containers.NeedsEngine;
import dev.ordeal.harness.internal.containers.engine.Transfer.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pulls from a slow registry on loopback, which requires an engine on this machine. */
@Tag("ci")
@NeedsEngine
class SlowPullIT {
  private final List<String> reports = new ArrayList<>();

  private Images images(Duration first, Duration stall) {
    var timeouts = new Timeouts(first, stall, ofMillis(200));
    return new Images(Engine.find(), timeouts, reports::add);
  }

  private static void assertPulled(Images images, Duration duration) throws IOException {
    try (var registry = new SlowRegistry(duration, SlowRegistry.PIECES)) {
      var name = images.require(registry.image());

      assertThat(images.present(name)).isTrue();
      Engine.find().client().removeImageCmd(name).exec();
    }
  }

  @Test
  void a_pull_that_makes_progress_outlasts_its_timeouts_and_reports_progress() throws IOException {
    assertPulled(images(ofSeconds(6), ofSeconds(6)), ofSeconds(7));

    assertThat(reports).anyMatch(line -> line.matches("pulling .*: 1\\.\\d of 2.0 MB downloaded"));
  }

  @Test
  void a_pull_outlasts_the_default_timeout() throws IOException {
    assertPulled(new Images(Engine.find()), ofSeconds(45));
  }

  @Test
  void a_pull_that_stalls_fails_with_the_cause_and_a_fix() throws IOException {
    try (var registry = new SlowRegistry(ofMillis(500), SlowRegistry.PIECES / 2)) {
      assertThatThrownBy(() -> images(ofMinutes(1), ofSeconds(1)).require(registry.image()))
          .isInstanceOf(SetupFailure.class)
          .hasMessageContaining("stalled: it made no progress for 1 s")
          .hasMessageContaining("docker pull " + registry.image());
    }
  }
}
