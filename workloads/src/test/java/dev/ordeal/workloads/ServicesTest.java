package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Flaw;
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
  private static final int FLAW = 10;

  @TempDir private Path store;

  /** Returns a service of named counters. The buggy variant loses every tenth update. */
  private static Client.Connector counters(boolean isFlawed) {
    Map<Object, Long> counts = new HashMap<>();
    var changes = new ArrayList<Op>();
    return node ->
        op -> {
          var pair = (List<?>) op.value();
          if (op.f().equals("read")) {
            return op.ok(Arrays.asList(pair.get(0), counts.getOrDefault(pair.get(0), 0L)));
          }
          changes.add(op);
          if (!isFlawed || changes.size() % FLAW > 0) {
            counts.merge(pair.get(0), op.f().equals("increment") ? 1L : -1L, Long::sum);
          }
          return op.ok();
        };
  }

  /** Returns a list service in which every function except {@code read} appends its input. */
  private static Client.Connector list(boolean isFlawed) {
    var elements = new ArrayList<Object>();
    return node ->
        op -> {
          if (op.f().equals("read")) {
            return op.ok(List.copyOf(elements));
          }
          elements.add(op.value());
          if (isFlawed && elements.size() % FLAW == 0) {
            elements.remove(0);
          }
          return op.ok();
        };
  }

  /**
   * Returns a queue that removes each job on delivery. The buggy variant sometimes keeps the job.
   */
  private static Client.Connector jobs(boolean isFlawed) {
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
          return op.ok(isFlawed && taken.size() % FLAW == 0 ? jobs.get(0) : jobs.remove(0));
        };
  }

  /** Returns a queue that delivers some jobs twice. The buggy variant also loses some jobs. */
  private static Client.Connector broker(boolean isFlawed) {
    var queue = jobs(true);
    return node -> {
      var client = queue.connect(node);
      return op -> {
        boolean isForgotten = op.f().equals("enqueue") && (Long) op.value() % FLAW == 0;
        return isFlawed && isForgotten ? op.ok() : client.invoke(op);
      };
    };
  }

  /**
   * Returns a service in which the first proposal wins. The buggy variant sometimes forgets its
   * decisions.
   */
  private static Client.Connector decisions(boolean isFlawed) {
    Map<Object, Object> decided = new HashMap<>();
    var asked = new ArrayList<Op>();
    return node ->
        op -> {
          asked.add(op);
          var pair = (List<?>) op.value();
          if (isFlawed && asked.size() % FLAW == 0) {
            decided.clear();
          }
          decided.putIfAbsent(pair.get(0), pair.get(1));
          return op.ok(List.of(pair.get(0), decided.get(pair.get(0))));
        };
  }

  static Stream<Arguments> promises() {
    return Stream.of(
        promise("changed-decision", flawed -> Decisions.of(decisions(flawed))),
        promise("lost-increment", flawed -> Counters.of(counters(flawed)).named().exact()),
        promise("lost-increment", flawed -> Counters.of(counters(flawed)).named().durable()),
        promise("lost-element", flawed -> Sets.durable(list(flawed))),
        promise("lost-append", flawed -> Logs.durable(list(flawed))),
        promise("taken-twice", flawed -> Jobs.once(jobs(flawed))),
        promise("lost-job", flawed -> Jobs.durable(broker(flawed))));
  }

  private static Arguments promise(String anomaly, Function<Boolean, Workload> workload) {
    return arguments(anomaly, workload);
  }

  @ParameterizedTest
  @MethodSource("promises")
  void the_sound_service_is_acquitted_and_the_flawed_one_convicted_of(
      String anomaly, Function<Boolean, Workload> workload) {
    run(workload.apply(false)).assertValid();
    var flawed = workload.apply(true);
    var run = run(flawed).assertAnomaly(anomaly);
    var again = Checkers.named(flawed.checkerName()).orElseThrow().check(run.history());
    assertThat(again.anomalies()).as("judged again, by name").isNotEmpty();
    assertThat(again.anomalies().get(0).name()).isEqualTo(anomaly);
  }

  private Run run(Workload workload) {
    return Trial.named(workload.name())
        .on(SimulatedBackend.of(1, name -> new LockNode(MemoryLock.withoutLease(Flaw.NONE))))
        .workload(workload)
        .time(Duration.ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }
}
