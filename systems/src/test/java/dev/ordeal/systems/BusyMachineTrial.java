package dev.ordeal.systems;

import static dev.ordeal.nemesis.Plan.dependenciesOf;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.links.Forwarders;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.raft.RaftTrials;
import dev.ordeal.systems.redis.RequiresRedis;
import dev.ordeal.systems.ring.RingTrials;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/**
 * Tests the verdicts of six correct systems, as processes, beside three busy processes for each
 * core. {@code -Dordeal.busy.seeds} sets the seeds for the rate (default: 2), and {@code
 * -Dordeal.busy.processes} the number of busy processes.
 */
@Tag("benchmark")
@RequiresRedis
class BusyMachineTrial {
  private static final int SEEDS = Integer.getInteger("ordeal.busy.seeds", 2);
  private static final int PROCESSES =
      Integer.getInteger("ordeal.busy.processes", 3 * Runtime.getRuntime().availableProcessors());

  private final List<Process> spinners = new ArrayList<>();

  @BeforeEach
  void occupy() throws IOException {
    // The loop also ends if this JVM is killed.
    String loop = "while kill -0 $PPID; do :; done";
    for (int i = 0; i < PROCESSES; i++) {
      spinners.add(new ProcessBuilder("sh", "-c", loop).start());
    }
  }

  @AfterEach
  void release() {
    spinners.forEach(Process::destroyForcibly);
  }

  @Test
  void no_run_is_invalid_and_nine_in_ten_are_valid() {
    var outcomes = new ArrayList<Outcome>();
    for (long seed = 1; seed <= SEEDS; seed++) {
      System.out.println("seed " + seed);
      systems(Trial.named("busy-machine").seed(seed).quiet())
          .forEach(one -> outcomes.add(outcome(one)));
    }

    assertThat(outcomes).doesNotContain(Outcome.INVALID);
    assertThat(10 * Collections.frequency(outcomes, Outcome.VALID))
        .as("%s", outcomes)
        .isGreaterThanOrEqualTo(9 * outcomes.size());
  }

  private static Outcome outcome(Trial trial) {
    Run run = trial.run();
    var codes = run.verdict().evidence().causes().stream().map(Gap::code).toList();
    System.out.printf("%s %s %s%n", run.outcome(), codes, run.directory());
    return run.outcome();
  }

  private static Stream<Trial> systems(Trial trial) {
    return Stream.of(
        LockTrials.fenced(trial.on(Clusters.processes("lock-fenced"))),
        RingTrials.atomic(trial.on(RingTrials.changing(Clusters.processes("ring-atomic")))),
        CommitTrials.correct(trial.on(Clusters.processes("2pc-durable")), "bank"),
        RaftTrials.correct(trial.on(Clusters.processes("raft"))),
        Forwarders.trial(trial).faults(dependenciesOf("app")).time(ofSeconds(20)),
        redis(trial));
  }

  private static Trial redis(Trial trial) {
    String options = "--bind ${host} --port ${port} --appendonly yes --appendfsync always";
    var client =
        Outcomes.standard()
            .reads("read")
            .connector(node ->
                Clients.set(
                    id -> call(node, redis -> redis.sadd("ids", "" + id)),
                    () ->
                        call(node, redis -> redis.smembers("ids")).stream()
                            .map(Long::valueOf)
                            .toList()));
    return trial
        .on(ProcessBackend.of(1, "redis-server", options.split(" ")).probe(Question.redis()))
        .workload(Sets.durable(client))
        .faults(Plan.everything())
        .time(ofSeconds(20));
  }

  private static <T> T call(Node node, Function<Jedis, T> request) {
    try (var redis = new Jedis(node.address().getHostString(), node.address().getPort())) {
      return request.apply(redis);
    }
  }
}
