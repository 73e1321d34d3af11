package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.cluster.Logs;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.harness.trials.AlternatingFaults;
import dev.ordeal.harness.trials.NoBackend;
import dev.ordeal.harness.trials.OnePlan;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.harness.trials.Witness;
import dev.ordeal.history.Op;
import dev.ordeal.results.StoredRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a run in memory equals a stored run, emits nothing, and can be stored later. */
@Timeout(120)
class UnstoredRunsTest {
  @TempDir private Path store;

  private Trial trialWithFaults(long seed) {
    var backend = seed % 2 == 0 ? Registers.backend() : Registers.brokenBackend();
    return Registers.trial(store)
        .on(backend.role("home", "n1"))
        .seed(seed)
        .faults(new AlternatingFaults())
        .time(Duration.ofMillis(600));
  }

  private static List<Op> ops(Run run) {
    return run.history().stream().toList();
  }

  @Test
  void parallel_unstored_runs_have_the_histories_and_verdicts_of_stored_runs() {
    var runs =
        LongStream.range(0, 6).parallel().mapToObj(this::trialWithFaults).map(UnstoredRuns::run);
    for (Run run : runs.toList()) {
      long seed = run.trial().seed();
      var stored = trialWithFaults(seed).run();
      assertThat(ops(run)).as("seed %d", seed).isEqualTo(ops(stored));
      assertThat(run.verdict().anomalies()).isEqualTo(stored.verdict().anomalies());
      assertThat(run.verdict().evidence()).isEqualTo(stored.verdict().evidence());
      assertThat(run.outcome()).isEqualTo(stored.outcome());
      assertThat(run.verdict().anomalies().isEmpty()).isEqualTo(seed % 2 == 0);
    }
  }

  @Test
  void nothing_is_written_and_no_observer_is_notified() {
    var observer = new Witness();
    var run = UnstoredRuns.run(trialWithFaults(1).observed(observer));
    assertThatThrownBy(run::assertValid)
        .isInstanceOf(ViolationError.class)
        .hasMessageContaining(run.verdict().anomalies().get(0).name());
    assertThatThrownBy(run::directory).hasMessageContaining("UnstoredRuns.store");
    assertThat(store).isEmptyDirectory();
    assertThat(Site.withoutFiles(1).logs()).doesNotExist();
    assertThat(observer.directories()).isEmpty();
    assertThat(observer.runs()).isEmpty();
  }

  @Test
  void a_run_that_is_stored_later_opens_like_an_ordinary_run() throws IOException {
    var run = UnstoredRuns.store(UnstoredRuns.run(trialWithFaults(1)));
    var opened = StoredRun.open(run.directory());
    var ordinary = trialWithFaults(1).run().directory();
    assertThat(run.directory().resolve("history.jsonl"))
        .hasSameBinaryContentAs(ordinary.resolve("history.jsonl"));
    assertThat(opened.conclusion().orElseThrow().outcome()).isEqualTo(run.outcome());
    assertThat(opened.info().cluster()).isEqualTo(StoredRun.open(ordinary).info().cluster());
    assertThat(Files.readString(run.directory().resolve("verdict.txt"))).contains(run.text());
    assertThat(run.directory().resolve("data")).doesNotExist();
    assertThatThrownBy(() -> UnstoredRuns.store(run)).hasMessageContaining("already stored");
  }

  @Test
  void logs_can_still_be_followed() {
    var lines = new ArrayList<String>();
    var follow =
        OnePlan.doing(cluster ->
            cluster
                .capability(Logs.class)
                .orElseThrow()
                .follow(cluster.nodes().get(0), lines::add));
    var _ = UnstoredRuns.run(receiving(host -> host.log("received")).faults(follow));
    assertThat(lines).contains("received");
  }

  @Test
  void a_node_that_cannot_start_is_a_setup_failure() {
    var trial =
        trialWithFaults(0)
            .on(
                SimulatedBackend.of(
                    1,
                    name -> {
                      throw new IllegalStateException("no program");
                    }));
    assertThatThrownBy(() -> UnstoredRuns.run(trial))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("no program");
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void a_backend_that_is_not_simulated_is_rejected_before_it_opens() {
    var trial = trialWithFaults(0).on(new NoBackend(new IllegalStateException("opened")));
    assertThatThrownBy(() -> UnstoredRuns.run(trial))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("simulated");
  }

  @Test
  void a_hang_is_caught() {
    var trial = receiving(host -> block()).stepTimeout(Duration.ofMillis(300));
    assertThatThrownBy(() -> UnstoredRuns.run(trial))
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("made no progress");
  }

  @Test
  void an_interrupt_ends_the_run() throws Exception {
    var running = new CountDownLatch(1);
    var trial = receiving(host -> running.countDown()).time(Duration.ofDays(1));
    var task =
        new FutureTask<>(() -> {
          assertThatThrownBy(() -> UnstoredRuns.run(trial))
              .isInstanceOf(HarnessFailure.class)
              .hasCauseInstanceOf(InterruptedException.class);
          return Thread.interrupted();
        });
    var thread = new Thread(task);
    thread.start();
    running.await();
    thread.interrupt();
    assertThat(task.get()).as("the interrupt is kept").isTrue();
  }

  private static void block() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns a trial of one node, which runs the action on each request and never responds. */
  private Trial receiving(Consumer<SimulatedHost> action) {
    class Silent implements SimulatedNode {
      private Runnable receive = () -> {};

      @Override
      public void start(SimulatedHost host) {
        receive = () -> action.accept(host);
      }

      @Override
      public void receive(String src, Map<String, @Nullable Object> body) {
        receive.run();
      }
    }
    return Registers.trial(store).on(SimulatedBackend.of(1, name -> new Silent()));
  }
}
