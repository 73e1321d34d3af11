package dev.ordeal.nemesis.explore;

import static dev.ordeal.nemesis.explore.ExplorationTest.UNLIMITED;
import static dev.ordeal.nemesis.explore.ExplorationTest.exploration;
import static dev.ordeal.nemesis.explore.FaultClass.CRASH;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.generator.Generators;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the search treats a system that does not recover, or that recovers late. */
@Tag("ci")
class RecoveryExplorationTest {
  @TempDir private Path runs;

  /** A node that rejects all requests for some time if it was restarted. */
  private static final class Unrecovering implements SimulatedNode {
    private final Tally tally = new Tally(false);
    private final Duration outage;
    private SimulatedHost host;
    private long stuckUntil;

    Unrecovering(Duration outage) {
      this.outage = outage;
    }

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      stuckUntil = host.now() > 0 ? host.now() + outage.toNanos() : 0;
      tally.start(host);
    }

    @Override
    public void receive(String from, Map<String, @Nullable Object> body) {
      String type = String.valueOf(body.get("type"));
      // Like a queue that happens to be empty after the faults, and not without them.
      boolean isEmpty = type.equals("take") && stuckUntil > 0;
      boolean rejects = host.now() < stuckUntil || type.equals("unknown") || isEmpty;
      if (rejects && body.get("msg_id") instanceof Long id) {
        host.send(from, Map.of("type", "error", "code", 11, "in_reply_to", id));
      } else if (type.matches("peek|take") && body.get("msg_id") instanceof Long id) {
        host.send(from, Map.of("type", "ok", "value", from + "/" + host.now(), "in_reply_to", id));
      } else {
        tally.receive(from, body);
      }
    }
  }

  private static Workload polling(String finalFunction) {
    return new Workload(
        "ids",
        RpcClient.connector(Duration.ofSeconds(1)),
        Generators.invoke("generate").repeat().rate(30),
        Generators.eachProcess(Generators.invoke(finalFunction).repeat().rate(3).untilOk()),
        "unique",
        Tally::check);
  }

  private Exploration recovering(Duration outage, String finalFunction) {
    var trial =
        Tally.trial(false, runs)
            .workload(polling(finalFunction))
            .concurrency(3)
            .recovery(Duration.ofSeconds(10))
            .on(SimulatedBackend.of(3, name -> new Unrecovering(outage)));
    return exploration(trial, 15).tolerating(FaultModel.of(CRASH));
  }

  private static void assertNotSeenToRecover(Exploration exploration) {
    assertThatThrownBy(exploration.run(UNLIMITED)::assertValid)
        .isInstanceOf(InconclusiveError.class)
        .hasMessageContainingAll("not seen to recover", "reproduce:");
  }

  @Test
  void a_system_that_never_recovers_fails_and_is_shrunk() {
    var found =
        recovering(ofHours(1), "generate").shrinkWithin(UNLIMITED).run(UNLIMITED).assertFailure();
    assertThat(found.text())
        .startsWith("INVALID: the system does not recover from these faults")
        .contains("The run below is INCONCLUSIVE by itself");
    assertThat(found.plan().steps()).hasSizeBetween(1, 3);
    assertThatThrownBy(found.shrunk()::assertNoViolation).isInstanceOf(InconclusiveError.class);
  }

  @Test
  void an_outage_is_found_although_the_final_function_never_succeeded_before_it() {
    // Only the final phase invokes peek, so its gap concerns the whole run.
    var found = recovering(ofHours(1), "peek").run(UNLIMITED).assertFailure();
    assertThat(found.text()).contains("does not recover");
    assertThatThrownBy(found.shrunk()::assertNoViolation).isInstanceOf(InconclusiveError.class);
    assertNotSeenToRecover(recovering(Duration.ofSeconds(40), "peek"));
  }

  @Test
  void a_system_that_recovers_late_or_in_part_is_inconclusive() {
    assertNotSeenToRecover(recovering(Duration.ofSeconds(40), "generate"));
    assertNotSeenToRecover(
        recovering(ofHours(1), "generate").tolerating(FaultModel.of(CRASH).exempting("n3")));
  }

  @Test
  void a_final_phase_that_a_working_system_rejects_after_faults_is_no_failure() {
    assertNotSeenToRecover(recovering(Duration.ZERO, "take"));
  }

  @Test
  void the_reproduce_line_of_an_inconclusive_search_has_few_faults() {
    var trial =
        Tally.trial(false, runs)
            .concurrency(3)
            .recovery(Duration.ofSeconds(10))
            .workload(polling("generate"))
            .on(SimulatedBackend.of(3, name -> new Unrecovering(Duration.ofSeconds(40))));
    String pauses = "at 1 s: pause n2, for 10 ms ".repeat(30);
    var scenario =
        Scenario.parse(
            "seed 1, clients 3, pace 0.1, contention 1, time 3 s; timeline [ "
                + pauses
                + "at 2 s: kill all, for 100 ms ]");
    var runner =
        new Runner(
            new Variants(trial, List.of()), one -> same -> same.again(any -> one.text()), false);
    var coverage = new Coverage();
    coverage.add(scenario, runner.stored(scenario), Map.of(), List.of());
    var shrinker = new Shrinker(runner, new Budget(UNLIMITED, System::nanoTime));

    var result = new Report(runner, true).passed(coverage, Duration.ZERO, shrinker);

    assertThat(result.text())
        .contains("not seen to recover", "timeline [ at 2 s: kill all, for 100 ms ]");
  }

  @Test
  void a_final_phase_that_fails_without_faults_is_inconclusive() {
    assertNotSeenToRecover(recovering(Duration.ZERO, "unknown"));
  }
}
