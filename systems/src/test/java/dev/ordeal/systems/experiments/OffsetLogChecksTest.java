package dev.ordeal.systems.experiments;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.timeline.PassedCheck;
import dev.ordeal.checkers.logs.LogAnomaly;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.LogClient;
import dev.ordeal.workloads.OffsetLogs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that logs with offsets are checked between experiments. They are in the test, so no fault
 * affects them.
 */
@Tag("ci")
class OffsetLogChecksTest {
  @TempDir private Path folder;
  private final Map<String, List<Long>> logs = new HashMap<>();
  private final Map<String, Long> committed = new HashMap<>();

  /** Every member of the group reads every key. */
  private final class Session implements LogClient {
    private final LongPredicate isKept;
    private final Map<String, Long> positions = new TreeMap<>();

    Session(LongPredicate isKept) {
      this.isKept = isKept;
    }

    @Override
    public long send(String key, long value) {
      logs.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
      return logs.get(key).size() - 1L;
    }

    @Override
    public void seek(Map<String, Long> offsets) {
      positions.putAll(offsets);
    }

    @Override
    public void subscribe(List<String> keys) {
      keys.forEach(key -> positions.put(key, committed.getOrDefault(key, 0L)));
    }

    @Override
    public List<Entry> poll() {
      assertThat(positions).as("the positions of a consumer that polls").isNotEmpty();
      var entries = new ArrayList<Entry>();
      for (var position : positions.entrySet()) {
        List<Long> log = logs.getOrDefault(position.getKey(), List.of());
        for (int at = position.getValue().intValue(); at < log.size(); at++) {
          if (isKept.test(log.get(at))) {
            entries.add(new Entry(position.getKey(), at, log.get(at)));
          }
        }
        position.setValue((long) log.size());
      }
      return entries;
    }

    @Override
    public boolean commit(Map<String, Long> offsets) {
      committed.putAll(offsets);
      return true;
    }

    @Override
    public Map<String, Long> committed(List<String> keys) {
      return committed;
    }
  }

  private Run run(LongPredicate isKept) {
    var site = new Site(1, folder, folder.resolve("data"));
    try (Cluster open = Clusters.simulated(3, Systems.named("raft", Map.of())).open(site)) {
      return Trial.named("logs")
          .seed(1)
          .store(RunStore.at(folder.resolve("runs")).withoutReports())
          .quiet()
          .on(open)
          .workload(
              OffsetLogs.of(node -> Clients.offsetLog(new Session(isKept)))
                  .groups()
                  .allowing(LogAnomaly.ABORTED_READ))
          .allExperiments()
          .time(ofSeconds(30))
          .run();
    }
  }

  @Test
  void later_checks_do_not_read_from_the_beginning() {
    Run run = run(value -> true);

    History history = run.history();
    var checker = Checkers.named("offset-log-allowing-aborted-read").orElseThrow();
    assertThat(checker.check(history).validity()).isEqualTo(Validity.VALID);
    assertThat(run.verdict().anomalies()).isEmpty();
    List<PassedCheck> checks = PassedCheck.in(history);
    assertThat(checks).hasSizeGreaterThan(3);
    assertThat(
            history.stream()
                .filter(
                    op -> op.index() > checks.get(3).began() && op.index() < checks.get(3).ended())
                .filter(op -> op.f().equals("seek") && op.value() != null))
        .isNotEmpty()
        .noneMatch(op -> ((Map<?, ?>) op.value()).containsValue(0L));
  }

  @Test
  void a_lost_record_fails_the_experiment_in_which_it_was_sent() {
    Run run = run(value -> value != 1_000).assertAnomaly("lost-record");

    assertThat(run.experiments()).filteredOn(one -> one.status() == Status.FAILED).hasSize(1);
  }
}
