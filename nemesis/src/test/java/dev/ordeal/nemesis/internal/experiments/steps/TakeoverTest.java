package dev.ordeal.nemesis.internal.experiments.steps;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class TakeoverTest {
  /** Runs one client, a share of whose writes fail until the failover. */
  private static Takeover measured(long seed, Duration pace, double share, Duration failover) {
    var random = new SplittableRandom(seed);
    var takeover =
        new Takeover(
            0, 0, Instruction.FAILOVER, 150, Set.of("write"), end -> end.type() == Op.Type.OK);
    for (long now = 0; now < takeover.due(); now += pace.toNanos()) {
      Op write = Op.invoke("write").withProcess(0).withTime(now);
      boolean fails = now < failover.toNanos() && random.nextDouble() < share;
      takeover.record(write);
      takeover.record(
          (fails ? write.info(FailureCause.NO_RESPONSE, "timeout") : write.ok()).withTime(now));
    }
    return takeover;
  }

  @Test
  void a_run_of_successes_between_rare_failures_is_no_takeover() {
    for (long seed = 1; seed <= 100; seed++) {
      Takeover takeover = measured(seed, ofMillis(20), 0.07, ofSeconds(40));

      assertThat(takeover.hasRecovered()).as("seed %d", seed).isTrue();
      assertThat(takeover.time()).as("seed %d", seed).isBetween(ofSeconds(35), ofSeconds(40));
    }
  }

  /** One in 50 writes ends in an error without faults, and a share of them after the failover. */
  private static boolean recoversWithErrors(long seed, double share) {
    var random = new SplittableRandom(seed);
    var clients = new ClientWatch(List.of("app"), Optional.empty());
    for (int i = 0; i < 200; i++) {
      write(clients, 0, i % 50 == 49);
    }
    var kill = RunEvent.FaultRequest.injection("kill", Map.of(), new InjectionId("kill #1"), seed);
    clients.record(kill.op().withProcess(Op.NEMESIS));
    Takeover takeover = clients.awaitTakeover("db-1", 150, 0, 0, Instruction.FAILOVER);
    takeover.limitUsualFailures(clients::excessIn);
    for (long now = 0; now < takeover.due(); now += ofMillis(20).toNanos()) {
      write(clients, now, random.nextDouble() < share);
    }
    return takeover.hasRecovered();
  }

  private static void write(ClientWatch clients, long now, boolean fails) {
    Op write = Op.invoke("write").withProcess(0).withTime(now);
    clients.record(write);
    clients.record((fails ? write.info(FailureCause.ERROR, "500") : write.ok()).withTime(now));
  }

  @Test
  void errors_that_also_occur_without_faults_must_not_become_more_frequent() {
    for (long seed = 1; seed <= 20; seed++) {
      assertThat(recoversWithErrors(seed, 0.02)).as("seed %d", seed).isTrue();
      assertThat(recoversWithErrors(seed, 0.25)).as("seed %d", seed).isFalse();
    }
  }

  @Test
  void a_light_load_need_not_fill_the_sample() {
    Takeover takeover = measured(1, ofSeconds(2), 1, ofSeconds(30));

    assertThat(takeover.hasRecovered()).isTrue();
    assertThat(takeover.time()).isEqualTo(ofSeconds(28));
  }

  @Test
  void the_time_of_the_probes_counts_for_an_operation_that_waited() {
    long confirmed = ofSeconds(1).toNanos();
    var takeover =
        new Takeover(0, confirmed, Instruction.FAILOVER, 1, Set.of("write"), end -> true);
    Op write = Op.invoke("write").withProcess(0).withTime(confirmed);

    takeover.record(write);
    takeover.record(write.ok().withTime(ofSeconds(3).toNanos()));

    assertThat(takeover.time()).isEqualTo(ofSeconds(3));
  }

  @Test
  void failures_that_outlast_the_timeout_are_no_takeover() {
    assertThat(measured(1, ofMillis(20), 0.07, ofSeconds(1000)).hasRecovered()).isFalse();
  }
}
