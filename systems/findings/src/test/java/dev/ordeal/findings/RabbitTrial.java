package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.partition;
import static dev.ordeal.nemesis.Shape.RANDOM_HALVES;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Jobs;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of RabbitMQ 3.10.8. A mirrored queue loses acknowledged messages in a network partition
 * (<a href="https://aphyr.com/posts/315-call-me-maybe-rabbitmq">Jepsen, 2014</a>). With {@code
 * autoheal}, the losing side discards the messages that only it accepted; <a
 * href="https://www.rabbitmq.com/docs/partitions">the manual</a> offers this mode to users who
 * value availability over consistency. Quorum queues lose nothing, and <a
 * href="https://www.rabbitmq.com/ha.html">4.0</a> has removed mirrored queues.
 *
 * <p>The control with the whole list needs RabbitMQ 4, because a node of 3.10.8 can hang at its
 * start after a partition (<a href="https://github.com/rabbitmq/rabbitmq-server/issues/6034">issue
 * 6034</a>).
 */
@Tag("benchmark")
@Requires(program = "rabbitmq-server", debian = "rabbitmq-server")
@ExtendWith(OrdealExtension.class)
@Needs(Need.PACKETS)
class RabbitTrial {
  /** Sometimes the queue hangs after the servers' restarts, so that the loss cannot be observed. */
  private static final Set<String> LOSS_OR_HANG = Set.of("lost-job", "no-progress");

  private static final String SETTINGS =
      """
      listeners.tcp.default = ${port}
      loopback_users = none
      net_ticktime = 4
      cluster_formation.classic_config.nodes.1 = rabbit@${n1.host}
      load_definitions = ${data}/definitions.json
      """;

  private static final String DEFINITIONS =
      """
      {"vhosts": [{"name": "/"}],
       "users": [{"name": "guest", "password": "guest", "tags": ""}],
       "permissions":
         [{"user": "guest", "vhost": "/", "configure": ".*", "write": ".*", "read": ".*"}],
       "policies": [%s]}
      """;

  private static final String MIRRORS =
      """
      {"name": "mirrors", "vhost": "/", "pattern": ".*", "definition": {"ha-mode": "all"}}
      """;

  /** A node of RabbitMQ 4 joins only a cluster that lists it. */
  private static final String ALL_PEERS =
      """
      cluster_formation.classic_config.nodes.2 = rabbit@${n2.host}
      cluster_formation.classic_config.nodes.3 = rabbit@${n3.host}
      """;

  /**
   * Starts the port mapper as a child, because Erlang would start it as a daemon that outlives the
   * server.
   */
  private static final String ENVIRONMENT =
      """
      export HOME=$PWD RABBITMQ_MNESIA_BASE=$PWD RABBITMQ_LOG_BASE=$PWD RABBITMQ_LOGS=-
      export RABBITMQ_CONFIG_FILE=$PWD/rabbitmq.conf RABBITMQ_ENABLED_PLUGINS_FILE=$PWD/plugins
      export RABBITMQ_USE_LONGNAME=true RABBITMQ_NODENAME=rabbit@${host}
      export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-setcookie ordeal"
      epmd &
      """;

  /** At their first start, nodes wait for n1, because those that join together block each other. */
  private static final String START =
      """
      [ ${name} = n1 ] || [ -d "$RABBITMQ_NODENAME" ] ||
        until bash -c ": < /dev/tcp/${n1.host}/${n1.port}"; do sleep 0.3; done 2>&-
      exec /usr/lib/rabbitmq/bin/rabbitmq-server
      """;

  static Client client(Node node, String queue) throws Exception {
    var factory = new ConnectionFactory();
    factory.setUri("amqp://" + node.hostPort());
    factory.setAutomaticRecoveryEnabled(false);
    var channel = factory.newConnection().createChannel();
    channel.confirmSelect();
    channel.queueDeclare("jobs", true, false, false, Map.of("x-queue-type", queue));
    return Clients.jobs(
            job -> {
              var body = ("" + job).getBytes(US_ASCII);
              channel.basicPublish("", "jobs", MessageProperties.PERSISTENT_BASIC, body);
              channel.waitForConfirmsOrDie();
            },
            () -> {
              var got = channel.basicGet("jobs", false);
              return got == null ? null : Long.valueOf(new String(got.getBody(), US_ASCII));
            },
            job -> channel.basicAck(0, true))
        .closing(channel.getConnection()::abort);
  }

  /** A quorum queue recovers from partitions by itself, so its nodes keep the default handling. */
  private static Trial on(Trial trial, String queue) {
    return queue.equals("quorum")
        ? on(trial, queue, START, "")
        : on(trial, queue, START, "cluster_partition_handling = autoheal\n");
  }

  private static Trial on(Trial trial, String queue, String start, String settings) {
    boolean isQuorum = queue.equals("quorum");
    var servers =
        ProcessBackend.of(3, "sh", "-c", ENVIRONMENT + start)
            .file("rabbitmq.conf", SETTINGS + settings)
            .file("definitions.json", DEFINITIONS.formatted(isQuorum ? "" : MIRRORS))
            .packets()
            .probe(Question.amqp())
            .startTimeout(ofMinutes(2));
    var clients = Outcomes.standard().within(ofSeconds(2)).connector(node -> client(node, queue));
    return trial
        .on(isQuorum ? servers.leaderWhenLogged("'jobs'.* -> leader in term") : servers)
        .workload(Jobs.durable(clients));
  }

  private static Trial cut(Trial trial, String queue) {
    var cuts = partition(RANDOM_HALVES).every(ofSeconds(25)).lasting(ofSeconds(14));
    return on(trial, queue)
        .faults(cuts.after(ofSeconds(4)))
        .time(ofSeconds(25))
        .recovery(ofMinutes(2));
  }

  @Test
  void the_list_finds_the_loss_or_a_hang(Trial trial) {
    on(trial, "classic").pace(0.3).allExperiments().failFast().run().assertAnomaly(LOSS_OR_HANG);
  }

  @Test
  @EnabledIfEnvironmentVariable(
      named = "RABBITMQ4_BIN",
      matches = ".+",
      disabledReason =
          "needs RabbitMQ 4: install rabbitmq-server from conda-forge, and set RABBITMQ4_BIN to its"
              + " bin folder")
  void the_list_passes_a_quorum_queue(Trial trial) {
    String start = "export PATH=\"$RABBITMQ4_BIN:$PATH\"; exec rabbitmq-server";
    on(trial, "quorum", start, ALL_PEERS).pace(0.3).allExperiments().run().assertValid();
  }

  @Test
  void a_mirrored_queue_loses_jobs_or_hangs_after_a_partition(Trial trial) {
    Seeds.configured(1).assertAnomaly(cut(trial, "classic"), LOSS_OR_HANG, 0.8);
  }

  @Test
  void a_quorum_queue_keeps_them(Trial trial) {
    Seeds.configured(1).assertValid(cut(trial, "quorum"));
  }
}
