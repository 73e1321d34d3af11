package dev.ordeal.harness.cluster.services;

import static dev.ordeal.harness.cluster.services.ReplicatedServers.ready;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.servers.KafkaMetadata;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.util.HashMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Several Kafka brokers, which form their cluster by themselves. */
final class KafkaCluster {
  private static final String QUICK =
      """
      broker.heartbeat.interval.ms=500
      broker.session.timeout.ms=4000
      replica.lag.time.max.ms=6000
      """;

  private KafkaCluster() {}

  static Service of(Service single, boolean isQuick) {
    ServiceSpec spec =
        single
            .spec()
            .withFiles(place -> {
              var files = new HashMap<String, String>(single.spec().files().apply(place));
              files.merge(KafkaLaunchSteps.SETTINGS_FILE, isQuick ? QUICK : "", String::concat);
              return files;
            })
            .replicated(LocalServers::remoteKafka);
    return ReplicatedServers.withQuorum(single.with(spec))
        .readyWhen(KafkaCluster::isReady)
        .leaderOf(KafkaCluster::partitionsOf);
  }

  private static int id(Node node) {
    return Integer.parseInt(node.fill("${number}"));
  }

  private static Set<String> partitionsOf(Node node) {
    return KafkaMetadata.of(node.direct(node.name())).partitions().stream()
        .filter(one -> one.leader() == id(node) && !one.isInternal())
        .map(KafkaMetadata.Partition::name)
        .collect(Collectors.toSet());
  }

  private static boolean isReady(Node node) {
    var metadata = KafkaMetadata.of(node.direct(node.name()));
    int id = id(node);
    return ready(metadata.brokers().contains(id), "the controller has not admitted it")
        && ready(
            metadata.partitions().stream()
                .allMatch(one -> one.inSync().contains(id) || !one.replicas().contains(id)),
            "some of its replicas are not in sync");
  }
}
