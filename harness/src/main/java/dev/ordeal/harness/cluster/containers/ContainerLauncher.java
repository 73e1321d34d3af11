package dev.ordeal.harness.cluster.containers;

import dev.ordeal.harness.cluster.HostPort;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.Waiting;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeLauncher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Launches the containers of a cluster. */
final class ContainerLauncher extends NodeLauncher {
  /** Each poll of a starting node costs two calls to the engine, which compete with the node. */
  private static final Duration POLL = Duration.ofMillis(40);

  private final ContainerCluster cluster;
  private final int port;
  private final Optional<ContainerClocks> clocks;

  ContainerLauncher(ContainerCluster cluster, int port, Optional<ContainerClocks> clocks) {
    super(cluster);
    this.cluster = cluster;
    this.port = port;
    this.clocks = clocks;
  }

  @Override
  protected void spawn(Node node) {
    clocks.ifPresent(clock -> clock.starting(node.name()));
    cluster.process(node).start();
  }

  @Override
  protected Optional<Long> exitCode(Node node) {
    return cluster.process(node).exitCode();
  }

  @Override
  public boolean listens(Node node) {
    var access = cluster.links().of(node.name()).access();
    boolean isListening =
        cluster
            .process(node)
            .address()
            .filter(host -> access.isListening(new HostPort(host, port)))
            .isPresent();
    if (!isListening) {
      Waiting.pause(POLL);
    }
    return isListening;
  }

  @Override
  public String port(Node node) {
    return Integer.toString(port);
  }

  @Override
  public void admitClients(Node node) {
    cluster.mesh().serveClients(node.name(), true);
  }

  @Override
  public void ready(Node node) {
    clocks.ifPresent(clock -> clock.started(node));
    if (cluster.process(node).ready()) {
      // A connection that was attempted while the node was down is retried only after seconds.
      cluster.mesh().drop(node.name());
    }
  }

  @Override
  public void exited(Node node) {
    cluster.process(node).finishLog();
    cluster.disconnect(node);
  }

  /**
   * Returns whether the node's container is known to have stopped. Returns false if the container
   * engine on the node's machine no longer responds, because the node's state is then unknown.
   */
  @Override
  public boolean isDead(Node node) {
    return !cluster.process(node).engine().isLost() && !alive(node);
  }

  @Override
  public List<Death> deaths(Node node) {
    var container = cluster.process(node);
    return container.engine().isLost() ? List.of() : container.unaskedDeaths();
  }

  @Override
  protected String logText(Node node) {
    return cluster.process(node).explanation();
  }

  @Override
  public List<String> log(Node node) {
    return cluster.process(node).lastLines();
  }
}
