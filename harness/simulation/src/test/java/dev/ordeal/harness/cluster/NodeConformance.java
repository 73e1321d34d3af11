package dev.ordeal.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Adds the tests of the faults that need a node on this machine: stalls and CPU starvation. */
public abstract class NodeConformance extends LifecycleConformance {

  @Test
  void a_stalled_node_responds_only_after_it_is_released() throws Exception {
    var jvms = cluster.capability(Jvms.class).orElseThrow();
    assumeThat(jvms.obstacle(Jvms.Deed.STALL, n2)).isEmpty();
    var held = jvms.stall(n2);
    assertThat(processes().alive(n2)).isTrue();
    var hanging = on.begin(n2, Map.of("type", "put", "key", "k", "value", 7), LONG);
    for (int round = 0; round < 10; round++) {
      assertThat(on.responds(n1)).isTrue();
    }
    assertThat(hanging.toCompletableFuture()).isNotDone();
    held.release();
    held.release();
    assertThat(on.await(hanging)).containsEntry("type", "put_ok");
    jvms.stall(n2).release();
    assertThat(on.responds(n2)).isTrue();
  }

  @Test
  void a_stalled_node_can_be_killed() throws Exception {
    var jvms = cluster.capability(Jvms.class).orElseThrow();
    assumeThat(jvms.obstacle(Jvms.Deed.STALL, n2)).isEmpty();
    var held = jvms.stall(n2);
    processes().kill(n2);
    assertThat(processes().alive(n2)).isFalse();
    held.release();
    processes().start(n2);
    assertThat(on.responds(n2)).isTrue();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs signals")
  void a_cpu_starved_node_responds_across_restarts() throws Exception {
    var pressure = cluster.capability(Pressure.class).orElseThrow();
    assertThat(pressure.obstacle(Pressure.Resource.CPU, n1)).isEmpty();
    var pressed = pressure.press(n1, Pressure.Resource.CPU, 0.5);
    assertThat(on.responds(n1)).isTrue();
    processes().kill(n1);
    processes().start(n1);
    assertThat(on.responds(n1)).isTrue();
    pressed.lift();
    pressed.lift();
    assertThat(on.responds(n1)).isTrue();
    assertThat(on.responds(n2)).isTrue();
  }
}
