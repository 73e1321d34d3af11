package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.RANDOM_HALVES;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Handlers;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Ids;
import dev.ordeal.workloads.Jobs;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Stores;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of Hazelcast 3.8.3. In a network partition both sides keep serving, and the changes of one
 * side are discarded when they merge. As a result a lock has two holders, ids are duplicated, and a
 * queue and a map lose acknowledged writes (<a
 * href="https://jepsen.io/analyses/hazelcast-3-8-3">Jepsen, 2017</a>). The maintainers describe
 * this as <a href="https://hazelcast.com/blog/jepsen-analysis-hazelcast-3-8-3/">its contract</a>,
 * which favours availability. Since 3.12, a CP subsystem offers locks and atomic numbers that
 * favour consistency.
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
@Needs(Need.PACKETS)
class HazelcastTrial {
  /** A member is declared dead after 5 s without a heartbeat; the default is 5 minutes. */
  private static final String MEMBER =
      """
      <hazelcast xmlns="http://www.hazelcast.com/schema/config">
        <network>
          <port>${port}</port>
          <interfaces enabled="true"><interface>${host}</interface></interfaces>
          <join>
            <multicast enabled="false"/>
            <tcp-ip enabled="true"><members>${addresses}</members></tcp-ip>
          </join>
        </network>
        <properties>
          <property name="hazelcast.heartbeat.interval.seconds">1</property>
          <property name="hazelcast.max.no.heartbeat.seconds">5</property>
          <property name="hazelcast.operation.call.timeout.millis">5000</property>
          <property name="hazelcast.merge.first.run.delay.seconds">2</property>
          <property name="hazelcast.merge.next.run.delay.seconds">2</property>
          <property name="hazelcast.partition.count">31</property>
          <property name="hazelcast.wait.seconds.before.join">1</property>
        </properties>
      </hazelcast>
      """;

  private static ProcessBackend members() {
    var member = JavaCommand.of("com.hazelcast.core.server.StartServer").archived(false);
    return ProcessBackend.of(5, member.flags("-Xmx200m", "-Dhazelcast.config=member.xml"))
        .file("member.xml", MEMBER)
        .packets()
        .startTimeout(ofSeconds(180))
        .readyWhenLogged("Members .5.");
  }

  private static Client.Connector each(Function<HazelcastInstance, Handlers> client) {
    var outcomes = Outcomes.standard().within(ofSeconds(5)).reads("read");
    return outcomes.connector(node -> {
      var config = new ClientConfig();
      config.getNetworkConfig().addAddress("" + node.hostPort()).setSmartRouting(false);
      var hazelcast = HazelcastClient.newHazelcastClient(config);
      return client.apply(hazelcast).closing(hazelcast::shutdown);
    });
  }

  @Test
  void a_lock_has_two_holders(Trial trial) {
    var lock = each(hazelcast -> Clients.lock(hazelcast.getLock("lock")));
    parted(trial, Locks.exclusive(lock), "mutual-exclusion");
  }

  @Test
  void a_sequence_gives_ids_twice(Trial trial) {
    parted(trial, Ids.unique(sequence()), "duplicate-id");
  }

  @Test
  void a_queue_loses_jobs(Trial trial) {
    var queue = each(hazelcast -> Clients.jobs(hazelcast.getQueue("jobs")));
    parted(trial, Jobs.durable(queue), "lost-job");
  }

  @Test
  void a_map_loses_updates(Trial trial) {
    var map = each(hazelcast -> Clients.store(hazelcast.getMap("map")));
    parted(trial, Stores.of(map).pace(200, 20).durable(), "lost-update");
  }

  @Test
  void the_list_finds_duplicate_ids(Trial trial) {
    var ids = trial.on(members()).workload(Ids.unique(sequence())).pace(0.3);
    ids.allExperiments().failFast().run().assertAnomaly("duplicate-id");
  }

  private static void parted(Trial trial, Workload workload, String anomaly) {
    var halves = partition(RANDOM_HALVES).every(ofSeconds(30)).lasting(ofSeconds(18));
    var found = trial.on(members()).workload(workload).faults(halves.after(ofSeconds(2)));
    Seeds.configured(1).assertAnomaly(found.time(ofSeconds(30)), anomaly, 0.8);
  }

  /** Each entry has a backup on another member. */
  @Test
  void a_sequence_survives_the_crash_of_a_member(Trial trial) {
    var crashes = kill(one()).every(ofSeconds(12)).lasting(ofSeconds(2));
    var correct = trial.on(members()).workload(Ids.unique(sequence())).faults(crashes);
    Seeds.configured(1).assertValid(correct.time(ofSeconds(25)));
  }

  private static Client.Connector sequence() {
    return each(hazelcast -> Clients.ids(hazelcast.getAtomicLong("ids")::incrementAndGet));
  }
}
