package dev.ordeal.systems.redis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.all;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.workloads.Sets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testcontainers.containers.GenericContainer;
import redis.clients.jedis.Jedis;

/** Kills a Redis that syncs each write, but to a tmpfs. */
@Tag("ci")
@RequiresRedis
@RequiresContainers
@ExtendWith(OrdealExtension.class)
class TmpfsTrial {
  private static GenericContainer<?> redis() {
    var container = new GenericContainer<>(RedisImage.name());
    container.setCommand("redis-server --protected-mode no --appendonly yes --appendfsync always");
    container.addExposedPort(6379);
    container.setTmpFsMapping(Map.of("/data", "rw"));
    return container;
  }

  private static Client client(Node node) {
    return op -> {
      try (var redis = new Jedis(node.hostPort().host(), node.hostPort().port())) {
        if (op.f().equals("read")) {
          return op.ok(redis.smembers("set").stream().map(Long::valueOf).toList());
        }
        redis.sadd("set", String.valueOf(op.value()));
        return op.ok();
      }
    };
  }

  private static void assertMountIsNamed(Trial trial, GenericContainer<?> container) {
    Run run =
        trial
            .on(Stack.of(Service.container("db", container)))
            .workload(Sets.durable(TmpfsTrial::client))
            .faults(kill(all()).once(ofMillis(200)).after(ofSeconds(3)))
            .time(ofSeconds(5))
            .recovery(ofSeconds(5))
            .run();
    run.assertAnomaly("lost-element");
    assertThat(run.text()).containsOnlyOnce("tmpfs at db:/data");
  }

  @Test
  void the_failure_names_the_mount(Trial trial) {
    assertMountIsNamed(trial, redis());
  }

  @Test
  void the_failure_names_the_mount_of_a_running_container(Trial trial) {
    try (var container = redis()) {
      container.start();
      assertMountIsNamed(trial, container);
    }
  }
}
