package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Defect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the workloads for decisions, counters, sets, logs and jobs on in-memory services in virtual
 * time. Each service has a correct variant and a buggy one that misbehaves on every tenth update.
 */
class ServicesTest {
  private static final int BUG_PERIOD = 10;

  @TempDir private Path store;

  /** Returns a service of named counters. The buggy variant loses every tenth update. */
  private static Client.Connector counters(boolean isBuggy) {
    Map<Object, Long> counts = new HashMap<>();
    var changes = new ArrayList<Op>();
    return node ->
        op -> {
          var pair = (List<?>) op.value();
          if (op.f().equals("read")) {
            return op.ok(Arrays.asList(pair.get(0), counts.getOrDefault(pair.get(0), 0L)));
          }
          changes.add(op);
          if (!isBuggy || changes.size() % BUG_PERIOD > 0) {
            counts.merge(pair.get(0), op.f().equals("increment") ? 1L : -1L, Long::sum);
          }
          return op.ok();
        };
  }

  /** Returns a list service in which every function except {@code read} appends its input. */
  private static Client.Connector list(boolean isBuggy) {
    var elements = new ArrayList<Object>();
    return node ->
        op -> {
          if (op.f().equals("read")) {
            return op.ok(List.copyOf(elements));
          }
          elements.add(op.value());
          if (isBuggy && elements.size() % BUG_PERIOD == 0) {
            elements.remove(0);
          }
          return op.ok();
        };
  }

  /**
   * Returns a queue that removes each job on delivery. The buggy variant sometimes keeps the job.
   */
  private static Client.Connector jobs(boolean isBuggy) {
    var jobs = new ArrayList<Object>();
    var taken = new ArrayList<Object>();
    return node ->
        op -> {
          if (op.f().equals("enqueue")) {
            jobs.add(op.value());
          }
          if (!op.f().equals("dequeue")) {
            return op.ok();
          }
          if (jobs.isEmpty()) {
            return op.ok(null);
          }
          taken.add(jobs.get(0));
          return op.ok(isBuggy && taken.size() % BUG_PERIOD == 0 ? jobs.get(0) : jobs.remove(0));
        };
  }

  /** Returns a queue that delivers some jobs twice. The buggy variant also loses some jobs. */
  private static Client.Connector broker(boolean isBuggy) {
    var queue = jobs(true);
    return node -> {
      var client = queue.connect(node);
      return op -> {
        boolean isForgotten = op.f().equals("enqueue") && (Long) op.value() % BUG_PERIOD == 0;
        return isBuggy && isForgotten ? op.ok() : client.invoke(op);
      };
    };
  }

  /**
   * Returns a service in which the first proposal wins. The buggy variant sometimes forgets its
   * decisions.
   */
  private static Client.Connector decisions(boolean isBuggy) {
    Map<Object, Object> decided = new HashMap<>();
    var invoked = new ArrayList<Op>();
    return node ->
        op -> {
          invoked.add(op);
          var pair = (List<?>) op.value();
          if (isBuggy && invoked.size() % BUG_PERIOD == 0) {
            decided.clear();
          }
          decided.putIfAbsent(pair.get(0), pair.get(1));
          return op.ok(List.of(pair.get(0), decided.get(pair.get(0))));
        };
  }

  static Stream<Arguments> guarantees() {
    return Stream.of(
        guarantee("changed-decision", buggy -> Decisions.of(decisions(buggy))),
        guarantee("lost-increment", buggy -> Counters.of(counters(buggy)).named().exact()),
        guarantee("lost-increment", buggy -> Counters.of(counters(buggy)).named().durable()),
        guarantee("lost-element", buggy -> Sets.durable(list(buggy))),
        guarantee("lost-append", buggy -> Logs.durable(list(buggy))),
        guarantee("taken-twice", buggy -> Jobs.once(jobs(buggy))),
        guarantee("lost-job", buggy -> Jobs.durable(broker(buggy))));
  }

  private static Arguments guarantee(String anomaly, Function<Boolean, Workload> workload) {
    return arguments(anomaly, workload);
  }

  @ParameterizedTest
  @MethodSource("guarantees")
  void the_correct_service_is_valid_and_the_buggy_one_shows_its_anomaly(
      String anomaly, Function<Boolean, Workload> workload) {
    run(workload.apply(false)).assertValid();
    var buggy = workload.apply(true);
    var run = run(buggy).assertAnomaly(anomaly);
    var again = Checkers.named(buggy.checkerName()).orElseThrow().check(run.history());
    assertThat(again.anomalies()).as("judged again, by name").isNotEmpty();
    assertThat(again.anomalies().get(0).name()).isEqualTo(anomaly);
  }

  private Run run(Workload workload) {
    return Trial.named(workload.name())
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(1, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(workload)
        .time(Duration.ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }
}
