package dev.ordeal.harness.cluster.processes;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.NodeLauncher;
import dev.ordeal.harness.internal.ports.Listening;
import java.util.List;
import java.util.Optional;

/** Launches the child processes of a cluster. */
final class ProcessLauncher extends NodeLauncher {
  private final ProcessCluster cluster;
  private final Homes homes;
  private final Optional<ProcessClocks> clocks;

  ProcessLauncher(ProcessCluster cluster, Homes homes, Optional<ProcessClocks> clocks) {
    super(cluster);
    this.cluster = cluster;
    this.homes = homes;
    this.clocks = clocks;
  }

  /**
   * Returns a reason to delay the node's launch if another program is listening on one of the
   * node's ports. That program would otherwise be mistaken for the node.
   */
  @Override
  public Optional<String> obstacle(Node node) {
    homes.refresh(node.name());
    return homes.allOf(node.name()).stream()
        .filter(Listening::at)
        .findFirst()
        .map(port -> "another program is listening on its port " + port);
  }

  @Override
  protected void spawn(Node node) {
    cluster.spawn(node);
  }

  @Override
  protected Optional<Long> exitCode(Node node) {
    return cluster.process(node).exitCode();
  }

  @Override
  public boolean listens(Node node) {
    homes.refresh(node.name());
    return Listening.at(homes.of(node.name()));
  }

  @Override
  public String port(Node node) {
    return homes.of(node.name()).toString();
  }

  @Override
  public void admitClients(Node node) {
    cluster.mesh().serveClients(node.name(), true);
  }

  @Override
  public void ready(Node node) {
    homes.refresh(node.name());
    cluster.process(node).ready();
    clocks.ifPresent(clock -> clock.started(node));
  }

  @Override
  public void exited(Node node) {
    cluster.mesh().serveClients(node.name(), false);
  }

  @Override
  public boolean relocate(Node node) {
    boolean isTaken = cluster.process(node).portTaken();
    if (isTaken) {
      String name = node.name();
      homes.give(name);
      homes.ports().forEach(port -> cluster.mesh().moveTo(name, port, homes.upstream(name, port)));
    }
    return isTaken;
  }

  /**
   * Returns whether the node logged that its port is in use, and one of its ports is indeed not
   * free. This can be temporary: recently closed connections block a port for a server that does
   * not set {@code SO_REUSEADDR}.
   */
  @Override
  public boolean isHeldUp(Node node) {
    return cluster.process(node).portTaken()
        && !homes.allOf(node.name()).stream().allMatch(Listening::isFree);
  }

  /**
   * Returns why a failed launch is the fault of the harness or the machine rather than of the node,
   * if it is. A port conflict counts only if the node is down and one of its ports really is in
   * use; an error in the node's log is not enough.
   */
  @Override
  public Optional<String> harnessTrouble(Node node) {
    boolean isBlocked = !alive(node) && (obstacle(node).isPresent() || isHeldUp(node));
    return isBlocked ? Optional.of("one of its ports is in use") : super.harnessTrouble(node);
  }

  @Override
  public List<Death> deaths(Node node) {
    return cluster.process(node).unaskedDeaths(node.name());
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
