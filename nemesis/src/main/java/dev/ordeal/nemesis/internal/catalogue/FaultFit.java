package dev.ordeal.nemesis.internal.catalogue;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Machines;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Plan;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the faults that a plan derives from a stack it may inject: those that the user
 * has not excluded, and that the cluster supports. An exclusion matches by kind, and by links or
 * targets.
 */
public final class FaultFit {
  private final List<Fault> exclusions;
  private final Cluster cluster;
  private final Map<Fault, Boolean> allowed = new HashMap<>();
  private final Map<Fault, Boolean> supported = new HashMap<>();
  private final List<Fault> unusedExclusions;

  /** For each kind of fault that the cluster does not support, the first reason. */
  private final Map<String, Lack> lacks = new LinkedHashMap<>();

  private record Lack(Fault fault, SetupFailure failure) {
    String reason() {
      Throwable root = failure;
      while (root.getCause() != null) {
        root = root.getCause();
      }
      return String.valueOf(root.getMessage());
    }
  }

  /** Begins to fit a plan, given the faults that the user has excluded. */
  public FaultFit(List<Fault> exclusions, Cluster cluster) {
    this.exclusions = exclusions;
    this.cluster = cluster;
    this.unusedExclusions = new ArrayList<>(exclusions);
  }

  /** Returns the exclusions that have matched no fault so far. */
  public List<Fault> unusedExclusions() {
    return unusedExclusions;
  }

  /**
   * Returns one sentence for each reason why faults were unsupported so far. A verdict has few
   * lines.
   */
  public List<String> lacks() {
    var byReason =
        lacks.values().stream()
            .collect(Collectors.groupingBy(Lack::reason, LinkedHashMap::new, Collectors.toList()));
    return byReason.values().stream().map(FaultFit::sentence).toList();
  }

  private static String sentence(List<Lack> alike) {
    Lack first = alike.get(0);
    var kinds = alike.stream().map(one -> one.fault.inject()).collect(Collectors.joining(", "));
    return alike.size() == 1
        ? leftOut(first.fault.words(), String.valueOf(first.failure.getMessage()))
        : "The faults " + kinds + " were left out: " + first.reason() + ".";
  }

  /** Returns the number of nodes of a service. */
  public int replicasOf(String service) {
    return ClusterNames.asStack(cluster).named(service).map(one -> one.nodes().size()).orElse(1);
  }

  /** Returns whether the cluster is a stack of services. */
  public boolean hasServices() {
    return cluster.capability(Services.class).isPresent();
  }

  /** Returns whether an exclusion names some nodes of a service. */
  public boolean distinguishes(List<String> nodes) {
    return exclusions.stream()
        .flatMap(one ->
            Stream.concat(
                shapes(one).stream().flatMap(shape -> shape.named().stream()),
                Stream.ofNullable(one.aim().get(Parameters.TARGETS))))
        .flatMap(names -> Stream.of(names.split("[,+]")))
        .anyMatch(nodes::contains);
  }

  /** Returns whether one of the nodes shares its machine, and cannot be cut off from the others. */
  public boolean hasInseparable(List<String> nodes) {
    return cluster.capability(Machines.class).stream()
        .flatMap(machines -> machines.nodes().values().stream())
        .filter(together -> together.size() > 1)
        .flatMap(Set::stream)
        .anyMatch(node -> nodes.contains(node) && !supports(Fault.partition(Shape.apart(node))));
  }

  /** Returns whether a fault may be injected. If the cluster lacks it, the verdict says so. */
  public boolean allows(Fault fault) {
    return allowed.computeIfAbsent(fault, any -> !isExcluded(fault) && isSupported(fault));
  }

  /**
   * Like {@link #allows}, for a fault that most stacks lack, and whose absence needs no mention.
   */
  public boolean offers(Fault fault) {
    return !isExcluded(fault) && supports(fault);
  }

  /** Returns whether the cluster can inject a fault. */
  public boolean supports(Fault fault) {
    return supported.computeIfAbsent(fault, any -> lackFor(Plan.of(fault), cluster).isEmpty());
  }

  /** Returns whether the user has excluded a fault. */
  public boolean isExcluded(Fault fault) {
    var matching = exclusions.stream().filter(one -> covers(one, fault)).toList();
    unusedExclusions.removeAll(matching);
    return !matching.isEmpty();
  }

  private boolean covers(Fault exclusion, Fault fault) {
    if (!exclusion.inject().equals(fault.inject())) {
      return false;
    }
    String word = exclusion.aim().get(Parameters.TARGETS);
    if (word == null) {
      return shapes(exclusion).stream().anyMatch(this::maySelectAnyLink)
          || links(exclusion).containsAll(links(fault));
    }
    Targets own = Targets.of(fault.aim().getOrDefault(Parameters.TARGETS, word));
    if (Targets.of(word) instanceof Targets.Named named) {
      return own instanceof Targets.Named some
          && ClusterNames.nodes(named.names(), cluster)
              .containsAll(ClusterNames.nodes(some.names(), cluster));
    }
    return !(Targets.of(word) instanceof Targets.It) || own instanceof Targets.It;
  }

  /** Any node may become the leader. */
  private boolean maySelectAnyLink(Shape shape) {
    String leader = Targets.leader().word();
    return (shape.isRandom() && shape.named().isEmpty())
        || (shape.named().contains(leader)
            && !ClusterNames.all(cluster).containsAll(Services.nodesNamed(cluster, leader)));
  }

  /** Returns the links of a fault, together with their reverses. */
  private Set<Link> links(Fault fault) {
    var links = new HashSet<Link>();
    for (Shape shape : shapes(fault)) {
      for (Link link : shape.grudge(cluster, new SplittableRandom(0)).links()) {
        links.add(link);
        links.add(new Link(link.to(), link.from()));
      }
    }
    return links;
  }

  /** Returns the shapes among which a fault chooses. */
  static List<Shape> shapes(Fault fault) {
    return Stream.ofNullable(fault.aim().get(Parameters.SHAPE))
        .flatMap(word -> Stream.of(word.split(",")))
        .map(Shape::of)
        .toList();
  }

  private boolean isSupported(Fault fault) {
    var lack = failureOf(Plan.of(fault), cluster);
    lack.ifPresent(why -> lacks.putIfAbsent(fault.inject(), new Lack(fault, why)));
    return lack.isEmpty();
  }

  /** Returns the sentence with which a verdict lists a fault that a named plan has left out. */
  public static String leftOut(String fault, String why) {
    return "The fault '" + fault + "' was left out: " + why + ".";
  }

  /** Returns why a cluster cannot run a plan, if it cannot. */
  public static Optional<String> lackFor(Plan plan, Cluster cluster) {
    return failureOf(plan, cluster).map(lack -> String.valueOf(lack.getMessage()));
  }

  private static Optional<SetupFailure> failureOf(Plan plan, Cluster cluster) {
    try {
      plan.nemesis().requireSupport(cluster);
      return Optional.empty();
    } catch (SetupFailure lack) {
      return Optional.of(lack);
    }
  }
}
