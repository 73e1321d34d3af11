package dev.ordeal.systems.demo;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.internal.containers.engine.Engine;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.results.internal.environment.Setting;
import dev.ordeal.systems.WholeMachine;
import dev.ordeal.systems.reference.ReferenceSystem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs each {@link Scenario} once in every build: in containers, or as processes if there is no
 * container engine.
 */
@ExtendWith({OrdealExtension.class, WholeMachine.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CoreTrial {
  private final List<Result> results = new ArrayList<>();
  private final Optional<String> whyProcesses =
      switch (Setting.CONTAINERS.find().orElse("auto")) {
        case "required" -> Optional.empty();
        case "off" -> Optional.of("The setting ordeal.containers is off.");
        default -> Engine.problem();
      };

  @Test
  void buggy_lock(Trial trial) {
    run(Scenario.BUGGY_LOCK, trial);
  }

  @Test
  void correct_lock(Trial trial) {
    run(Scenario.CORRECT_LOCK, trial);
  }

  @Test
  void buggy_ring(Trial trial) {
    run(Scenario.BUGGY_RING, trial);
  }

  @Test
  void correct_ring(Trial trial) {
    run(Scenario.CORRECT_RING, trial);
  }

  @Test
  void buggy_2pc(Trial trial) {
    run(Scenario.BUGGY_2PC, trial);
  }

  @Test
  void correct_2pc(Trial trial) {
    run(Scenario.CORRECT_2PC, trial);
  }

  private void run(Scenario scenario, Trial trial) {
    Result result =
        scenario.run(
            trial,
            whyProcesses.isEmpty() ? ReferenceSystem::containers : ReferenceSystem::processes);
    results.add(result);
    result.assertExpected();
  }

  @AfterAll
  void report() {
    String backend = whyProcesses.isEmpty() ? "containers" : "processes";
    String text =
        whyProcesses
                .map("These trials ran as processes, not in containers. %s%n"::formatted)
                .orElse("")
            + VerdictTable.of(results, backend, Path.of("").toAbsolutePath().getParent());
    System.out.print(text);
  }
}
