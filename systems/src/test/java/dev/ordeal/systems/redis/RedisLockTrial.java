package dev.ordeal.systems.redis;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.pair;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.NodePlace;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.systems.RealNodes;
import dev.ordeal.workloads.Locks;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@RequiresRedis
@Tag("ci")
class RedisLockTrial {
  final Failover redis = new Failover();
  @RegisterExtension final OrdealExtension ordeal = OrdealExtension.on(processes());

  ProcessBackend processes() {
    return ProcessBackend.of(2, this::command)
        .readyWhen(redis::enrol)
        .leader(redis::primary)
        .probe(Question.redis());
  }

  List<String> command(NodePlace place) {
    redis.place(place);
    var at = place.listen();
    var port = "" + at.port();
    return List.of("redis-server", "--bind", at.host(), "--port", port, "--protected-mode", "no");
  }

  static Client client(RedisLock lock) {
    return Client.on("acquire", op -> lock.tryLock("p" + op.process()) ? op.ok() : op.fail("held"))
        .on("release", op -> lock.unlock() ? op.ok() : op.fail("not mine"));
  }

  Trial trial(Trial trial) {
    var cut = partition(pair("n1", "n2")).once(ofSeconds(8));
    var crashes = kill(leader()).every(ofSeconds(2)).lasting(ofMillis(400));
    return trial
        .workload(Locks.exclusive(node -> client(new RedisLock(redis, ofSeconds(5)))))
        .faults(Plan.together(cut, crashes))
        .time(ofSeconds(8));
  }

  @Test
  void loses_its_holder_with_the_primary(Trial trial) {
    RealNodes.assertAnomaly(trial(trial), "mutual-exclusion");
  }
}
