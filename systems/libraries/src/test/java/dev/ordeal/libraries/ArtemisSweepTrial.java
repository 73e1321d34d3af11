package dev.ordeal.libraries;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Jobs;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.client.ActiveMQClient;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A sweep of an embedded Artemis broker. Every acknowledged durable message must be delivered. */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
class ArtemisSweepTrial {

  private static final String QUEUE = "jobs";

  private static final String URL =
      "tcp://%s?consumerWindowSize=0&blockOnAcknowledge=true&callTimeout=3000"
          + "&useTopologyForLoadBalancing=false";

  private static Client connect(Node node) throws Exception {
    var locator = ActiveMQClient.createServerLocator(URL.formatted(node.hostPort()));
    try {
      var session = locator.createSessionFactory().createSession(true, true, 0);
      var producer = session.createProducer(QUEUE);
      var consumer = session.createConsumer(QUEUE);
      var delivered = new ConcurrentHashMap<Long, ClientMessage>();
      session.start();
      return Clients.jobs(
              job -> {
                var message = session.createMessage(true).putLongProperty("job", job);
                message.getBodyBuffer().writeBytes(new byte[1024]); // Fills the journal sooner.
                producer.send(message);
              },
              () -> {
                var message = consumer.receiveImmediate();
                if (message == null) {
                  return null;
                }
                delivered.put(message.getLongProperty("job"), message);
                return message.getLongProperty("job");
              },
              job -> delivered.remove(job).individualAcknowledge())
          .closing(locator);
    } catch (Exception e) {
      locator.close();
      throw e;
    }
  }

  private static Trial sweep(Trial trial) {
    var broker = JavaCommand.of(Broker.class).withTests().arguments("${address}");
    var client = Outcomes.standard().within(ofSeconds(5)).connector(ArtemisSweepTrial::connect);
    return trial
        .on(ProcessBackend.of(1, broker).readyWhenLogged("is now active").probe(Question.none()))
        .workload(Jobs.durable(client))
        .concurrency(3)
        .pace(0.1)
        .faults(Plan.sweep().in("org.apache.activemq"))
        .time(ofMinutes(35));
  }

  @Test
  void acknowledged_messages_are_delivered(Trial trial) {
    Seeds.configured(1).assertValid(sweep(trial));
  }

  /** Rolls its NIO journal about every ten messages, and compacts it twice a second. */
  public static final class Broker {
    private Broker() {}

    public static void main(String[] arguments) throws Exception {
      var configuration =
          new ConfigurationImpl()
              .addAcceptorConfiguration("tcp", "tcp://" + arguments[0])
              .addQueueConfiguration(
                  QueueConfiguration.of(QUEUE).setRoutingType(RoutingType.ANYCAST))
              .addAddressSetting(QUEUE, new AddressSettings().setMaxDeliveryAttempts(-1))
              .setSecurityEnabled(false)
              .setJMXManagementEnabled(false)
              .setMaxDiskUsage(-1)
              .setJournalType(JournalType.NIO)
              .setJournalFileSize(16 * 1024)
              .setJournalBufferSize_NIO(8 * 1024)
              .setJournalPoolFiles(4);
      var broker = ActiveMQServers.newActiveMQServer(configuration, true);
      broker.start();
      while (true) {
        Thread.sleep(500); // A short queue never reaches the thresholds for compaction.
        broker.getStorageManager().getMessageJournal().scheduleCompactAndBlock(60);
      }
    }
  }
}
