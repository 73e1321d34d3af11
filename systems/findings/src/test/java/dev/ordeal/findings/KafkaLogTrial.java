package dev.ordeal.findings;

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

@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class KafkaLogTrial {
  @Test
  void consumers_get_each_committed_record_once(Trial trial) {
    trial
        .on(Stack.of(Service.kafka("kafka").replicas(3)))
        .setup(KafkaLogs.connector().createTopics("kafka", 3))
        .workload(OffsetLogs.of(KafkaLogs.connector()).groups().transactions())
        .concurrency(6)
        .pace(0.3)
        .faults(Plan.parse("kill one, once for 5 s after 15 s"))
        .time(ofSeconds(40))
        .run()
        .assertValid();
  }
}
