package dev.ordeal.findings;

import static dev.ordeal.findings.FailoverTrial.SAFE;
import static dev.ordeal.harness.cluster.services.Replication.SHARDED;
import static dev.ordeal.harness.cluster.services.Replication.SYNCHRONOUS;
import static dev.ordeal.workloads.Effect.atMostOnce;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.http.Http;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.FinalPolls;
import dev.ordeal.workloads.Observer;
import dev.ordeal.workloads.Sets;
import dev.ordeal.workloads.jdbc.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that a failover passes only if the whole application follows it while the old leader is
 * down. Each mistake here ends with the return of that leader, so no later check can show it.
 */
@Tag("benchmark")
@Needs(Need.SHELL)
@Requires(program = "redis-server", debian = "redis-server")
@ExtendWith(OrdealExtension.class)
class FailoverWorkTrial {
  private static final String KILL = "db: kill the leader";
  private static final String PAUSE = "db: pause the leader";
  private static final String WORK = "goal-missed:db/application-work";
  private static final String UNFINISHED = "did not finish its work";

  private static final Service SHARDS = Service.redis("db").replicated(SHARDED);
  private static final Service POSTGRES = Service.postgres("db").replicated(SYNCHRONOUS);

  private static final Observer STORED = node -> RedisRelay.stored(SHARDS.connectionString(node));

  private static final Workload SET =
      Sets.durable(
          Http.within(ofSeconds(5))
              .connector(http ->
                  Client.on("add", op -> http.post("/orders/" + op.value()).complete(op))
                      .on("read", op -> http.get("/stored").complete(op))));

  private static Trial sharded(Trial trial, String mistake) {
    return FailoverTrial.of(trial, RedisRelay.class, mistake, SHARDS, STORED);
  }

  private static Trial relay(Trial trial, String mistake, String url) {
    Observer stored = Sql.at(url).ids("select id from orders");
    return FailoverTrial.of(trial, PostgresRelay.class, mistake, POSTGRES, stored);
  }

  private static Run run(String experiment, Trial trial) {
    return ExperimentSelection.only(experiment, trial::run);
  }

  private static void assertMisses(Run run, String code, String cause) {
    assertThatThrownBy(run::assertValid).hasMessageContainingAll("is INCONCLUSIVE", code);
    assertThat(run.text().replaceAll("\\s+", " ")).contains(cause);
  }

  @Test
  void a_relay_that_waits_for_the_old_leader_does_not_pass(Trial trial) {
    Run run = run(PAUSE, relay(trial, "no timeout", POSTGRES.connectionString()));
    assertMisses(run, WORK, UNFINISHED);
  }

  /** Its period and its three timeouts on the paused host add up to 21 s. */
  @Test
  void a_rare_relay_with_timeouts_passes(Trial trial) {
    Trial relay = relay(trial, SAFE, POSTGRES.connectionString());
    run(PAUSE, relay.recovery(ofSeconds(45))).assertValid();
  }

  @Test
  void an_observer_that_knows_only_the_old_leader_is_named(Trial trial) {
    Run run =
        run(KILL, relay(trial, SAFE, "jdbc:postgresql://${db-1.address}/postgres?user=postgres"));
    assertMisses(run, WORK, "the observer orders kept failing");
  }

  @Test
  void an_accepted_loss_is_no_unfinished_work(Trial trial) {
    var lossy = FailoverTrial.postgres(trial, SAFE, Service.postgres("db").replicated());
    assertThat(run(KILL, lossy.accept(KILL, "lost-effect", "asynchronous")).assertValid().text())
        .contains("accepted");
  }

  @Test
  void other_shards_do_not_hide_a_relay_that_waits(Trial trial) {
    assertMisses(run(PAUSE, sharded(trial, "no timeout")), WORK, UNFINISHED);
  }

  @Test
  void a_job_that_follows_does_not_hide_one_that_retries_the_old_leader(Trial trial) {
    assertMisses(run(KILL, sharded(trial, "stale route")), WORK, "as the observer orders shows");
  }

  private static Run withOptionalEffect(Trial trial, String mistake) {
    var orders =
        Actions.of("order", (http, id) -> http.post("/orders/" + id))
            .eventually(atMostOnce("orders", STORED));
    return run(KILL, sharded(trial, mistake).workload(orders));
  }

  @Test
  void an_optional_effect_that_waits_for_the_old_leader_does_not_pass(Trial trial) {
    Run run = withOptionalEffect(trial, "stale route");
    assertMisses(run, WORK, "reached orders only after the old leader had returned");
    assertThat(run.experiments())
        .filteredOn(one -> one.name().equals(KILL))
        .extracting(ExperimentResult::status)
        .containsExactly(ExperimentResult.Status.INCONCLUSIVE);
  }

  @Test
  void an_optional_effect_that_follows_passes(Trial trial) {
    withOptionalEffect(trial, SAFE).assertValid();
  }

  @Test
  void requests_that_succeed_do_not_hide_those_that_keep_failing(Trial trial) {
    Run run = run(KILL, sharded(trial, "stale route, no queue"));
    assertMisses(run, "goal-missed:db/application-service", "order kept failing");
  }

  @Test
  void relays_that_follow_their_shards_pass(Trial trial) {
    run(PAUSE, sharded(trial, SAFE)).assertValid();
  }

  @Test
  void the_reads_of_a_set_show_a_job_that_retries_the_old_leader(Trial trial) {
    assertMisses(
        run(KILL, sharded(trial, "stale route").workload(SET).pace(0.2)), WORK, UNFINISHED);
  }

  @Test
  void a_set_whose_jobs_follow_passes(Trial trial) {
    run(KILL, sharded(trial, SAFE).workload(SET).pace(0.2)).assertValid();
  }

  @Test
  void a_final_phase_that_cannot_be_repeated_shows_nothing(Trial trial) {
    var custom =
        new Workload(
            "custom",
            SET.connector(),
            SET.generator(),
            FinalPolls.of(Op.invoke("read")),
            SET.checkerName(),
            SET.checker());
    Run run = run(KILL, sharded(trial, SAFE).workload(custom).pace(0.2));
    assertMisses(run, WORK, "cannot run during a fault");
  }
}
