package dev.ordeal.harness.trials;

import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.nothing;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.RpcClient;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.containers.ContainerBackend;
import dev.ordeal.harness.cluster.containers.JavaImage;
import dev.ordeal.harness.cluster.containers.Swarm;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.cluster.testnode.TestNodeCommand;
import dev.ordeal.harness.cluster.testnode.TestNodeMain;
import dev.ordeal.results.RunStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs a trial until its JVM is terminated. Usage: {@code TrialOwner WORLD STORE}, where WORLD is
 * {@code processes}, {@code containers} or {@code swarm=CONTEXT}. The trial kills one node, pauses
 * another and isolates the third. If the backend supports it, the third node also gets clock skew
 * and slow syncs.
 */
public final class TrialOwner {
  static final String FAULTS_ACTIVE = "down";
  private static final Duration FOR_EVER = Duration.ofHours(1);

  private TrialOwner() {}

  /** Runs the trial. */
  public static void main(String[] args) {
    var pings =
        new Workload(
            "pings",
            RpcClient.connector(Duration.ofSeconds(1)),
            invoke("ping").repeat().stagger(Duration.ofMillis(10)),
            nothing(),
            "none",
            history -> Verdict.valid());
    Trial.named("killed")
        .on(backend(args[0]))
        .workload(pings)
        .concurrency(4)
        .faults(
            new Outage(Duration.ofMillis(200), FOR_EVER, TrialOwner::injectFaults, cluster -> {}))
        .time(FOR_EVER)
        .store(RunStore.at(Path.of(args[1])))
        .quiet()
        .run();
  }

  private static Backend backend(String backendName) {
    var words = backendName.split("=");
    return switch (words[0]) {
      case "containers" -> containers().packets().withDisks().withClocks();
      case "swarm" -> containers().on(Swarm.of(words[1]));
      default -> processes();
    };
  }

  private static Backend processes() {
    return ProcessBackend.of(
            3, JavaCommand.of(TestNodeMain.class).arguments(TestNodeCommand::arguments))
        .withDisks()
        .withClocks();
  }

  private static ContainerBackend containers() {
    return ContainerBackend.of(3, JavaImage.holding(TestNodeCommand.classes()))
        .command(TestNodeCommand::withClass);
  }

  private static void injectFaults(Cluster cluster) {
    var n1 = cluster.nodes().get(0);
    var processes = cluster.capability(Processes.class).orElseThrow();
    processes.kill(cluster.nodes().get(2));
    processes.pause(cluster.nodes().get(1));
    cluster
        .capability(Network.class)
        .orElseThrow()
        .cut(Grudge.between(List.of(List.of("n1"), List.of("n2", "n3"))), Network.Cut.BLACKHOLE);
    cluster.capability(Clocks.class).ifPresent(clocks -> clocks.bump(n1, Duration.ofHours(1)));
    cluster.capability(Disks.class).ifPresent(disks -> disks.slowSync(n1, FOR_EVER));
  }
}
