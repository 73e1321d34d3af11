package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.LONG;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.MEDIUM;
import static dev.ordeal.nemesis.internal.experiments.catalogue.LinkExperiments.SHORT;

import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Clocks;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.CustomFault;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.CustomFaults;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.internal.capabilities.Maintenance;
import dev.ordeal.harness.cluster.internal.capabilities.Versions;
import dev.ordeal.nemesis.Failover;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.catalogue.FaultFit;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that production does to a stack, as experiments for each of its services and links.
 *
 * <p>An <em>application</em> serves the clients or has dependencies. A service that others depend
 * on is a <em>dependency</em>. A service may be both.
 */
final class StackCatalogue {
  private final Cluster cluster;
  private final FaultFit fit;
  private final Discoveries seen;
  private final List<LinkExperiments> links = new ArrayList<>();
  private final List<LinkExperiments> idleLinks = new ArrayList<>();
  private final List<ServiceExperiments> services = new ArrayList<>();

  /** The services, except the clusters of which only a failover matters. */
  private final List<ServiceExperiments> underTest = new ArrayList<>();

  private final List<ServiceExperiments> applications = new ArrayList<>();
  private final List<ServiceExperiments> dependencies = new ArrayList<>();

  private final List<ClusterExperiments> clusters = new ArrayList<>();
  private final List<FailoverExperiments> failoverClusters = new ArrayList<>();

  /** The dependencies whose declared failover is imitated on the links to them. */
  private final List<ServiceExperiments> imitatedFailovers = new ArrayList<>();

  private final List<String> omittedFailovers = new ArrayList<>();
  private final List<LeaseExperiments> leases = new ArrayList<>();

  /**
   * Lists the services and links.
   *
   * @param spared the nodes that no fault may affect, even through their links
   */
  StackCatalogue(Cluster cluster, List<String> spared, FaultFit fit, Discoveries seen) {
    this.cluster = cluster;
    this.fit = fit;
    this.seen = seen;
    var stack = ClusterNames.asStack(cluster);
    var serving = Roles.serving(cluster).stream().map(Node::name).toList();
    Predicate<Member> isTested = one -> !one.isJob() && !spared.containsAll(one.nodes());
    for (Member member : stack.all().stream().filter(isTested).toList()) {
      var called =
          member.dependencies().stream()
              .flatMap(name -> stack.named(name).stream())
              .filter(isTested)
              .toList();
      for (Member dependency : called) {
        var link = new LinkExperiments(member, dependency, seen);
        (seen.idleLinks().contains(link.target().name()) ? idleLinks : links).add(link);
      }
      var nodes = member.nodes().stream().filter(node -> !spared.contains(node)).toList();
      boolean isApplication = !called.isEmpty() || !Collections.disjoint(serving, nodes);
      var service = new ServiceExperiments(member, nodes, isApplication, seen, fit);
      boolean isDependency =
          !isApplication
              || stack.all().stream().anyMatch(one -> one.dependencies().contains(member.name()));
      if (member.failsOver()) {
        planFailover(service, isDependency);
      }
      if (member.isExempt() || (!isApplication && isStub(service))) {
        continue;
      }
      services.add(service);
      if (!isApplication && isFailoverCluster(service)) {
        failoverClusters.add(new FailoverExperiments(service, versions(service)));
        continue;
      }
      underTest.add(service);
      if (isApplication) {
        applications.add(service);
      }
      if (isDependency) {
        dependencies.add(service);
      }
      if (serving.containsAll(nodes)) {
        seen.lease()
            .ifPresent(held -> leases.add(new LeaseExperiments(service, separable(service), held)));
      }
      if (service.isCluster()) {
        clusters.add(new ClusterExperiments(service, separable(service)));
      }
    }
  }

  /** A cluster really fails over, in the experiments that it gets anyway. */
  private void planFailover(ServiceExperiments service, boolean isDependency) {
    String omission = "The failover of " + service.service().name() + " was left out: %s.";
    if (service.service().isExempt()) {
      omittedFailovers.add(omission.formatted("it is exempt from faults"));
    } else if (isDependency && !isFailoverCluster(service)) {
      imitatedFailovers.add(service);
    } else if (!isDependency && service.nodes().size() == 1) {
      omittedFailovers.add(omission.formatted("it has one node, and no service depends on it"));
    }
  }

  /** Returns a sentence for each declared failover that no experiment can test. */
  List<String> omittedFailovers() {
    return omittedFailovers;
  }

