package dev.ordeal.findings;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Sets;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sweeps of a single ZooKeeper server. Version 3.8.4 cannot start after a crash between creating a
 * transaction log and writing its header (<a
 * href="https://issues.apache.org/jira/browse/ZOOKEEPER-2332">ZOOKEEPER-2332</a>).
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class ZooKeeperSweepTrial {

  /** With the default of 100,000 writes per snapshot, a sweep would never see one. */
  private static final String SERVER =
      """
      dataDir=${data}
      clientPortAddress=${host}
      clientPort=${port}
      snapCount=100
      preAllocSize=64
      admin.enableServer=false
      """;

  private static final JavaCommand ZOOKEEPER =
      JavaCommand.of("org.apache.zookeeper.server.ZooKeeperServerMain").arguments("zoo.cfg");

  private static final Client.Connector CLIENT =
      Outcomes.standard()
          .within(ofSeconds(3))
          .reads("read")
          .connector(node -> {
            var zooKeeper = new ZooKeeper("" + node.hostPort(), 30_000, event -> {});
            return Clients.set(
                    id -> zooKeeper.create("/" + id, new byte[0], OPEN_ACL_UNSAFE, PERSISTENT),
                    () -> ids(zooKeeper.getChildren("/", false)))
                .closing(() -> zooKeeper.close(100));
          });

  private static List<Long> ids(List<String> children) {
    return children.stream().filter(name -> !name.equals("zookeeper")).map(Long::valueOf).toList();
  }

  private static Trial sweep(Trial trial, JavaCommand server) {
    return trial
        .on(ProcessBackend.of(1, server).file("zoo.cfg", SERVER))
        .workload(Sets.durable(CLIENT))
        .faults(Plan.sweep())
        .time(ofMinutes(5));
  }

  @Test
  void a_crash_after_a_log_is_created_prevents_the_next_start(Trial trial) {
    for (long seed : Seeds.configured(1).list()) {
      var run = sweep(trial, ZOOKEEPER).seed(seed).run().assertAnomaly("failed-restart");
      assertThat(run.text())
          .containsPattern("suspect: +crash (before|after) file .* at FileTxnLog");
    }
  }

  @Test
  void a_release_with_the_fix_passes_that_point(Trial trial) {
    var server = ZooKeeperTrial.ofLaterRelease(ZOOKEEPER);
    Seeds.configured(1).assertValid(sweep(trial, server).time(ofMinutes(10)));
  }
}
