package dev.ordeal.runner;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.checkers.ExperimentResult.Status;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the experiments of a service that declares {@link Service#mayLoseWrites}. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class LossWindowTest {
  private static final Duration WINDOW = ofSeconds(2);

  @Test
  void the_service_is_killed_only_when_no_write_is_recent(Trial trial) {
    Service app = Warehouses.app(Warehouses.BOOKS).mayLoseWrites(WINDOW);

    Run run =
        Warehouses.trial(trial, Warehouses.BOOKS)
            .on(Stack.of(app))
            .exclude("app->*", "only the kill is of interest")
            .exclude("app: pause*", "only the kill is of interest")
            .exclude("app: stop*", "only the kill is of interest")
            .run()
            .assertValid();

    assertThat(run.experiments())
        .filteredOn(one -> one.status() == Status.PASSED && one.name().contains("kill"))
        .extracting(ExperimentResult::name)
        .containsExactly("app: kill");
    List<Op> beforeKill = run.history().stream().takeWhile(op -> !op.f().equals("kill")).toList();
    long lastWrite =
        beforeKill.stream()
            .filter(op -> op.f().equals("order") && op.type() == Op.Type.OK)
            .mapToLong(Op::time)
            .max()
            .orElseThrow();
    long kill = run.history().get(beforeKill.size()).time();
    assertThat(Duration.ofNanos(kill - lastWrite)).isGreaterThanOrEqualTo(WINDOW);
  }
}