  private boolean isFailoverCluster(ServiceExperiments one) {
    return one.service().failsOver()
        && one.isCluster()
        && one.treatsNodesAlike()
        && Leaders.of(cluster).among(one.nodes()).isPresent();
  }

  /** That the test's own HTTP server cannot be killed is not worth a note in each verdict. */
  private boolean isStub(ServiceExperiments one) {
    return one.service().isHttp()
        && one.service().kind().equals("running")
        && !fit.offers(Fault.kill(one.all()));
  }

  /** Returns the experiments that the cluster supports, the cheap and productive ones first. */
  List<Procedure> experiments(boolean hasSessions) {
    var all = new ArrayList<Procedure>();
    all.addAll(offered(leases.stream().flatMap(LeaseExperiments::all)));
    all.addAll(whole(failoverClusters.stream().flatMap(FailoverExperiments::all)));
    all.addAll(whole(ClusterExperiments::takeover));
    all.addAll(whole(ClusterExperiments::outages));
    all.addAll(whole(ClusterExperiments::halves));
    all.addAll(all(clusters, ClusterExperiments::handovers));
    all.addAll(all(links, LinkExperiments::lostResponses));
    all.addAll(all(links, LinkExperiments::httpErrors));
    all.addAll(all(links, LinkExperiments::resets));
    all.addAll(all(underTest, ServiceExperiments::kills));
    all.addAll(failovers(Failover.READ_ONLY));
    all.addAll(all(links, one -> Stream.of(one.outage(Cut.REFUSE, SHORT))));
    // One experiment is enough to report that a link is not in use.
    all.addAll(all(idleLinks, one -> Stream.of(one.outage(Cut.REFUSE, SHORT))));
    all.addAll(all(clusters, ClusterExperiments::shortIsolations));
    all.addAll(whole(ClusterExperiments::overlaps));
    all.addAll(whole(ClusterExperiments::partitions));
    all.addAll(all(links, one -> fit.isExcluded(one.slow()) ? Stream.of() : one.races()));
    all.addAll(all(underTest, ServiceExperiments::stops));
    all.addAll(optional());
    all.addAll(all(links, this::silences));
    all.addAll(all(links, one -> Stream.of(one.latency())));
    all.addAll(all(applications, ServiceExperiments::pauses));
    all.addAll(all(underTest, this::deployment));
    all.addAll(failovers(Failover.GONE));
    all.addAll(all(underTest, ServiceExperiments::killOfAll));
    all.addAll(
        all(
            applications,
            one -> one.disturbedRestart(linksOf(one).map(LinkExperiments::link).toList())));
    applications.forEach(one -> all.addAll(new PointExperiments(one).all().toList()));
    all.addAll(all(links, one -> Stream.of(one.outage(Cut.REFUSE, MEDIUM))));
    all.addAll(all(applications, this::isolations));
    all.addAll(whole(ClusterExperiments::others));
    all.addAll(whole(one -> new ColdStartExperiments(one).all()));
    boolean isSimulated = cluster.capability(VirtualTime.class).isPresent();
    all.addAll(whole(one -> new RecoveryExperiments(one).all(isSimulated)));
    all.addAll(whole(ClusterExperiments::lateRequests));
    all.addAll(offered(links.stream().flatMap(this::lateRequests)));
    all.addAll(offered(maintenance(hasSessions)));
    all.addAll(offered(damage(hasSessions).flatMap(DamageExperiments::all)));
    all.addAll(
        all(
            links,
            one -> Stream.of(one.outage(Cut.REFUSE, LONG), one.outage(Cut.BLACKHOLE, LONG))));
    all.addAll(all(dependencies, one -> isCalled(one) ? one.longKill() : Stream.of()));
    all.addAll(all(clusters, ClusterExperiments::longIsolations));
    all.addAll(whole(one -> new RandomMixes(one, seen.seed()).all()));
    return all.isEmpty() ? ofClients() : all;
  }

