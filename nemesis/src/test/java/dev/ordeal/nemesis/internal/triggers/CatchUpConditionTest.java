package dev.ordeal.nemesis.internal.triggers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.nemesis.internal.triggers.CatchUpCondition.Swept;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatchUpConditionTest {
  private static final class Idle implements SimulatedNode {
    @Override
    public void start(SimulatedHost host) {}

    @Override
    public void receive(String source, Map<String, @Nullable Object> body) {}
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void the_disk_waits_only_for_a_fault_at_a_write(int writes, boolean waits, @TempDir Path folder) {
    var site = new Site(1, folder, folder.resolve("data"));
    var condition =
        new CatchUpCondition(
            "n2",
            List.of("n1", "n2"),
            false,
            writes,
            Swept.NOTHING,
            new CatchUpSweep(),
            Optional.empty());
    try (var cluster = SimulatedBackend.of(2, _ -> new Idle()).open(site)) {
      var watch = new Watch(InjectionId.NONE, (_, _) -> {});
      condition.watch(cluster, watch);
      watch.close();
    }
    assertThat(condition.holdsSteps()).isEqualTo(waits);
  }
}
