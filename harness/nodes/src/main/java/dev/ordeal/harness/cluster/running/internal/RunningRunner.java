package dev.ordeal.harness.cluster.running.internal;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.running.NodeAction;
import dev.ordeal.harness.internal.nodes.NodeSettings;
import dev.ordeal.harness.internal.services.ClusterParts;
import dev.ordeal.harness.internal.services.LinkServer;
import dev.ordeal.harness.internal.services.Runner;
import dev.ordeal.harness.internal.services.ServiceHost;
import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.harness.internal.services.StubSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Describes nodes that Ordeal does not start.
 *
 * @param addresses the supplier of each node's address, or none for a library in this JVM
 * @param ways the user's actions for each kind of process fault
 * @param isUp checks that a node is up, if accepting a connection does not show it
 * @param links connects a cluster to the links through which the nodes reach their dependencies
 */
public record RunningRunner(
    List<Supplier<String>> addresses,
    Map<Deed, Way> ways,
    Predicate<Node> isUp,
    List<Function<ClusterParts, LinkServer>> links)
    implements Runner {
  /** The default time limit for a node to become ready. */
  public static final Duration START_TIMEOUT = Duration.ofSeconds(10);

  /**
   * A fault and its heal.
   *
   * @param there injects the fault
   * @param back heals it
   */
  public record Way(NodeAction there, NodeAction back) {}

  /** Returns a service with the default settings for running nodes. */
  public static ServiceSpec service(int nodes, List<Supplier<String>> addresses) {
    var runner = new RunningRunner(List.copyOf(addresses), Map.of(), node -> true, List.of());
    var spec = new ServiceSpec(runner, NodeSettings.of(nodes, START_TIMEOUT));
    return addresses.isEmpty() ? spec.withoutPorts() : spec;
  }

  /** Returns a copy with actions for one kind of fault. */
  public RunningRunner with(Deed action, NodeAction there, NodeAction back) {
    var more = new HashMap<>(ways);
    more.put(action, new Way(there, back));
    return new RunningRunner(addresses, more, isUp, links);
  }

  /** Returns the actions for a kind of fault that has some. */
  public Way way(Deed action) {
    return Objects.requireNonNull(ways.get(action));
  }

  /** Returns a copy with one more link to a dependency. */
  public RunningRunner with(Function<ClusterParts, LinkServer> link) {
    var more = new ArrayList<>(links);
    more.add(link);
    return new RunningRunner(addresses, ways, isUp, more);
  }

  /**
   * Returns the current address of a node.
   *
   * @throws dev.ordeal.harness.cluster.SetupFailure if its supplier throws or returns an invalid
   *     address
   */
  public HostPort address(int index, String name) {
    return new Addresses(addresses).of(index, name);
  }

  /** Returns the source of the stubs, if each cluster creates its own. */
  Optional<StubSource<?>> stubs() {
    return !addresses.isEmpty() && addresses.get(0) instanceof StubSource<?> source
        ? Optional.of(source)
        : Optional.empty();
  }

  @Override
  public Kind kind() {
    return Kind.RUNNING;
  }

  @Override
  public Optional<String> obstacleToCopies() {
    if (!links.isEmpty()) {
      return Optional.of("is a running service, whose FaultLink serves one stack at a time");
    }
    return stubs().isPresent()
        ? Optional.empty()
        : Optional.of(
            "is a running service, which all copies would share (Service.stub gives each stack its"
                + " own stub)");
  }

  @Override
  public ServiceHost host(ServiceSpec spec, ClusterParts parts) {
    return new RunningHost(spec, this, parts);
  }
}
