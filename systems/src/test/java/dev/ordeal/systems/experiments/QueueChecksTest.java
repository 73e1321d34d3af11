package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.workloads.Jobs;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a queue is drained and checked between experiments. It is in the test, so no fault
 * affects it.
 */
@Tag("ci")
class QueueChecksTest {
  @TempDir private Path folder;
  private final Queue<Long> queue = new ArrayDeque<>();
  private final List<Op> wrongAcks = new ArrayList<>();

  private Client client(LongPredicate isKept) {
    var last = new AtomicLong(-1);
    return Client.does(
            "enqueue",
            op -> {
              if (op.value() instanceof Long job && isKept.test(job)) {
                queue.add(job);
              }
            })
        .on(
            "dequeue",
            op -> {
              Long job = queue.poll();
              last.set(job == null ? -1 : job);
              return op.ok(job);
            })
        .does(
            "ack",
            op -> {
              if (!Long.valueOf(last.get()).equals(op.value())) {
                wrongAcks.add(op);
              }
            });
  }

  private Run run(double pace, LongPredicate isKept) {
    var site = new Site(1, folder, folder.resolve("data"));
    try (Cluster open = Clusters.simulated(3, Systems.named("raft", Map.of())).open(site)) {
      return Trial.named("queue")
          .seed(1)
          .store(RunStore.at(folder.resolve("runs")).withoutReports())
          .quiet()
          .on(open)
          .workload(Jobs.durable(node -> client(isKept)))
          .pace(pace)
          .allExperiments()
          .time(ofSeconds(30))
          .run();
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {1, 0.2})
  void each_check_drains_a_backlog(double pace) {
    Run run = run(pace, job -> true);

    History history = run.history();
    assertThat(run.verdict().anomalies()).isEmpty();

    assertThat(PassedCheck.in(history))
        .hasSizeGreaterThan(3)
        .allMatch(check ->
            history
                .oks("dequeue")
                .anyMatch(op ->
                    op.index() > check.began()
                        && op.index() < check.ended()
                        && op.value() != null));
    assertThat(wrongAcks).isEmpty();
  }

  @Test
  void a_lost_job_fails_the_check_that_follows() {
    Run run = run(1, job -> job != 1000).assertAnomaly("lost-job");

    History history = run.history();
    assertThat(FinalHeal.isTentative(history, FinalHeal.position(history).orElseThrow())).isTrue();
    assertThat(run.experiments()).filteredOn(one -> one.status() == Status.FAILED).hasSize(1);
  }
}
