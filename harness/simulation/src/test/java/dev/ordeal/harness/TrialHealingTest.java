package dev.ordeal.harness;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.sequence;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.trials.AlternatingFaults;
import dev.ordeal.harness.trials.OddBackend;
import dev.ordeal.harness.trials.OnePlan;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.harness.trials.Witness;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.run.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that faults are healed and the heal is recorded in the history however the main phase ends,
 * and that the final phase starts only after the heal.
 */
class TrialHealingTest {
  private static final Generator BROKEN =
      context -> {
        throw new IllegalStateException("this generator is broken");
      };

  @TempDir private Path store;
  private final Witness witness = new Witness();

  @AfterEach
  void clear_the_interrupt_flag() {
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void the_final_phase_begins_after_the_heal_and_no_main_operation_does() {
    for (long seed = 0; seed < 10; seed++) {
      var history =
          trial().seed(seed).faults(new AlternatingFaults()).workload(workAndEnd()).run().history();
      var marks = marks(history);
      assertThat(marks)
          .as("seed %d", seed)
          .extracting(Op::type)
          .containsExactly(Op.Type.INVOKE, Op.Type.INFO);
      int begun = marks.get(0).index();
      int healed = marks.get(1).index();
      assertThat(history.clientOps().filter(op -> op.f().equals("work")))
          .isNotEmpty()
          .filteredOn(op -> op.type() == Op.Type.INVOKE)
          .allSatisfy(op -> assertThat(op.index()).isLessThan(begun));
      assertThat(history.clientOps().filter(op -> op.f().equals("end")))
          .hasSize(10)
          .allSatisfy(op -> assertThat(op.index()).isGreaterThan(healed));
    }
  }

  @Test
  void a_trial_without_faults_has_the_mark_as_well() {
    assertThat(marks(trial().run().history())).hasSize(2);
  }

  @Test
  void a_fault_that_is_active_at_the_time_limit_is_healed() {
    var folder = trial().store().create("register", Instant.now());
    try (var cluster = Registers.backend().open(new Site(7, folder.logs(), folder.data()))) {
      var faults = new AlternatingFaults();
      var run = trial().on(cluster, folder).faults(faults).time(Duration.ofMillis(150)).run();
      assertThat(faults.done()).containsSubsequence("cut", "mend", "kill", "heal");
      assertThat(faults.done()).doesNotContain("start");
      var processes = cluster.capability(Processes.class).orElseThrow();
      assertThat(cluster.nodes()).allMatch(processes::alive);
      var reads = run.history().stream().skip(marks(run.history()).get(1).index());
      assertThat(reads.filter(op -> op.type() == Op.Type.OK)).as("all answer").hasSize(5);
    }
  }

  @Test
  void the_heal_is_recorded_even_if_the_main_phase_throws() {
    var faults = new AlternatingFaults();
    var work = invoke("work").repeat().stagger(Duration.ofMillis(5));
    var broken = workload(sequence(work.limit(40), BROKEN), invoke("end"));
    assertThatThrownBy(() -> trial().faults(faults).workload(broken).run())
        .isInstanceOf(HarnessFailure.class);
    assertThat(faults.done()).contains("cut").endsWith("heal");
    var history = witness.stored().history();
    assertThat(marks(history)).hasSize(2);
    assertThat(history.clientOps()).noneMatch(op -> op.f().equals("end"));
  }

  @Test
  void the_heal_is_recorded_even_if_the_trial_is_interrupted() {
    var faults = new AlternatingFaults();
    var backend = OddBackend.counting(Registers.backend());
    Client hasty =
        op -> {
          if (faults.done().contains("kill")) {
            Thread.currentThread().interrupt();
          }
          return op.ok();
        };
    var interrupted = workload(node -> hasty, work(), invoke("end"));
    assertThatThrownBy(() -> trial().on(backend).faults(faults).workload(interrupted).run())
        .isInstanceOf(HarnessFailure.class)
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).as("the caller learns that it was interrupted").isTrue();
    assertThat(faults.done()).endsWith("heal");
    assertThat(marks(witness.stored().history())).hasSize(2);
    assertThat(backend.closed()).isEqualTo(1);
    assertThat(witness.conclusion().outcome()).isEqualTo(Outcome.HARNESS_FAILURE);
  }

