package dev.ordeal.libraries;

import static java.time.Duration.ofSeconds;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.core.server.HazelcastMemberStarter;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Ids;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The CP subsystem of Hazelcast 5.4.0 issues no id twice. This is the control of the findings'
 * {@code HazelcastTrial}. The open-source edition keeps its Raft log in memory, and a member that
 * has ended cannot rejoin, so the list ends no process.
 *
 * <p>The timeouts of the membership are shortened. By default, the members send requests to a
 * silent leader for 60 s and then remove it. They first look for removed members after 300 s.
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class HazelcastCpTrial {
  private static final String MEMBER =
      """
      hazelcast:
        network:
          port: {port: ${port}, auto-increment: false}
          interfaces: {enabled: true, interfaces: ["${host}"]}
          join:
            auto-detection: {enabled: false}
            tcp-ip: {enabled: true, members: "${addresses}"}
        cp-subsystem:
          cp-member-count: 3
          raft-algorithm:
            leader-election-timeout-in-millis: 1000
            leader-heartbeat-period-in-millis: 300
        properties:
          hazelcast.phone.home.enabled: false
          hazelcast.socket.bind.any: false
          hazelcast.heartbeat.interval.seconds: 1
          hazelcast.max.no.heartbeat.seconds: 10
          hazelcast.merge.first.run.delay.seconds: 2
          hazelcast.merge.next.run.delay.seconds: 2
      """;

  private static Client client(Node node) {
    var config = new ClientConfig().setProperty("hazelcast.logging.type", "none");
    config.getNetworkConfig().addAddress("" + node.hostPort()).setSmartRouting(false);
    // It would reconnect to the members' own addresses, and so bypass the faults of its link.
    config.getConnectionStrategyConfig().setReconnectMode(ReconnectMode.OFF);
    var hazelcast = HazelcastClient.newHazelcastClient(config);
    return Clients.ids(() -> hazelcast.getCPSubsystem().getAtomicLong("ids").incrementAndGet())
        .closing(hazelcast::shutdown);
  }

  @Test
  void the_list_passes_an_atomic_long(Trial trial) {
    var member =
        JavaCommand.of(HazelcastMemberStarter.class)
            .archived(false)
            .flags("-Xmx200m", "-Dhazelcast.config=member.yaml", "-Dhazelcast.logging.type=slf4j");
    var members =
        ProcessBackend.of(3, member)
            .file("member.yaml", MEMBER)
            .packets()
            .startTimeout(ofSeconds(120))
            .readyWhenLogged("CP Subsystem is initialized")
            .leaderWhenLogged("\\(default\\).*We are the LEADER");
    var clients = Outcomes.standard().within(ofSeconds(3)).connector(HazelcastCpTrial::client);
    trial
        .on(members)
        .workload(Ids.unique(clients))
        .concurrency(3)
        .pace(0.1)
        .faults(Plan.parse("everything but kill all, deploy all"))
        .allExperiments()
        .run()
        .assertValid();
  }
}
