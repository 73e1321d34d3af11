package dev.ordeal.harness.cluster.running;

import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Leadership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Question;
import dev.ordeal.harness.cluster.ReadyCheck;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.running.internal.RunningRunner;
import dev.ordeal.harness.internal.nodes.HttpQuestion;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ServiceCluster;
import dev.ordeal.harness.internal.services.ServiceSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A backend for a system that Ordeal does not start: a running server, the application of a
 * {@code @SpringBootTest}, containers that the test starts itself, or a library in the test's JVM.
 *
 * <pre>{@code
 * RunningBackend.at("127.0.0.1:5432")
 * RunningBackend.at(() -> "127.0.0.1:" + port)
 * RunningBackend.inThisJvm()
 * }</pre>
 *
 * <p>Clients reach each node through a proxy, so their links can be cut, delayed, limited in
 * bandwidth and reset. To kill, stop or pause nodes, supply the actions with {@link #kills}, {@link
 * #stops} or {@link #pauses}. A trial with an unsupported fault fails before it starts, and its
 * message explains what is missing.
 *
 * <p>A fault of your own action is confirmed if the node responded to a probe just before it, and
 * does not afterwards. For a library without a readiness check, Ordeal instead looks for client
 * errors that did not occur before the first fault. An operation must fail with such an error
 * during the fault, and during more than half of the faults of its kind. If there is only one, the
 * failures must span at least half of its duration.
 *
 * <p>This backend cannot see a node exit. It repeats a start action for as long as that throws,
 * with a backoff from 0.1 s to 2 s. If the action still throws after the start timeout of the final
 * heal, the run is a harness failure.
 *
 * <p>A port that a container engine maps passes the default readiness check too early, so use
 * {@code RunningContainers} or {@link #readyWhen}. Once a node has responded to a probe with data,
 * a connection that closes without data no longer counts as its response.
 */
public final class RunningBackend implements Backend {
  private final ServiceSpec settings;

  private RunningBackend(ServiceSpec settings) {
    this.settings = settings;
  }

  /**
   * Returns a backend whose nodes {@code n1}, {@code n2}, ... listen at the given addresses. An
   * address is a host and port, such as {@code 127.0.0.1:5432}, or a URL with a port.
   *
   * @throws IllegalArgumentException if there are no addresses
   */
  public static RunningBackend at(String... addresses) {
    return at(Arrays.stream(addresses).<Supplier<String>>map(address -> () -> address).toList());
  }

  /**
   * Returns a backend for nodes whose addresses are known only when the trial runs, as with random
   * ports. Each supplier is called when the cluster opens, and again after its node is restarted.
   *
   * @throws IllegalArgumentException if there are no suppliers
   */
  @SafeVarargs
  @SuppressWarnings("varargs")
  public static RunningBackend at(Supplier<String>... addresses) {
    return at(List.of(addresses));
  }

  /**
   * Returns a backend with one node for each address supplier. Each supplier is called when the
   * cluster opens, and again after its node is restarted.
   *
   * @throws IllegalArgumentException if the list is empty
   */
  public static RunningBackend at(List<Supplier<String>> addresses) {
    if (addresses.isEmpty()) {
      throw new IllegalArgumentException(
          "addresses must not be empty; for a library without an address, use"
              + " RunningBackend.inThisJvm()");
    }
    return new RunningBackend(RunningRunner.service(addresses.size(), addresses));
  }

  /**
   * Returns a backend for a library in this JVM. Its single node has no address, and clients call
   * the library directly.
   */
  public static RunningBackend inThisJvm() {
    return inThisJvm(1);
  }

  /**
   * Returns a backend for several instances of a library in this JVM. The nodes have no addresses,
   * and clients distinguish them by {@link Node#name}.
   *
   * @throws IllegalArgumentException if {@code nodes} is less than 1
   */
  public static RunningBackend inThisJvm(int nodes) {
    if (nodes < 1) {
      throw new IllegalArgumentException("nodes must be at least 1, but was " + nodes);
    }
    return new RunningBackend(RunningRunner.service(nodes, List.of()));
  }

  /**
   * Returns a copy that supports kill faults, using the given actions to kill a node and to start
   * it again. If a fault has several targets, {@code kill} is called for all of them in parallel,
   * as are the first actions of {@link #stops} and {@link #pauses}.
   */
  public RunningBackend kills(NodeAction kill, NodeAction start) {
    return with(Deed.KILL, kill, start);
  }

  /**
   * Returns a copy that supports stop faults, using the given actions to shut a node down
   * gracefully and to start it again.
   */
  public RunningBackend stops(NodeAction stop, NodeAction start) {
    return with(Deed.STOP, stop, start);
  }

  /**
   * Returns a copy that supports pause faults, using the given actions to pause a node and to
   * resume it.
   *
   * @throws IllegalArgumentException if this backend is for a library in this JVM
   */
  public RunningBackend pauses(NodeAction pause, NodeAction resume) {
    if (settings.ports().isEmpty()) {
      throw new IllegalArgumentException(
          "pauses are not supported for a library in this JVM, because no probe could confirm them;"
              + " use .kills(...) instead");
    }
    return with(Deed.PAUSE, pause, resume);
  }

  /**
   * Returns a copy with the given time limit for a node to become ready, both initially and after a
   * restart. The default is 10 seconds.
   */
  public RunningBackend startTimeout(Duration timeout) {
    return with(settings.nodes().withStartTimeout(timeout));
  }

  /**
   * Returns a copy in which a node is ready only when the predicate also returns true. By default,
   * a node is ready as soon as its port accepts a connection. The predicate is polled, and an
   * exception counts as "not ready yet". For a library in this JVM, it also serves as the probe
   * that confirms faults.
   */
  public RunningBackend readyWhen(Predicate<? super Node> ready) {
    return with(settings.nodes().withReadyWhen(ready));
  }

  /** Returns a copy as {@link #readyWhen(Predicate)} does, for a check that may throw anything. */
  public RunningBackend readyWhen(ReadyCheck ready) {
    return readyWhen((Predicate<Node>) ready);
  }

  /**
   * Returns a copy in which a node is ready only when an HTTP GET of the given path, such as {@code
   * /health}, returns a status from 200 to 399.
   *
   * @throws IllegalArgumentException if the path does not begin with a slash
   */
  public RunningBackend readyAt(String path) {
    return readyWhen(new HttpQuestion(path));
  }

  /**
   * Returns a copy that finds the current leader with the given function. This provides the {@link
   * Leadership} capability, which faults that target the leader require.
   */
  public RunningBackend leader(Function<? super List<Node>, Optional<Node>> leader) {
    return with(settings.nodes().withLeader(leader));
  }

  /**
   * Returns a copy that finds the current leader by asking each node whether it leads. A node for
   * which the query throws does not lead, so the query need not handle nodes that are down.
   */
  public RunningBackend leaderWhen(Leadership.Claim claim) {
    return with(settings.nodes().withLeaderClaim(claim));
  }

  /**
   * Returns a copy whose probes send the given request to confirm that a fault took effect. The
   * default is {@link Question#ours}, a line of JSON that servers with another protocol may log as
   * an error.
   */
  public RunningBackend probe(Question question) {
    return with(settings.nodes().withProbe(question));
  }

  @Override
  public String name() {
    return settings.kind().word();
  }

  @Override
  public String describe() {
    return settings.ports().isEmpty()
        ? "a library in the test's JVM, "
            + settings.nodes().count()
            + (settings.nodes().count() == 1 ? " instance" : " instances")
        : settings.nodes().count()
            + " servers that were already running, each behind a proxy for clients";
  }

  @Override
  public Cluster open(Site site) {
    return ServiceCluster.open(List.of(settings), site);
  }

  private RunningBackend with(NodeSettings nodes) {
    return new RunningBackend(settings.with(nodes));
  }

  private RunningBackend with(Deed action, NodeAction there, NodeAction back) {
    var runner = (RunningRunner) settings.runner();
    return new RunningBackend(settings.with(runner.with(action, there, back)));
  }
}
