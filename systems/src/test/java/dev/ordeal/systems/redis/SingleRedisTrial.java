package dev.ordeal.systems.redis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.workloads.Locks;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.exceptions.JedisException;

/** Tests that the lock of {@link RedisLockTrial} is correct on a single Redis that syncs. */
@RequiresRedis
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class SingleRedisTrial {
  private final RedisLockTrial two = new RedisLockTrial();
  private final Failover redis = two.redis;
  private final Set<String> crashed = ConcurrentHashMap.newKeySet();

  @Test
  void one_redis_that_syncs_keeps_its_holder(Trial trial) {
    RealNodes.assertValid(correct(trial));
  }

  /** On a busy machine, few handovers are prompt, and the run goes on until it has its evidence. */
  private Trial correct(Trial trial) {
    return trial
        .on(
            ProcessBackend.of(1, this::syncing)
                .readyWhen(redis::enrol)
                .leader(redis::primary)
                .probe(Question.redis()))
        .setup(nodes -> crashed.clear())
        .workload(Locks.exclusive(this::withoutExpiry))
        .faults(kill(leader()).every(ofSeconds(10)).lasting(ofMillis(300)))
        .time(ofSeconds(40));
  }

  private List<String> syncing(NodePlace place) {
    var sync = Stream.of("--appendonly", "yes", "--appendfsync", "always");
    return Stream.concat(two.command(place).stream(), sync).toList();
  }

  /**
   * Returns a client whose lock does not expire, because a hold may last any time on a slow
   * machine. Instead, the other clients revoke the lock of a process that has crashed.
   */
  private Client withoutExpiry(Node node) {
    var lock = new RedisLock(redis, ofDays(1));
    Client plain = RedisLockTrial.client(lock);
    return op -> {
      try {
        if (op.f().equals("acquire")) {
          crashed.forEach(lock::revoke);
        }
      } catch (JedisException unreachable) {
        return op.fail("unreachable");
      }
      try {
        return plain.invoke(op);
      } catch (JedisException indeterminate) {
        crashed.add("p" + op.process());
        return op.info(indeterminate.toString());
      }
    };
  }
}
