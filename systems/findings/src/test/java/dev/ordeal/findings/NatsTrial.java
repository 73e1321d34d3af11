package dev.ordeal.findings;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Logs;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A trial of a JetStream stream with three replicas, in NATS 2.9.10. The servers acknowledge a
 * message before they sync it, so a power loss can lose it (<a
 * href="https://jepsen.io/analyses/nats-2.12.1">Jepsen, 2025</a>). There is no control: only 2.10
 * can sync each message, and the replicas of this version can diverge even without a power loss.
 */
@Tag("benchmark")
@Requires(program = "nats-server", debian = "nats-server")
@ExtendWith(OrdealExtension.class)
@Needs({Need.PACKETS, Need.DISKS})
@SuppressWarnings("try") // A connection throws InterruptedException when it is closed.
class NatsTrial {
  private static final int STREAM_NOT_FOUND = 10059;

  private static final String SETTINGS =
      """
      server_name: ${name}
      listen: "${address}"
      jetstream { store_dir: "${data}", max_file_store: 200MB }
      cluster {
        name: c
        listen: "${route.address}"
        routes: [
          "nats://${nats-1.route.address}"
          "nats://${nats-2.route.address}"
          "nats://${nats-3.route.address}"
        ]
      }
      """;

  private static final Service NATS =
      Service.process("nats", "nats-server", "-c", "nats.conf")
          .replicas(3)
          .port("route", 6222)
          .withDisks()
          .file("nats.conf", SETTINGS)
          .probe(Question.saying("PING\r\n").answered("PONG"))
          .leaderWhen(NatsTrial::leads);

  private static Connection connect(Object address) throws Exception {
    var options = Options.builder().server("nats://" + address).ignoreDiscoveredServers();
    return Nats.connect(options.noReconnect().errorListener(new ErrorListener() {}).build());
  }

  private static boolean leads(Node node) throws Exception {
    try (var nats = connect(node.direct(node.name()))) {
      var stream = nats.jetStreamManagement().getStreamInfo("log");
      return node.name().equals(stream.getClusterInfo().getLeader());
    }
  }

  /** The request fails until the servers have elected the leader of their metadata. */
  private static void createStream(List<Node> nodes) throws Exception {
    var stream = StreamConfiguration.builder().name("log").subjects("log").replicas(3).build();
    for (int attempt = 1; ; attempt++) {
      try (var nats = connect(nodes.get(0).direct(nodes.get(0).name()))) {
        nats.jetStreamManagement().addStream(stream);
        return;
      } catch (IOException | JetStreamApiException notYet) {
        if (attempt == 60) {
          throw notYet;
        }
        Thread.sleep(500);
      }
    }
  }

  private static Client client(Node node) throws Exception {
    var nats = connect(node.hostPort());
    var stream = nats.jetStream();
    return Clients.log(n -> stream.publish("log", ("" + n).getBytes(US_ASCII)), () -> read(nats))
        .closing(nats);
  }

  private static List<Long> read(Connection nats) throws Exception {
    long count;
    try {
      count = nats.jetStreamManagement().getStreamInfo("log").getStreamState().getMsgCount();
    } catch (JetStreamApiException failure) {
      if (failure.getApiErrorCode() == STREAM_NOT_FOUND) {
        return List.of();
      }
      throw failure;
    }
    var once = ConsumerConfiguration.builder().ackPolicy(AckPolicy.None).inactiveThreshold(1_000);
    var options = PullSubscribeOptions.builder().stream("log").configuration(once.build());
    var consumer = nats.jetStream().subscribe("log", options.build());
    var entries = new ArrayList<Long>();
    if (count > 0) {
      consumer
          .fetch((int) count, ofSeconds(2))
          .forEach(one -> entries.add(Long.valueOf(new String(one.getData(), US_ASCII))));
    }
    consumer.unsubscribe();
    if (entries.size() < count) {
      throw new IOException("received " + entries.size() + " of " + count + " messages");
    }
    return entries;
  }

  @Test
  void the_list_finds_a_loss_or_a_divergence(Trial trial) {
    var clients = Outcomes.standard().within(ofSeconds(3)).reads("read");
    trial
        .on(Stack.of(NATS).packets())
        .setup(NatsTrial::createStream)
        .workload(Logs.durable(clients.connector(NatsTrial::client)))
        .concurrency(6)
        .pace(0.2)
        .allExperiments()
        .failFast()
        .run()
        .assertAnomaly(Set.of("lost-append", "incompatible-order"));
  }
}
