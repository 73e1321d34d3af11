package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.ordeal.checkers.Progress;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Three simulated nodes with a constant record {@code meta} and a changing record {@code wal/7}.
 * Each checks the first at its start, and a test decides how it reacts to damage.
 */
final class Replicas {
  /** The nodes whose clients get no connection. */
  final Set<String> down = new HashSet<>();

  Consumer<SimulatedHost> atDamage = host -> {};
  Consumer<SimulatedHost> atStart = host -> {};
  private final Set<String> started = new HashSet<>();

  /** Returns a trial whose clients need only a response from their node. */
  static Trial asking(Path store, Set<String> down) {
    return printing(store, down).quiet();
  }

  static Trial printing(Path store, Set<String> down) {
    var workload =
        new Workload(
            "asking",
            node ->
                op -> {
                  if (down.contains(node.name())) {
                    throw new ConnectException("Connection refused");
                  }
                  return op.ok();
                },
            invoke("ask").repeat().stagger(ofMillis(50)),
            eachProcess(invoke("ask").untilOk().stagger(ofMillis(50))),
            "progress",
            new Progress("ask", "a response"));
    return Trial.named("replicas")
        .faults(Plan.calm())
        .store(RunStore.at(store))
        .seed(7)
        .workload(workload)
        .concurrency(3)
        .recovery(ofSeconds(2));
  }

  /** Returns a plan that injects a fault once, soon. */
  static Plan once(Fault fault) {
    return fault.once(ofMillis(300)).after(ofMillis(300));
  }

  /** Returns a port that can stand for the service to which the clients connect. */
  static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 1000, InetAddress.getLoopbackAddress());
  }

  /** Logs a panic and exits. */
  void refuse(SimulatedHost host) {
    down.add(host.name());
    host.log("panic: bad checksum");
    throw new IllegalStateException("bad checksum");
  }

  SimulatedBackend backend() {
    return SimulatedBackend.of(3, name -> new Replica());
  }

  private final class Replica implements SimulatedNode {
    @Override
    public void start(SimulatedHost host) {
      if (host.now() == 0) {
        started.remove(host.name());
      }
      down.remove(host.name());
      Map<String, @Nullable Object> meta = Map.of("id", host.name());
      if (started.add(host.name())) {
        host.disk().write("meta", meta);
      } else if (!host.disk().read("meta").orElse(Map.of()).equals(meta)) {
        atDamage.accept(host);
      }
      atStart.accept(host);
      tick(host);
    }

    private void tick(SimulatedHost host) {
      host.disk().write("wal/7", Map.of("time", host.now() + 1));
      host.disk().sync(() -> {});
      host.nodes().stream()
          .filter(peer -> !peer.equals(host.name()))
          .forEach(peer -> host.send(peer, Map.of("type", "beat")));
      host.after(ofMillis(100), () -> tick(host));
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {}
  }
}
