package dev.ordeal.findings;

import static dev.ordeal.nemesis.Fault.kill;
import static dev.ordeal.nemesis.Fault.pause;
import static dev.ordeal.nemesis.Targets.majorityOf;
import static dev.ordeal.nemesis.Targets.oneOf;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.ExperimentResult;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.ClientProgram;
import dev.ordeal.harness.client.Outcomes;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.services.Service;
import dev.ordeal.harness.cluster.services.Stack;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Locks;
import dev.ordeal.workloads.Sets;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of ZooKeeper 3.8.4 with the lock of Curator 5.7.0. A process that is paused for longer
 * than its session timeout still believes that it holds the lock when it resumes, while another
 * process holds it too. Curator documents this (<a
 * href="https://cwiki.apache.org/confluence/display/CURATOR/TN10">Tech Note 10</a>); its default
 * session timeout is 60 s.
 */
@Tag("benchmark")
@ExtendWith(OrdealExtension.class)
@Needs(Need.PACKETS)
class ZooKeeperTrial {
  private static final String SERVER =
      """
      dataDir=${data}
      clientPortAddress=${host}
      clientPort=${port}
      server.1=${zk-1.quorum.address}:${zk-1.election.port}
      server.2=${zk-2.quorum.address}:${zk-2.election.port}
      server.3=${zk-3.quorum.address}:${zk-3.election.port}
      tickTime=200
      initLimit=100
      syncLimit=15
      maxSessionTimeout=60000
      admin.enableServer=false
      """;

  /** The timeout is long, because after a timeout the program would hold the lock for no client. */
  private static final Client.Connector LONG_TIMEOUT = ClientProgram.connector(ofMinutes(1));

  /**
   * Runs a program that uses the lock. The arguments are its address, ZooKeeper's addresses, and
   * the session timeout in milliseconds.
   */
  public static void main(String[] arguments) throws Exception {
    int session = Integer.parseInt(arguments[2]);
    var forever = new RetryForever(100);
    var curator = CuratorFrameworkFactory.newClient(arguments[1], session, session, forever);
    curator.start();
    curator.blockUntilConnected();
    var lock = new InterProcessMutex(curator, "/lock");
    ClientProgram.serve(
        arguments[0],
        Client.on("acquire", op -> lock.acquire(300, MILLISECONDS) ? op.ok() : op.fail("held"))
            .does("release", op -> lock.release()));
  }

  private static final JavaCommand PEER = JavaCommand.of(QuorumPeerMain.class).archived(false);
  private static final Service ENSEMBLE = ensemble(PEER);

  /** Returns the same command with ZooKeeper 3.9.6. */
  static JavaCommand ofLaterRelease(JavaCommand server) {
    Path later = Path.of("target", "zookeeper").toAbsolutePath();
    String jars =
        later.resolve("zookeeper.jar") + File.pathSeparator + later.resolve("zookeeper-jute.jar");
    return server.classPath(jars + File.pathSeparator + server.classPath());
  }

  private static Service ensemble(JavaCommand server) {
    return Service.java("zk", server)
        .replicas(3)
        .arguments("zoo.cfg")
        .file("zoo.cfg", SERVER)
        .file("myid", "${number}")
        .port("quorum", 2888)
        .port("election", 3888)
        .probe(Question.saying("srvr"))
        .leaderWhen(ZooKeeperTrial::leads);
  }

  private static boolean leads(Node node) throws Exception {
    var at = node.direct(node.name());
    return FourLetterWordMain.send4LetterWord(at.host(), at.port(), "srvr")
        .contains("Mode: leader");
  }

  private static Backend cluster(Duration session) {
    var client =
        Service.java("client", JavaCommand.of(ZooKeeperTrial.class).archived(false))
            .replicas(3)
            .arguments("${address}", "${zk.addresses}", "" + session.toMillis())
            .dependsOn(ENSEMBLE);
    return Stack.of(client).packets();
  }

  /** Returns a client that stores each element as a node, through one server. */
  private static Client set(Node node) throws Exception {
    var zooKeeper = new ZooKeeper("" + node.hostPort(), 30_000, event -> {});
    return Clients.set(
            n -> zooKeeper.create("/" + n, new byte[0], OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
            () ->
                zooKeeper.getChildren("/", false).stream()
                    .filter(name -> !name.equals("zookeeper"))
                    .map(Long::valueOf)
                    .toList())
        .closing(zooKeeper);
  }

  @Test
  void the_list_finds_two_holders(Trial trial) {
    var session = ofMillis(1_500);
    var locks = trial.on(cluster(session)).workload(Locks.exclusive(LONG_TIMEOUT, session));
    locks.concurrency(3).allExperiments().failFast().run().assertAnomaly("mutual-exclusion");
  }

  /** Version 3.8.4 can lose writes if its leader stops while a follower catches up. */
  @Test
  void the_list_passes_its_writes(Trial trial) {
    var clients = Outcomes.standard().within(ofSeconds(2)).reads("read");
    var set = Sets.durable(clients.connector(ZooKeeperTrial::set));
    var later = Stack.of(ensemble(ofLaterRelease(PEER))).packets();
    var list = trial.on(later).workload(set).allExperiments();
    var run = list.concurrency(6).pace(0.2).survivesLossOf(1).run().assertValid();

    assertThat(run.experiments())
        .map(ExperimentResult::name)
        .anyMatch(name -> name.contains("file sync at FileTxnLog.java"))
        .noneMatch(name -> name.contains("Learner.java"));
    assertThat(run.text()).contains("Plan.sweep()");
  }

  @Test
  void a_deleted_log_on_one_server_loses_writes(Trial trial) {
    var clients = Outcomes.standard().within(ofSeconds(2)).reads("read");
    var set = Sets.durable(clients.connector(ZooKeeperTrial::set));
    var damaged = trial.on(Stack.of(ENSEMBLE.toleratesFileDamage()).packets()).workload(set);
    Damage.run(damaged.concurrency(6).pace(0.2), "version-N/log.N by deletion")
        .assertAnomaly("lost-element");
  }

  @Test
  void a_lock_has_two_holders_after_a_pause_beyond_the_session(Trial trial) {
    var pauses = pause(majorityOf("client")).every(ofSeconds(5)).lasting(ofMillis(2_500));
    var session = ofMillis(1_500);
    var beyond = trial.on(cluster(session)).workload(Locks.exclusive(LONG_TIMEOUT, session));
    Seeds.configured(1).assertAnomaly(under(pauses, beyond), "mutual-exclusion", 0.8);
  }

  @Test
  void a_lock_has_one_holder_while_sessions_outlast_the_faults(Trial trial) {
    var pauses = pause(majorityOf("client")).every(ofSeconds(6)).lasting(ofSeconds(2));
    var crashes = kill(oneOf("zk")).every(ofSeconds(10)).lasting(ofMillis(500));
    var within = trial.on(cluster(ofSeconds(20))).workload(Locks.exclusive(LONG_TIMEOUT));
    Seeds.configured(1).assertValid(under(Plan.together(pauses, crashes), within));
  }

  private static Trial under(Plan faults, Trial trial) {
    return trial.faults(faults).concurrency(3).time(ofSeconds(30));
  }
}
