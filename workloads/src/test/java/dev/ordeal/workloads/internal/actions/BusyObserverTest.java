package dev.ordeal.workloads.internal.actions;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BusyObserverTest {
  private static final Declaration ROWS = new Declaration("rows", Rule.EXACTLY_ONCE, "order");

  private volatile boolean isOver;

  @Test
  @Tag("ci")
  void the_default_timeout_of_an_observer_is_longer_on_a_busy_machine() throws Exception {
    var order = new ActionKind(Flows.Kind.plain("order"), node -> op -> op.ok(), 50, false);
    var connector =
        new ActionConnector(List.of(order), Map.of(ROWS, node -> readSlowly()), Optional.empty());

    try (var client = connector.connect(null)) {
      Op result = client.invoke(ROWS.invocation(Duration.ZERO));

      assumeTrue(CpuShare.isBusy(), "the JVM has more processors than it reports");
      assertThat(result.type()).as("%s", result).isEqualTo(Op.Type.OK);
    } finally {
      isOver = true;
    }
  }

  /** Takes longer than the default of 5 s, and occupies all processors shortly before that. */
  private List<Long> readSlowly() throws InterruptedException {
    long start = System.nanoTime() + ofMillis(4_500).toNanos();
    for (int i = 0; i < 8 * Runtime.getRuntime().availableProcessors(); i++) {
      new Thread(() -> computeFrom(start)).start();
    }
    Thread.sleep(5_400);
    return List.of();
  }

  private void computeFrom(long start) {
    while (!isOver) {
      LockSupport.parkNanos(start - System.nanoTime());
    }
  }
}
