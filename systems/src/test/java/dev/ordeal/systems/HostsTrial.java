package dev.ordeal.systems;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.processes.SshHosts;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.systems.reference.ReferenceSystem;
import dev.ordeal.testing.TestHosts;
import dev.ordeal.workloads.Stores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the hash ring on three SSH hosts. Its sloppy version needs four nodes, so two share one. */
@EnabledIf(value = TestHosts.ARE_UP, disabledReason = TestHosts.MISSING)
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class HostsTrial {
  private static final SshHosts HOSTS =
      SshHosts.of(TestHosts.H1, TestHosts.H2, TestHosts.H3).config(TestHosts.CONFIG);

  private static Trial ring(Trial trial, String version) {
    var ring = ReferenceSystem.named(version).nodes(4);
    return trial
        .on(ring.processes().on(HOSTS))
        .workload(Stores.of(ring.client()).onRing().pace(100, 5).writes(0.4).linearizable())
        .concurrency(20)
        .faults(
            partition(Shape.pair("n1+n4", "n2+n3"))
                .once(ofSeconds(4))
                .after(ofSeconds(1))
                .then(kill(named("n3")).once(ofMillis(500)).after(ofMillis(500))))
        .time(ofSeconds(9));
  }

  @Test
  void the_buggy_ring_fails(Trial trial) {
    ring(trial, "ring-sloppy").recovery(ofSeconds(4)).run().assertAnomaly("stale-read");
  }

  @Test
  void the_correct_ring_passes(Trial trial) {
    ring(trial, "ring-atomic").run().assertValid();
  }

  @Test
  void a_random_partition_of_nodes_that_share_a_host_is_rejected(Trial trial) {
    var random = ring(trial, "ring-atomic").faults(partition(Shape.HALVES).every(ofSeconds(2)));

    assertThatThrownBy(random::run).hasStackTraceContaining("n1 and n4 share a host");
  }

  /** Suspending the {@code ssh} processes of a host silences it, as a failed network would. */
  @Test
  void a_lost_host_ends_the_trial(Trial trial) {
    Run run =
        ring(trial, "ring-atomic")
            .faults(kill(named("n2")).every(ofSeconds(4)).lasting(ofSeconds(1)))
            .time(ofSeconds(120))
            .setup(nodes ->
                CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS).execute(HostsTrial::silence))
            .run();

    assertThatThrownBy(run::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .message()
        .containsIgnoringWhitespaces("machine ordeal-h2 was lost", "with n2 on it");
  }

  private static void silence() {
    var kill = new ArrayList<>(List.of("kill", "-STOP"));
    ProcessHandle.current()
        .children()
        .filter(ssh -> ssh.info().commandLine().orElse("").contains("-- " + TestHosts.H2))
        .forEach(ssh -> kill.add(Long.toString(ssh.pid())));
    try {
      new ProcessBuilder("sh", "-c", String.join(" ", kill)).start();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
