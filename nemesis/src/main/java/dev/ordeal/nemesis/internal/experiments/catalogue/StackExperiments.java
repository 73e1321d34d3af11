package dev.ordeal.nemesis.internal.experiments.catalogue;

import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Backend;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.CustomFaults;
import dev.ordeal.harness.cluster.internal.capabilities.FirstStartCrashes;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.internal.capabilities.Maintenance;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Tolerance;
import dev.ordeal.nemesis.Everything;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.NamedPlan;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Sweep;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.catalogue.FaultFit;
import dev.ordeal.nemesis.internal.catalogue.FirstStarts;
import dev.ordeal.nemesis.internal.catalogue.SweepActions;
import dev.ordeal.nemesis.internal.faults.CustomMechanism;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.triggers.ExperimentEvents;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan {@link Everything}, or a part of it, fitted to one stack of services.
 *
 * @param spared the nodes that no fault may affect
 * @param only the one service that is tested, with its links; empty if all are
 * @param custom the experiments of the user's own faults
 * @param sweep selects the I/O points and their faults, if the stack has a JVM with the agent
 * @param hasSessions false if it is a part of another plan, and so has only one stack
 */
public record StackExperiments(
    Cluster cluster,
    List<String> spared,
    FaultFit fit,
    Optional<String> only,
    List<Procedure> custom,
    Optional<Sweep> sweep,
    ExperimentEvents events,
    List<Fault> faults,
    boolean hasSessions) {
  /**
   * The inverse of the share of the trial's time that the crashes of the first start add, if the
   * list is a part of another plan.
   */
  private static final int SHARE = 20;

  /**
   * Fits the plan, unless no experiment applies or it exempts unknown nodes. Those mistakes are
   * reported as on any other cluster.
   */
  public static Optional<StackExperiments> of(
      NamedPlan source, Cluster cluster, Consumer<String> leftOut, boolean hasSessions) {
    var fit = new FaultFit(source.without(), cluster);
    var spared = ClusterNames.nodes(source.exempt(), cluster);
    var catalogue = new StackCatalogue(cluster, spared, fit, Discoveries.NONE);
    var known = catalogue.experiments(hasSessions);
    if (known.isEmpty() || !ClusterNames.all(cluster).containsAll(spared)) {
      return Optional.empty();
    }
    var ofClusters = ofClusters(cluster, spared, fit, hasSessions);
    fit.lacks().forEach(leftOut);
    var sweep = sweep(source, cluster, fit, leftOut);
    var sweptNodes = sweep.map(any -> crashable(source, cluster)).orElse(List.of());
    var replicated =
        replicated(cluster)
            .filter(one -> sweptNodes.stream().map(Node::name).anyMatch(one.nodes()::contains))
            .map(Services.Member::name)
            .toList();
    if (!replicated.isEmpty()) {
      leftOut.accept(
          ("Faults at the I/O points that %s reaches only after the baseline, such as those of a"
                  + " start, were left out. Plan.sweep() has them.")
              .formatted(String.join(", ", replicated)));
    }
    var single = catalogue.withoutFailover();
    if (!single.isEmpty()) {
      leftOut.accept(
          "Failovers were left out for %s: declare .failsOver() where production has a standby."
              .formatted(String.join(", ", single)));
    }
    catalogue.omittedFailovers().forEach(leftOut);
    var leaderless = catalogue.withoutLeader();
    if (!leaderless.isEmpty()) {
      leftOut.accept(
          ("Faults at the leader of %s were left out, and each node is targeted in turn instead."
                  + " If it has a leader, .leaderWhen(...) shortens the list.")
              .formatted(String.join(", ", leaderless)));
    }
    catalogue.withoutDamage(hasSessions).forEach(leftOut);
    // A plan that combines this one with others schedules the user's faults itself.
    List<Procedure> custom = hasSessions ? custom(cluster, catalogue, leftOut) : List.of();
    var faults = new LinkedHashSet<Fault>();
    Stream.of(known, custom, ofClusters)
        .flatMap(List::stream)
        .forEach(one -> faults.addAll(one.faults()));
    faults.addAll(catalogue.holds());
    sweep.ifPresent(one -> faults.addAll(one.faults()));
    return Optional.of(
        new StackExperiments(
            cluster,
            spared,
            fit,
            Optional.empty(),
            custom,
            sweep,
            new ExperimentEvents(),
            List.copyOf(faults),
            hasSessions));
  }

  /** Returns the services that are clusters by their declarations alone. */
  private static Stream<Services.Member> replicated(Cluster cluster) {
    return ClusterNames.asStack(cluster).all().stream()
        .filter(one ->
            Discoveries.isCluster(one, Set.of())
                || (one.nodes().size() > 1 && Leaders.of(cluster).among(one.nodes()).isPresent()));
  }

  /**
   * Returns whether the I/O points that a node reaches after the baseline get experiments. In a
   * cluster, they belong to starts and elections, and outnumber all other experiments.
   */
  public boolean testsLatePointsOf(Node node) {
    return replicated(cluster).noneMatch(one -> one.nodes().contains(node.name()));
  }

  /** Returns the experiments that the baseline adds if it finds peers and leaders. */
  private static List<Procedure> ofClusters(
      Cluster cluster, List<String> spared, FaultFit fit, boolean hasSessions) {
    var services =
        ClusterNames.asStack(cluster).all().stream()
            .map(Services.Member::name)
            .collect(Collectors.toSet());
    return new StackCatalogue(cluster, spared, fit, Discoveries.ofClusters(services))
        .experiments(hasSessions);
  }

  private static List<Procedure> custom(
      Cluster cluster, StackCatalogue catalogue, Consumer<String> leftOut) {
    var all = new ArrayList<Procedure>();
    for (CustomFault fault : CustomFaults.of(cluster).values()) {
      if (Maintenance.serviceOf(fault).isPresent()) {
        CustomMechanism.requireService(fault, cluster);
        catalogue.omission(fault).ifPresent(leftOut);
      } else if (Collections.disjoint(
          fault.traits(),
          Set.of(FaultTrait.ERASES_DATA, FaultTrait.DAMAGES_DATA, FaultTrait.LEAVES_DAMAGE))) {
        all.addAll(catalogue.custom(fault));
      } else {
        leftOut.accept(
            FaultFit.leftOut(fault.name(), "not every service can survive the loss of its data"));
      }
    }
    return all;
  }

  /** Returns the crashes of the first start that the list includes on a stack. */
  public static Optional<FirstStartCrashes> firstStarts(
      NamedPlan plan, Backend backend, Duration time) {
    return plan.without().contains(FirstStarts.FAULT) || !backend.name().equals("services")
        ? Optional.empty()
        : Optional.of(
            new FirstStartCrashes(
                cluster -> crashable(plan, cluster), time.dividedBy(SHARE), List.of(), false));
  }

  /** Returns the nodes of applications that may be crashed at their I/O points. */
  private static List<Node> crashable(NamedPlan source, Cluster cluster) {
    var fit = new FaultFit(source.without(), cluster);
    var spared = ClusterNames.nodes(source.exempt(), cluster);
    var names = new StackCatalogue(cluster, spared, fit, Discoveries.NONE).sweptNodes();
    return cluster.nodes().stream()
        .filter(node -> names.contains(node.name()) && !fit.isExcluded(Fault.kill(Targets.it())))
        .filter(node -> !fit.isExcluded(Fault.kill(Targets.named(node.name()))))
        .toList();
  }

  private static Optional<Sweep> sweep(
      NamedPlan source, Cluster cluster, FaultFit fit, Consumer<String> leftOut) {
    var agents = cluster.capability(JvmPoints.class);
    List<Node> nodes = crashable(source, cluster);
    var jvms =
        nodes.stream()
            .filter(node -> agents.filter(all -> all.obstacle(node).isEmpty()).isPresent())
            .map(Node::name)
            .toArray(String[]::new);
    // One node speaks for its replicas.
    var services = new HashSet<Optional<Services.Member>>();
    Services stack = ClusterNames.asStack(cluster);
    var obstacles =
        nodes.stream()
            .filter(node -> isProcess(node, stack))
            .filter(node -> services.add(stack.of(node.name())))
            .flatMap(node -> agents.flatMap(all -> all.obstacle(node)).stream())
            .toList();
    obstacles.forEach(why -> leftOut.accept("Faults at I/O points were left out: " + why + "."));
    if (jvms.length == 0) {
      if (!nodes.isEmpty()
          && obstacles.isEmpty()
          && cluster.capability(VirtualTime.class).isEmpty()) {
        String why =
            cluster
                .whyNot(JvmPoints.class)
                .orElse(
                    "Ordeal starts no application as a JVM process. For a JVM in a container, use"
                        + " Plan.sweep()");
        leftOut.accept("Faults at I/O points were left out: " + why + ".");
      }
      return Optional.empty();
    }
    var supported = Plan.sweep().fittedTo(cluster, any -> {}).faults();
    var actions =
        Plan.sweep().actions().stream()
            .filter(action -> supported.contains(SweepActions.fault(action)))
            .filter(action -> !fit.isExcluded(SweepActions.fault(action)));
    return Optional.of(
        Plan.sweep().of(jvms).with(Sweep.Action.CRASH, actions.toArray(Sweep.Action[]::new)));
  }

  private static boolean isProcess(Node node, Services stack) {
    return stack.all().stream()
        .anyMatch(one -> one.kind().equals("processes") && one.nodes().contains(node.name()));
  }

  /** Returns a copy for a plan that has a sweep of its own. */
  public StackExperiments withoutSweep() {
    return new StackExperiments(
        cluster, spared, fit, only, custom, Optional.empty(), events, faults, hasSessions);
  }

  /** Returns the list that follows from what a run has discovered. */
  public List<Procedure> experiments(Discoveries seen) {
    var catalogue = new StackCatalogue(cluster, spared, fit, seen);
    var own =
        only.map(catalogue::ofDependencies).orElseGet(() -> catalogue.experiments(hasSessions));
    var losses = events.declared().tolerance().map(Tolerance::nodes).map(catalogue::losses);
    return Stream.of(own, losses.orElse(List.of()), custom).flatMap(List::stream).toList();
  }
}
