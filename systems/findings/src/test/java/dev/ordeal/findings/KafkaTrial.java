package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.RANDOM_HALVES;
import static dev.ordeal.nemesis.Targets.leader;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.testing.ExperimentSelection;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Logs;
import dev.ordeal.workloads.OffsetLogs;
import dev.ordeal.workloads.kafka.KafkaLogs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of Kafka 3.8.0 with ZooKeeper. A leader whose followers fall behind acknowledges records
 * alone, and the broker that is elected after it crashes lacks those records (<a
 * href="https://aphyr.com/posts/293-jepsen-kafka">Jepsen, 2013</a>). The loss needs two settings:
 * {@code min.insync.replicas=1}, which is the default, and unclean leader election, which is not.
 * With two in-sync replicas and clean elections, nothing is lost.
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class KafkaTrial {
  private static final String BROKER =
      """
      broker.id=${number}
      listeners=PLAINTEXT://${address}
      advertised.listeners=PLAINTEXT://${advertised.address}
      log.dirs=${data}
      zookeeper.connect=${zk.address}
      zookeeper.connection.timeout.ms=60000
      zookeeper.session.timeout.ms=6000
      default.replication.factor=3
      replica.lag.time.max.ms=2000
      """;

  private static final String ZOOKEEPER =
      "clientPort=${port}\ndataDir=${data}\ntickTime=500\nadmin.enableServer=false\n";

  /** Returns a client whose producer waits for all in-sync replicas, which is the default. */
  private static Client client(Node node) {
    var kafka = Map.<String, Object>of("bootstrap.servers", "" + node.hostPort());
    var producer = new KafkaProducer<>(kafka, new LongSerializer(), new LongSerializer());
    return Clients.log(
            number -> producer.send(new ProducerRecord<>("log", number)).get(),
            () -> entries(kafka))
        .closing(() -> producer.close(Duration.ZERO));
  }

  private static List<Long> entries(Map<String, Object> kafka) {
    var entries = new ArrayList<Long>();
    var all = List.of(new TopicPartition("log", 0));
    try (var log = new KafkaConsumer<>(kafka, new LongDeserializer(), new LongDeserializer())) {
      log.assign(all);
      log.seekToBeginning(all);
      long end = log.endOffsets(all).get(all.get(0));
      while (log.position(all.get(0)) < end) {
        log.poll(ofMillis(100)).forEach(entry -> entries.add(entry.value()));
      }
    }
    return entries;
  }

  /** The first request of a client goes to its bootstrap server. */
  private static boolean leads(Node node, String topic) {
    var kafka = Map.<String, Object>of("bootstrap.servers", "" + node.direct(node.name()));
    try (var log = new KafkaConsumer<>(kafka, new LongDeserializer(), new LongDeserializer())) {
      var leader = log.partitionsFor(topic, ofSeconds(1)).get(0).leader();
      return node.fill("${number}").equals(leader.idString());
    }
  }

  /** Runs three brokers. The first request creates the topic, which takes a while. */
  private static Stack brokers(String settings, String topic) {
    var zookeeper =
        Service.java(
                "zk",
                JavaCommand.of("org.apache.zookeeper.server.ZooKeeperServerMain").archived(false))
            .arguments("zookeeper")
            .file("zookeeper", ZOOKEEPER)
            .probe(Question.saying("srvr"));
    var brokers =
        Service.java("kafka", JavaCommand.of("kafka.Kafka").archived(false).flags("-Xmx300m"))
            .replicas(3)
            .dependsOn(zookeeper)
            .arguments("broker")
            .file("broker", BROKER + settings)
            .probe(Question.kafka())
            .startTimeout(ofMinutes(2))
            .readyWhenLogged("id=.] started")
            .leaderWhen(node -> leads(node, topic));
    return Stack.of(brokers);
  }

  private static Trial on(Trial trial, String settings) {
    var clients = Outcomes.standard().within(ofSeconds(3)).reads("read");
    var log = Logs.durable(clients.connector(KafkaTrial::client));
    return trial.on(brokers(settings, "log")).workload(log);
  }

  /** Consumers poll from their offsets, instead of reading the whole topic each time. */
  private static Trial withOffsets(Trial trial, String settings) {
    var kafka = KafkaLogs.connector();
    return trial
        .on(brokers(settings, "ordeal-k0"))
        .setup(kafka.createTopics("kafka", 1))
        .workload(OffsetLogs.of(kafka).keys(1))
        .concurrency(6)
        .pace(0.3);
  }

  private static Trial list(Trial trial, String settings) {
    return on(trial, settings).concurrency(3).pace(0.2).allExperiments();
  }

  /** A read that saw the lost records disagrees with later ones, which ends the check at once. */
  @Test
  void the_list_finds_the_loss(Trial trial) {
    list(trial, "unclean.leader.election.enable=true")
        .failFast()
        .run()
        .assertAnomaly(Set.of("lost-append", "incompatible-order"));
  }

  @Test
  void the_list_passes_two_replicas_in_sync(Trial trial) {
    list(trial, "min.insync.replicas=2").run().assertValid();
  }

  /** Its session with ZooKeeper lasts, so it stays in office, and rejects every record. */
  @Test
  void a_leader_that_loses_only_its_followers_is_not_replaced(Trial trial) {
    var declared = list(trial, "min.insync.replicas=2").survivesLossOf(1, ofSeconds(30));
    ExperimentSelection.only("kafka: drop the data to the leader", declared::run)
        .assertAnomaly("unavailable");
  }

  /**
   * During the partition the leader is killed, and it stays down until the end, because a broker
   * cannot start without ZooKeeper.
   */
  private static Trial underFaults(Trial trial) {
    var cuts = partition(RANDOM_HALVES).every(ofSeconds(25)).lasting(ofSeconds(20));
    var crashes = kill(leader()).poisson(ofSeconds(3)).lasting(ofHours(1));
    return trial
        .faults(Plan.together(cuts.after(ofSeconds(8)), crashes.after(ofSeconds(20))))
        .time(ofSeconds(31));
  }

  @Test
  void loses_what_only_the_leader_has(Trial trial) {
    Seeds.configured(1)
        .assertAnomaly(
            underFaults(on(trial, "unclean.leader.election.enable=true")), "lost-append", 0.8);
  }

  @Test
  void keeps_what_two_have(Trial trial) {
    Seeds.configured(1).assertValid(underFaults(on(trial, "min.insync.replicas=2")));
  }

  @Test
  void consumers_lose_what_only_the_leader_has(Trial trial) {
    var unclean = withOffsets(trial, "unclean.leader.election.enable=true");
    Seeds.configured(1).assertAnomaly(underFaults(unclean), "lost-record", 0.8);
  }

  @Test
  void consumers_get_what_two_have(Trial trial) {
    Seeds.configured(1).assertValid(underFaults(withOffsets(trial, "min.insync.replicas=2")));
  }

  @Test
  void the_list_finds_the_loss_through_offsets(Trial trial) {
    withOffsets(trial, "unclean.leader.election.enable=true")
        .allExperiments()
        .failFast()
        .run()
        .assertAnomaly(Set.of("lost-record", "conflicting-offset"));
  }
}
