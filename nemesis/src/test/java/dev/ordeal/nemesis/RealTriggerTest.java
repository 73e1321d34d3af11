package dev.ordeal.nemesis;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.history.Op;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests log and leader triggers in real time, on child processes. */
@Timeout(120)
@Tag("ci")
class RealTriggerTest {
  @TempDir private Path folder;

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
  void log_and_leader_triggers_fire_and_leave_no_watcher_running() {
    var command =
        JavaCommand.of(Ticker.class).arguments(place -> List.of(place.listen().toString()));
    var backend = ProcessBackend.of(2, command).leader(nodes -> Optional.of(nodes.get(1)));
    var plan =
        Plan.parse(
            "when n1 logs \"tick [1-9]0$\": kill it, once for 200 ms;"
                + " and when there is a leader: pause it, once for 200 ms;"
                + " and whenever n2 logs \"nothing\": kill it");
    var run = Rehearsal.in(folder).trial(plan).on(backend).time(ofSeconds(4)).run();
    var hits = Rehearsal.hits(run).stream().map(hit -> hit.substring(hit.indexOf(' ') + 1));
    assertThat(hits)
        .containsOnlyOnce("kill n1", "restart n1", "pause n2", "resume n2")
        .containsSubsequence("watch", "hit", "kill n1");
    var saw =
        run.history().stream().filter(op -> op.f().equals("hit") && op.type() == Op.Type.INFO);
    assertThat(saw.map(op -> String.valueOf(op.value())))
        .anyMatch(value -> value.contains("saw=tick ") && value.contains("node=n1"))
        .anyMatch(value -> value.contains("n2 is the leader"));
    assertThat(run.verdict().evidence().gaps())
        .anyMatch(gap -> gap.contains("n2 logs \"nothing\""));
    await()
        .atMost(ofSeconds(60))
        .untilAsserted(() ->
            assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.startsWith("ordeal-log") || name.equals("ordeal-watch")));
  }
}