  @Test
  void in_real_time_too_an_interrupted_trial_heals_and_ends() throws InterruptedException {
    var plan = OnePlan.healing(number -> {});
    var working = new CountDownLatch(20);
    Client client =
        op -> {
          working.countDown();
          return op.ok();
        };
    var backend = OddBackend.without(VirtualTime.class, Registers.backend());
    var trial =
        trial()
            .on(backend)
            .faults(plan)
            .time(Duration.ofMinutes(10))
            .workload(workload(node -> client, work(), invoke("end")));
    var failure = new AtomicReference<Throwable>();
    var runner = new Thread(trial::run, "trial");
    runner.setUncaughtExceptionHandler((thread, thrown) -> failure.set(thrown));
    runner.start();
    assertThat(working.await(30, TimeUnit.SECONDS)).isTrue();
    runner.interrupt();
    runner.join(30_000);
    assertThat(runner.isAlive()).isFalse();
    assertThat(failure.get()).isInstanceOf(HarnessFailure.class);
    assertThat(plan.healings()).isPositive();
    assertThat(backend.closed()).isEqualTo(1);
    assertThat(marks(witness.stored().history())).hasSize(2);
  }

  @Test
  void a_healing_that_fails_once_is_tried_again() {
    var plan =
        OnePlan.healing(number -> {
          if (number == 1) {
            throw new IllegalStateException("the wrench slipped");
          }
        });
    var run = trial().faults(plan).run().assertValid();
    assertThat(marks(run.history())).hasSize(4);
    assertThat(marks(run.history()).get(1).value())
        .isEqualTo(Map.of("failed", "IllegalStateException: the wrench slipped"));
  }

  @Test
  void an_outage_after_a_failed_heal_is_no_violation() {
    var plan =
        OnePlan.healing(number -> {
          throw new IllegalStateException("n2 does not start");
        });
    assertThatThrownBy(() -> trial().faults(plan).workload(workAndEnd()).run())
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("the nemesis could not heal")
        .hasMessageContaining("n2 does not start");
    assertThat(witness.stored().history().clientOps()).noneMatch(op -> op.f().equals("end"));
  }

  @Test
  void a_violation_is_reported_even_if_the_heal_fails() {
    var plan =
        OnePlan.healing(number -> {
          throw new IllegalStateException("n2 does not start");
        });
    var run = trial().on(Registers.brokenBackend()).faults(plan).run();
    run.assertAnomaly("stale-read");
    assertThat(run.text()).contains("n2 does not start");
  }

  @Test
  void unfinished_work_is_no_violation_if_the_final_phase_throws() {
    Client client = Client.on("acquire", op -> op.fail("held")).on("release", op -> op.ok());
    var broken =
        new Workload(
            "lock",
            node -> client,
            invoke("acquire"),
            sequence(eachProcess(invoke("acquire")), BROKEN),
            "lock-exclusive",
            LockCheckers.exclusive());
    assertThatThrownBy(() -> trial().workload(broken).run())
        .isInstanceOf(HarnessFailure.class)
        .hasMessageContaining("this generator is broken");
    assertThat(marks(witness.stored().history())).as("one mark for each healing").hasSize(4);
  }

  private Trial trial() {
    return Registers.trial(store).observed(witness);
  }

  private static List<Op> marks(History history) {
    return history.stream().filter(op -> op.isNemesis() && op.f().equals("heal")).toList();
  }

  private static Generator work() {
    return invoke("work").repeat().stagger(Duration.ofMillis(5));
  }

  private static Workload workAndEnd() {
    return workload(work(), eachProcess(invoke("end")));
  }

  private static Workload workload(Generator main, Generator end) {
    return workload(node -> op -> op.ok(), main, end);
  }

  private static Workload workload(Client.Connector connector, Generator main, Generator end) {
    return new Workload("any", connector, main, end, "none", history -> Verdict.valid());
  }
}