  /**
   * Returns the experiments of one application and its links that leave its dependencies running.
   */
  List<Procedure> ofDependencies(String name) {
    var used = links.stream().filter(one -> one.from().name().equals(name)).toList();
    var idle = idleLinks.stream().filter(one -> one.from().name().equals(name)).toList();
    var own = applications.stream().filter(one -> one.service().name().equals(name)).toList();
    var pauses = all(own, ServiceExperiments::pauses);
    return Stream.of(
            all(used, LinkExperiments::lostResponses),
            all(used, LinkExperiments::httpErrors),
            all(own, ServiceExperiments::kills),
            all(used, one -> Stream.of(one.outage(Cut.REFUSE, SHORT))),
            all(idle, one -> Stream.of(one.outage(Cut.REFUSE, SHORT))),
            all(used, this::silences),
            all(used, one -> Stream.of(one.latency())),
            pauses.isEmpty() ? all(own, this::isolations) : pauses,
            all(own, ServiceExperiments::killOfAll),
            all(used, one -> Stream.of(one.outage(Cut.REFUSE, MEDIUM))))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the experiments that only test the loss which each cluster must survive. */
  List<Procedure> losses(int nodes) {
    return whole(one -> Stream.concat(one.loss(nodes), one.flappingFollower()));
  }

  /** A user who excludes the silence of a link also means the silent loss of its responses. */
  private Stream<Procedure> silences(LinkExperiments one) {
    return fit.isExcluded(Fault.silenceRequests(one.link())) ? Stream.of() : one.silences();
  }

  /**
   * A user who excludes the holds or the silence of a link also means a request that waits long.
   */
  private Stream<Procedure> lateRequests(LinkExperiments one) {
    return Stream.of(Fault.holdRequests(one.link()), Fault.silenceRequests(one.link()))
            .anyMatch(fit::isExcluded)
        ? Stream.of()
        : one.lateRequests();
  }

  private boolean isCalled(ServiceExperiments dependency) {
    return links.stream().anyMatch(one -> one.to().equals(dependency.service()));
  }

  /** A plan that combines the list with others schedules the user's faults itself. */
  private Stream<Procedure> maintenance(boolean hasSessions) {
    return CustomFaults.of(cluster).values().stream()
        .filter(any -> hasSessions)
        .flatMap(
            task -> serviceOf(task).flatMap(one -> new MaintenanceExperiments(one, task).all()));
  }

  private Stream<ServiceExperiments> serviceOf(CustomFault task) {
    return services.stream()
        .filter(one -> Maintenance.serviceOf(task).equals(Optional.of(one.service().name())));
  }

  /** Returns why a maintenance task lacks some of its experiments, if it does. */
  Optional<String> omission(CustomFault task) {
    String service = Maintenance.serviceOf(task).orElseThrow();
    if (serviceOf(task).findAny().isEmpty()) {
      return Optional.of(FaultFit.leftOut(task.name(), "no fault targets " + service));
    }
    return serviceOf(task)
        .filter(one -> !one.keepsWrites())
        .findAny()
        .map(any ->
            "Crashes during '%s' were left out: %s may lose writes."
                .formatted(task.name(), service));
  }

  private Stream<LinkExperiments> linksOf(ServiceExperiments application) {
    return links.stream().filter(one -> one.from().equals(application.service()));
  }

  /** A replica that cannot reach its dependencies loses its leases, but keeps running. */
  private Stream<Procedure> isolations(ServiceExperiments application) {
    var cut = separable(application);
    return cut.isEmpty()
        ? Stream.of()
        : Stream.concat(application.leaderIsolation(cut), application.isolations(MEDIUM, cut));
  }

  /** Returns the dependencies from which a service can be cut off. */
  private List<String> separable(ServiceExperiments service) {
    return linksOf(service)
        .filter(one -> fit.offers(Fault.partition(one.link())))
        .map(one -> one.to().name())
        .toList();
  }

  /** Returns the experiments of clusters for which each main fault is available. */
  private List<Procedure> whole(Function<ClusterExperiments, Stream<Procedure>> experiments) {
    return whole(clusters.stream().flatMap(experiments));
  }

  private List<Procedure> whole(Stream<Procedure> some) {
    return offered(some.filter(one -> one.mainFaults().stream().allMatch(this::isAvailable)));
  }

  /**
   * The clients' links may get a kind of fault that the peers' lack, so the verdict must say so.
   */
  private boolean isAvailable(Fault fault) {
    return fault.aim().containsKey(Parameters.SHAPE) ? fit.allows(fault) : fit.offers(fault);
  }

  /** Returns the names of the clusters for which each node is visited, because none is a leader. */
  List<String> withoutLeader() {
    return clusters.stream()
        .map(one -> one.service().service())
        .filter(one -> Leaders.of(cluster).among(one.nodes()).isEmpty())
        .map(Member::name)
        .toList();
  }

  /** Returns a sentence for each service whose files could be damaged, but are not. */
  List<String> withoutDamage(boolean hasSessions) {
    return damage(hasSessions).flatMap(one -> one.omission().stream()).toList();
  }

  /** A service that has declared its tolerance is a cluster, even if no traffic has shown that. */
  private Stream<DamageExperiments> damage(boolean hasSessions) {
    var tolerant = ClusterNames.toleratingDamage(cluster);
    return services.stream()
        .filter(one ->
            (one.isCluster() && underTest.contains(one)) || tolerant.containsAll(one.nodes()))
        .map(one ->
            new DamageExperiments(new ClusterExperiments(one, List.of()), cluster, hasSessions));
  }

  /** Only the links of its clients can be disturbed if a lone service runs elsewhere. */
  private List<Procedure> ofClients() {
    return all(
        List.of(Cut.values()),
        cut ->
            Stream.of(
                Procedure.of(Network.CLIENTS, LinkExperiments.outageName(cut, SHORT), "")
                    .underLoad(Duration.ZERO, Procedure.FEW)
                    .inject(Fault.partition(Shape.CLIENTS, cut))
                    .lasting(SHORT)
                    .quick()));
  }

  /** A definition names no target, so its fault visits each service, and must affect one. */
  List<Procedure> custom(CustomFault definition) {
    Procedure visits = Procedure.of("custom", definition.name(), "").quick();
    for (ServiceExperiments service : services) {
      Fault fault = Fault.custom(definition, Targets.named(service.nodes().get(0)));
      if (service.service().lossWindow().isZero()
          || !definition.traits().contains(FaultTrait.ENDS_PROCESS)) {
        visits =
            visits
                .underLoad(Duration.ZERO, Procedure.FEW)
                .inject(fault)
                .underLoad(SHORT, Procedure.FEW)
                .heal(fault);
      }
    }
    return visits.keeping(fit::offers).stream().toList();
  }

  /** A server without a standby cannot fail over, so only its declaration adds this fault. */
  private List<Procedure> failovers(Failover mode) {
    return all(imitatedFailovers, service -> Stream.of(service.failover(mode)));
  }

  /** Returns the dependencies that could fail over, but are not declared to. */
  List<String> withoutFailover() {
    return dependencies.stream()
        .filter(one ->
            !one.service().failsOver() && fit.offers(Fault.failover(one.all(), Failover.READ_ONLY)))
        .map(one -> one.service().name())
        .toList();
  }

  /** A dependency is deployed only if it has versions. */
  private Stream<Procedure> deployment(ServiceExperiments service) {
    List<String> versions = versions(service);
    return service.isApplication() || !versions.isEmpty()
        ? service.deployment(versions)
        : Stream.of();
  }

  private List<String> versions(ServiceExperiments service) {
    Node first = service.all().choose(cluster, new SplittableRandom(0)).get(0);
    return cluster.capability(Versions.class).map(all -> all.declared(first)).orElse(List.of());
  }

  /** Returns the experiments that need something that a service has declared, such as its disks. */
  private List<Procedure> optional() {
    var clocks = offered(services.stream().flatMap(ServiceExperiments::clockJumps));
    if (cluster.capability(Clocks.class).isPresent() && clocks.isEmpty()) {
      // A service has declared clocks that this platform cannot skew, which the verdict must list.
      clocks = all(services, ServiceExperiments::clockJumps);
    }
    // Without such disks, a power loss would only repeat the crash.
    var withDisks = services.stream().filter(one -> fit.supports(one.slowSync()));
    return Stream.of(
            offered(withDisks.map(ServiceExperiments::powerLoss)),
            clocks,
            offered(services.stream().flatMap(ServiceExperiments::leaves)))
        .flatMap(List::stream)
        .toList();
  }

  private List<Procedure> offered(Stream<Procedure> some) {
    return some.flatMap(one -> one.keeping(fit::offers).stream()).toList();
  }

  /** Returns the faults of the kinds that only the experiments at requests may need. */
  List<Fault> holds() {
    return links.stream()
        .flatMap(one -> Stream.of(Fault.holdRequests(one.link()), Fault.deliverLate(one.link())))
        .map(one -> one.atMost(1))
        .filter(fit::offers)
        .toList();
  }

  /** Returns the nodes whose I/O points may be tested. */
  List<String> sweptNodes() {
    return applications.stream()
        .filter(one -> one.service().lossWindow().isZero())
        .flatMap(one -> one.nodes().stream())
        .toList();
  }

  private <T> List<Procedure> all(List<T> subjects, Function<T, Stream<Procedure>> experiments) {
    return subjects.stream()
        .flatMap(experiments)
        .flatMap(one ->
            one
                .keeping(fault ->
                    one.mainFaults().contains(fault) ? fit.allows(fault) : fit.offers(fault))
                .stream())
        .toList();
  }
}
