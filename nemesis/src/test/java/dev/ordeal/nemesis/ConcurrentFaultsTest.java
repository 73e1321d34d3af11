package dev.ordeal.nemesis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Targets.named;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the scheduling of faults on real nodes, above all while a slow restart is in progress. The
 * tests delay a restart until an event appears in the history, so they do not depend on timing.
 */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ConcurrentFaultsTest {
  private static final Fault CUT = partition(Shape.CLIENTS, Cut.REFUSE).withoutTraffic();

  @TempDir private Path folder;

  @Test
  void a_heal_does_not_wait_for_a_restart() {
    var plan =
        Plan.together(
            kill(named("n1")).once(ofMillis(1)), CUT.once(ofMillis(200)).after(ofMillis(100)));

    var history = run(plan, () -> has("heal-partition", Op.Type.INFO), () -> true);

    Op restart = first(history, "restart", Op.Type.INFO);
    assertThat(first(history, "heal-partition", Op.Type.INFO).index()).isLessThan(restart.index());
    assertThat(history.f(history.partner(restart.index()))).isEqualTo("restart");
    assertThat(restart.value()).isEqualTo(Map.of("nodes", List.of("n1"), "id", "kill n1 #1.1"));
  }

  @Test
  void turns_that_pass_during_a_restart_are_recorded_as_skipped() {
    var plan = kill(named("n1")).every(ofMillis(200)).lasting(ofMillis(1)).after(Duration.ZERO);
    var history = run(plan.during(ofMillis(300)), () -> has("skip", Op.Type.INFO), () -> true);

    assertThat(first(history, "skip", Op.Type.INVOKE).value())
        .isEqualTo(Map.of("id", "kill n1 #2", "fault", "kill"));
  }

  @Test
  void a_plan_waits_for_the_first_success_unless_it_starts_immediately() {
    var plan =
        Plan.together(kill(named("n1")).once(ofMillis(1)), Plan.immediately(CUT.once(ofMillis(1))));

    var history = run(plan, () -> true, () -> has("heal-partition", Op.Type.INFO));

    assertThat(first(history, "kill", Op.Type.INVOKE).index())
        .isGreaterThan(first(history, "ping", Op.Type.OK).index());
  }

  /** Runs a trial of one node that ends when the first restart has completed. */
  private History run(Plan plan, BooleanSupplier mayRestart, BooleanSupplier succeeds) {
    var echo =
        JavaCommand.of(EchoNode.class)
            .arguments(place -> List.of(place.listen().toString(), place.data()));
    var pings =
        new Workload(
            "pings",
            node ->
                op ->
                    succeeds.getAsBoolean()
                        ? op.ok(has("restart", Op.Type.INFO))
                        : op.fail("not yet"),
            Generators.invoke("ping")
                .repeat()
                .stagger(ofMillis(50))
                .stopWhen(op -> Boolean.TRUE.equals(op.value())),
            Generators.nothing(),
            "none",
            history -> Verdict.valid());
    return Trial.named("concurrent")
        .on(
            ProcessBackend.of(1, echo)
                .readyWhen(node -> !has("kill", Op.Type.INVOKE) || mayRestart.getAsBoolean()))
        .workload(pings)
        .faults(plan)
        .time(ofMinutes(1))
        .store(RunStore.at(folder).withoutReports())
        .quiet()
        .run()
        .history();
  }

  private boolean has(String f, Op.Type type) {
    return RunStore.at(folder).runs().stream()
        .flatMap(run -> ops(StoredRun.open(run).history(), f, type))
        .findAny()
        .isPresent();
  }

  private static Op first(History history, String f, Op.Type type) {
    return ops(history, f, type).findFirst().orElseThrow();
  }

  private static Stream<Op> ops(History history, String f, Op.Type type) {
    return history.stream().filter(op -> op.f().equals(f) && op.type() == type);
  }
}
