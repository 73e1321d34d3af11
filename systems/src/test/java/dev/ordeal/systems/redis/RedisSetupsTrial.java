package dev.ordeal.systems.redis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.harness.junit.RequiresContainers;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.workloads.Locks;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the lock of {@link RedisLockTrial} in containers. Also tests that the lock is correct on a
 * single Redis that calls fsync before it responds.
 */
@RequiresRedis
@ExtendWith(OrdealExtension.class)
class RedisSetupsTrial {
  private final RedisLockTrial two = new RedisLockTrial();
  private final Failover redis = two.redis;

  private Backend containers(String image) {
    return ContainerBackend.of(2, image)
        .port(6379)
        .command(two::command)
        .readyWhen(redis::enrol)
        .leader(redis::primary)
        .probe(Question.redis());
  }

  @Test
  void one_redis_that_syncs_keeps_its_holder(Trial trial) {
    RealNodes.assertValid(correct(trial));
  }

  @Test
  @Tag("long")
  @RequiresContainers
  void in_containers_it_loses_its_holder_as_well(Trial trial) {
    var contained = two.trial(trial.on(containers(RedisImage.name())));
    RealNodes.assertAnomaly(contained, "mutual-exclusion");
  }

  private Trial correct(Trial trial) {
    return trial
        .on(
            ProcessBackend.of(1, this::syncing)
                .readyWhen(redis::enrol)
                .leader(redis::primary)
                .probe(Question.redis()))
        .workload(Locks.exclusive(this::longTimeoutClient))
        .faults(kill(leader()).every(ofSeconds(2)).lasting(ofMillis(300)))
        .time(ofSeconds(6));
  }

  private List<String> syncing(NodePlace place) {
    var sync = Stream.of("--appendonly", "yes", "--appendfsync", "always");
    return Stream.concat(two.command(place).stream(), sync).toList();
  }

  /**
   * Returns a client whose lock outlasts a hold across all the kills. If it is abandoned after a
   * kill, it expires within the recovery time.
   */
  private Client longTimeoutClient(Node node) {
    return RedisLockTrial.client(new RedisLock(redis, ofSeconds(16)));
  }
}
