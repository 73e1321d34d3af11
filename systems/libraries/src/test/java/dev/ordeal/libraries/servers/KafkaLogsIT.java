package dev.ordeal.libraries.servers;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.OffsetLogs;
import dev.ordeal.workloads.kafka.KafkaLogs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("ci")
@ExtendWith(OrdealExtension.class)
class KafkaLogsIT {
  /** An isolated broker keeps reconnecting to its own controller, which is no bypass of a link. */
  @Test
  @Tag("benchmark")
  void compacted_topics_and_the_newer_group_protocol_survive_partitions(Trial trial) {
    var logs =
        KafkaLogs.connector()
            .topic("cleanup.policy", "compact")
            .consumer("group.protocol", "consumer");
    trial
        .on(Stack.of(Service.kafka("kafka").replicas(3)))
        .setup(logs.createTopics("kafka", 3))
        .workload(OffsetLogs.of(logs).groups().transactions())
        .concurrency(6)
        .pace(0.3)
        .faults(Plan.parse("partition isolate-one, 5 s of every 10 s after 15 s"))
        .time(ofSeconds(45))
        .run()
        .assertValid();
  }
}
