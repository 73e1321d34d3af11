package dev.ordeal.harness.internal.services;

import dev.ordeal.harness.cluster.Deaths;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.internal.Steps;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.nodes.Death;
import dev.ordeal.harness.internal.nodes.Supervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Kills, pauses and restarts nodes, each through the host of its service. */
record ServiceProcesses(ClusterParts parts, Supervisor supervisor)
    implements Processes, Deaths, Versions {
  private ServiceHost host(Node node) {
    return parts.host(node.name());
  }

  /** Returns an objection only if no service supports the fault. */
  @Override
  public Optional<String> objection(Deed action) {
    var objections = parts.hosts().stream().map(host -> host.objection(action)).toList();
    return objections.contains(Optional.<String>empty()) ? Optional.empty() : objections.get(0);
  }

  @Override
  public Optional<String> objection(Deed action, Node node) {
    return host(node)
        .objection(action)
        .or(() ->
            parts.topology().restartObjection(node.name()).filter(any -> action != Deed.PAUSE));
  }

  @Override
  public void kill(Node node) {
    killTogether(List.of(node));
  }

  @Override
  public void killTogether(Collection<Node> nodes) {
    nodes.forEach(supervisor::ending);
    var byHost = byHost(nodes).entrySet();
    frozen(
        nodes,
        () -> InParallel.ifSeveral("killing", byHost, one -> one.getKey().kill(one.getValue())));
  }

  private Map<ServiceHost, List<Node>> byHost(Collection<Node> nodes) {
    return nodes.stream().collect(Collectors.groupingBy(this::host));
  }

  /**
   * Runs an action on nodes after all of them have been frozen, so that none can react to what the
   * action does to another. It runs even if the freeze fails, because some nodes may be frozen.
   */
  private void frozen(Collection<Node> nodes, Runnable action) {
    Steps.runAll(nodes.size() > 1 ? List.of(() -> freeze(nodes), action) : List.of(action));
  }

  private void freeze(Collection<Node> nodes) {
    var signals = new ArrayList<Runnable>();
    byHost(nodes).forEach((host, own) -> signals.addAll(host.prepareFreeze(own)));
    InParallel.ifSeveral("freezing", signals, Runnable::run);
  }

  @Override
  public List<Node> stopTogether(Collection<Node> nodes) {
    var endings = new ConcurrentHashMap<String, Ending>();
    InParallel.ifSeveral("stopping", nodes, node -> endings.put(node.name(), stop(node)));
    return nodes.stream().filter(node -> endings.get(node.name()) == Ending.KILLED).toList();
  }

  @Override
  public Ending stop(Node node) {
    return stop(node, PATIENCE);
  }

  @Override
  public Ending stop(Node node, Duration grace) {
    supervisor.ending(node);
    return host(node).stop(node, grace);
  }

  @Override
  public List<String> declared(Node node) {
    return host(node).spec().versions();
  }

  @Override
  public void use(Node node, String version) {
    if (host(node) instanceof StartingHost starting) {
      starting.use(node, version);
    }
  }

  @Override
  public void start(Node node) {
    startTogether(List.of(node));
  }

  @Override
  public void startTogether(Collection<Node> nodes) {
    supervisor.start(nodes);
  }

  @Override
  public void pause(Node node) {
    host(node).pause(node);
  }

  @Override
  public void pauseTogether(Collection<Node> nodes) {
    frozen(nodes, () -> InParallel.ifSeveral("pausing", nodes, this::pause));
  }

  @Override
  public void resume(Node node) {
    host(node).resume(node);
  }

  @Override
  public boolean alive(Node node) {
    return host(node).alive(node);
  }

  @Override
  public boolean isObserved() {
    return parts.hosts().stream().allMatch(host -> host.spec().isStarted());
  }

  @Override
  public boolean isObserved(Node node) {
    return host(node).spec().isStarted();
  }

  @Override
  public List<String> unasked() {
    return supervisor.deaths().stream()
        .map(Death::text)
        .map(death -> death + parts.data().hint(death))
        .toList();
  }

  @Override
  public Optional<String> broken() {
    return parts.broken();
  }
}
