package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.internal.capabilities.CustomFaults;
import dev.ordeal.harness.cluster.internal.capabilities.CustomLinks;
import dev.ordeal.harness.cluster.internal.capabilities.Maintenance;
import dev.ordeal.nemesis.internal.evidence.CustomTraffic;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a custom fault. A plan only names it, and the cluster has its code, so plan text, replays
 * and shrunk plans can all inject it.
 */
public record CustomMechanism(String name) implements Mechanism {
  /** The start of the kind of each custom fault. */
  static final String PREFIX = "custom/";

  /** Returns the kind of the custom fault with this name. */
  public static FaultKind kind(String name) {
    return FaultKind.ofNodes(
        PREFIX + name, "end-" + PREFIX + name, () -> new CustomMechanism(name));
  }

  private CustomFault definition(Cluster cluster) {
    var all = CustomFaults.of(cluster);
    var fault = all.get(name);
    if (fault == null) {
      throw new SetupFailure(
          "the backend has no custom fault '%s', only %s: add it with backend.withFault(...)"
              .formatted(name, all.keySet()));
    }
    return fault;
  }

  @Override
  public void requireSupport(Parameters parameters, Cluster cluster) {
    requireService(definition(cluster), cluster);
  }

  /** Throws a {@link SetupFailure} if a maintenance task names an unknown service. */
  public static void requireService(CustomFault fault, Cluster cluster) {
    var stack = ClusterNames.asStack(cluster);
    Optional<String> unknown =
        Maintenance.serviceOf(fault).filter(one -> stack.named(one).isEmpty());
    if (unknown.isPresent()) {
      throw new SetupFailure(
          "the service of the maintenance task '%s' must be one of %s, but was '%s'"
              .formatted(
                  fault.name(), stack.all().stream().map(Member::name).toList(), unknown.get()));
    }
  }

  /** A task has no lasting effect to probe, and runs only on the nodes of its service. */
  private static Effect maintain(
      CustomFault fault, String service, Parameters parameters, Cluster cluster) throws Exception {
    var own = ClusterNames.asStack(cluster).named(service).orElseThrow().nodes();
    var nodes = parameters.nodes(cluster).stream().filter(one -> own.contains(one.name())).toList();
    for (Node node : nodes) {
      fault.injection().inject(node, cluster).close();
    }
    return nodes.isEmpty()
        ? Effect.noTarget(parameters)
        : new Effect(
            Impact.onNodes(nodes.stream().map(Node::name).toList(), Map.of()),
            new ProbeResult(true, "the task has returned"));
  }

  @Override
  public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
    CustomFault fault = definition(cluster);
    Optional<String> service = Maintenance.serviceOf(fault);
    if (service.isPresent()) {
      return maintain(fault, service.get(), parameters, cluster);
    }
    List<Node> nodes = parameters.nodes(cluster);
    if (nodes.isEmpty()) {
      return Effect.noTarget(parameters);
    }
    var observed = new ArrayList<Observed>();
    for (Node node : nodes) {
      observed.add(new Observed(fault.probe(), node, cluster));
    }
    var traffic = new CustomTraffic(cluster, undo.links());
    Cluster watched =
        cluster
            .capability(CustomLinks.class)
            .map(links -> links.watching(cluster, traffic::before))
            .orElse(cluster);
    for (Node node : nodes) {
      AutoCloseable heal = fault.injection().inject(node, watched);
      undo.add(heal::close);
    }
    for (Observed one : observed) {
      one.look();
    }
    ProbeResult probed = result(observed);
    boolean isUsed = traffic.isShown();
    if (!probed.confirmed() || !isUsed) {
      observed.forEach(one -> undo.add(one::look));
      undo.probeAtHeal(traffic::look, () -> traffic.afterHeal(result(observed)));
    }
    Map<String, String> traits =
        fault.traits().isEmpty()
            ? Map.of()
            : Map.of(FaultTraits.KEY, FaultTraits.text(fault.traits()));
    var done = Impact.onNodes(nodes.stream().map(Node::name).toList(), traits);
    return new Effect(done, isUsed || !probed.confirmed() ? probed : traffic.unused());
  }

  private static ProbeResult result(List<Observed> observed) {
    return ProbeResult.all(observed.stream().map(Observed::result).toList());
  }

  /** What the probe has seen of one node, beginning before the injection. */
  private static final class Observed {
    private final CustomFault.Probe probe;
    private final Node node;
    private final Cluster cluster;
    private final boolean wasAffected;
    private boolean isAffected;
    private String failure = "";

    Observed(CustomFault.Probe probe, Node node, Cluster cluster) throws Exception {
      this.probe = probe;
      this.node = node;
      this.cluster = cluster;
      this.wasAffected = probe.isAffected(node, cluster);
    }

    /** A probe that throws must not hide that the fault is active, or fail its heal. */
    void look() throws InterruptedException {
      try {
        isAffected = isAffected || probe.isAffected(node, cluster);
      } catch (InterruptedException interrupt) {
        throw interrupt;
      } catch (Exception thrown) {
        failure = ": its probe threw " + thrown;
      }
    }

    ProbeResult result() {
      if (wasAffected) {
        return new ProbeResult(false, node.name() + " was affected before the injection");
      }
      return new ProbeResult(
          isAffected, node.name() + (isAffected ? " is affected" : " is not affected" + failure));
    }
  }
}
