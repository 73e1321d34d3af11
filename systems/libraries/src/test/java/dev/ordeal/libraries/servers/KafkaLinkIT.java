package dev.ordeal.libraries.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.InconclusiveError;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.LocalSockets;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Actions;
import dev.ordeal.workloads.Effect;
import dev.ordeal.workloads.kafka.Topic;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests whole trials whose link faults make a producer reconnect to the advertised address. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class KafkaLinkIT {
  @Test
  void one_producer_meets_its_link_faults(Trial trial) {
    run(trial, 1).assertValid();
  }

  @Test
  void two_producers_meet_their_link_faults_if_sockets_have_owners(Trial trial) {
    Run run = run(trial, 2);
    String whyNoOwners = new LocalSockets(Platform.current()).failure();

    if (whyNoOwners.isEmpty()) {
      run.assertValid();
    } else {
      assertThatThrownBy(run::assertValid).isInstanceOf(InconclusiveError.class);
      assertThat(run.verdict().evidence().gaps()).anyMatch(text -> text.contains(whyNoOwners));
    }
  }

  private static Run run(Trial trial, int replicas) {
    var app =
        Service.java("app", Publisher.class)
            .replicas(replicas)
            .dependsOn(Service.kafka("kafka"))
            .arguments("${host}", "${port}", "${kafka.addresses}", "300");
    Client.Connector publisher =
        node ->
            Client.on(
                "publish",
                op ->
                    Clusters.publish(node, Integer.parseInt("" + op.value()), 1)
                        ? op.ok()
                        : op.info("timeout"));
    var events = Topic.of("kafka", Publisher.TOPIC).fields("id");

    return trial
        .on(Stack.of(app))
        .setup(nodes ->
            Clusters.publish(
                nodes.stream()
                    .filter(one -> one.name().startsWith("app"))
                    .findFirst()
                    .orElseThrow(),
                -1,
                120))
        .workload(Actions.of("publish", publisher).eventually(Effect.atLeastOnce(events)))
        .faults(
            Plan.parse(
                "lose-responses app->kafka 0.5, 2 s of every 4 s; and partition app->kafka refuse,"
                    + " 2 s of every 7 s"))
        .time(Duration.ofSeconds(25))
        .run();
  }
}
