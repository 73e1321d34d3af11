package dev.ordeal.nemesis;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.SetupFailure;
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
import java.util.function.Consumer;

/** Derives the stages of {@link DependenciesOf} from the services of a cluster. */
final class DependencyFit {
  private final DependenciesOf plan;
  private final Cluster cluster;
  private final Map<Fault, Boolean> allowed = new HashMap<>();
  private final List<Fault> unusedExclusions;

  /** For each kind of fault that the cluster does not support, the first reason. */
  private final Map<String, String> lacks = new LinkedHashMap<>();

  private DependencyFit(DependenciesOf plan, Cluster cluster) {
    this.plan = plan;
    this.cluster = cluster;
    this.unusedExclusions = new ArrayList<>(plan.without());
  }

  /**
   * Returns the stages, without the faults that are excluded or unsupported.
   *
   * @throws SetupFailure if the plan makes no sense for this cluster
   */
  static DependencyStages of(DependenciesOf plan, Cluster cluster, Consumer<String> leftOut) {
    var fit = new DependencyFit(plan, cluster);
    DependencyStages stages = fit.stages();
    if (!fit.unusedExclusions.isEmpty()) {
      throw fit.failure(
          "has no fault like '%s' to exclude; its faults are %s"
              .formatted(
                  fit.unusedExclusions.get(0).words(),
                  stages.faults().stream().map(Fault::words).toList()));
    }
    if (stages.faults().stream().noneMatch(fault -> fault.aim().containsKey(Parameters.SHAPE))) {
      throw fit.failure(
          "has no fault left for any link"
              + fit.lacks.values().stream().findFirst().map(". "::concat).orElse(""));
    }
    fit.lacks.values().forEach(leftOut);
    return stages;
  }

  private SetupFailure failure(String what) {
    return new SetupFailure("the plan '" + plan.name() + "' " + what);
  }

  private DependencyStages stages() {
    var services =
        cluster
            .capability(Services.class)
            .orElseThrow(() -> failure("requires services: run the trial on Stack.of(...)"));
    var names = services.all().stream().map(Member::name).toList();
    Member app =
        services
            .named(plan.service())
            .orElseThrow(() -> failure("names an unknown service; the services are " + names));
    NamedPlans.requireKnown(plan.exempt(), cluster);
    var spared = ClusterNames.nodes(plan.exempt(), cluster);
    var replicas = app.nodes().stream().filter(node -> !spared.contains(node)).toList();
    var dependencies =
        app.dependencies().stream()
            .flatMap(name -> services.named(name).stream())
            .filter(one -> !spared.containsAll(one.nodes()))
            .toList();
    if (dependencies.isEmpty() || replicas.isEmpty()) {
      throw failure("has no link to test: declare the dependencies with dependsOn(...)");
    }
    var stages = new DependencyStages(app, replicas, dependencies, this::allows);
    if (dependencies.stream().noneMatch(Member::isHttp)) {
      lacks.put(
          "http-error",
          "HTTP errors were left out: no tested dependency is declared with .http() or .https().");
    }
    return stages;
  }

  private boolean allows(Fault fault) {
    return allowed.computeIfAbsent(fault, any -> !isExcluded(fault) && isSupported(fault));
  }

  private boolean isExcluded(Fault fault) {
    var matching = plan.without().stream().filter(one -> covers(one, fault)).toList();
    unusedExclusions.removeAll(matching);
    return !matching.isEmpty();
  }

  private boolean covers(Fault exclusion, Fault fault) {
    if (!exclusion.inject().equals(fault.inject())) {
      return false;
    }
    String targets = exclusion.aim().get(Parameters.TARGETS);
    if (targets == null) {
      return links(exclusion).containsAll(links(fault));
    }
    return !(Targets.of(targets) instanceof Targets.Named named)
        || ClusterNames.nodes(named.names(), cluster).contains(fault.aim().get(Parameters.TARGETS));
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

  private List<Shape> shapes(Fault fault) {
    return Optional.ofNullable(fault.aim().get(Parameters.SHAPE))
        .map(word -> ShapeParser.parse(word, cluster))
        .map(shape -> shape instanceof AnyShape any ? any.shapes() : List.of(shape))
        .orElse(List.of());
  }

  private boolean isSupported(Fault fault) {
    try {
      Plan.of(fault).nemesis().requireSupport(cluster);
      return true;
    } catch (SetupFailure lack) {
      lacks.putIfAbsent(
          fault.inject(),
          "The fault '" + fault.words() + "' was left out: " + lack.getMessage() + ".");
      return false;
    }
  }
}
