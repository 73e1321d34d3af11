package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.facts.ClientRequests;
import dev.ordeal.checkers.internal.facts.DisturbedProxies;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkProof;
import dev.ordeal.checkers.internal.facts.LinkProof.Method;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.PacketUse;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.UndetectableSilences;
import dev.ordeal.checkers.internal.timeline.FaultTraits;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.CustomLinks;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.Addressing;
import dev.ordeal.harness.internal.supervision.ClientTimeout;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Declares what a run must show about its links, and measures how the system uses them. */
final class LinkAudit implements AutoCloseable {

  private final TrialSettings settings;
  private final Cluster cluster;
  private final List<LinkFacts.Service> services;
  private final boolean isNeeded;
  private final boolean isSampled;
  private final boolean mayDisturbAnyLink;
  private final boolean isHandWritten;
  private final LinkMonitor monitor;

  /** The proxied links that each function of a hand-written nemesis has disturbed. */
  private final Map<String, Set<Link>> byFunction = new LinkedHashMap<>();

  /** The {@link System#nanoTime} of the history's time 0. No op is recorded before its time. */
  private long origin = Long.MAX_VALUE;

  /**
   * Begins the audit, before the setup hooks and the first operation.
   *
   * @param isHandWritten whether the nemesis is the user's, which does not name the links that it
   *     disturbs
   */
  LinkAudit(TrialSettings settings, Cluster cluster, boolean isHandWritten) {
    this.settings = settings;
    this.cluster = cluster;
    this.isHandWritten = isHandWritten;
    this.services =
        cluster.capability(Services.class).stream()
            .flatMap(all -> all.all().stream())
            .filter(one -> !one.isJob())
            .map(one -> new LinkFacts.Service(one.name(), one.nodes(), one.dependencies()))
            .toList();
    var proxies = cluster.capability(LinkMonitor.Source.class);
    var linkFaults =
        settings.faults().kinds().entrySet().stream()
            .filter(kind -> FaultTraits.has(kind.getKey(), FaultTrait.AFFECTS_LINKS))
            .flatMap(kind -> Stream.of(kind.getKey(), kind.getValue()))
            .collect(Collectors.toSet());
    this.isNeeded =
        !linkFaults.isEmpty()
            && (proxies.isPresent()
                || !services.isEmpty()
                || cluster.capability(Traffic.class).filter(Traffic::isAvoidable).isPresent());
    // An exploration must learn of a bypass even from a run that has no link fault.
    boolean hasDependencies = !LinkFacts.declaredBy(services).isEmpty();
    var customFaults =
        settings.faults().kinds().entrySet().stream()
            .filter(kind -> !FaultTraits.kinds().contains(kind.getKey()))
            .flatMap(kind -> Stream.of(kind.getKey(), kind.getValue()))
            .toList();
    boolean hasCustomFaults = !customFaults.isEmpty();
    this.isSampled = proxies.isPresent() && (isNeeded || hasDependencies || hasCustomFaults);
    this.mayDisturbAnyLink =
        isHandWritten && proxies.isEmpty() && (hasCustomFaults || !linkFaults.isEmpty());
    cluster.capability(CustomLinks.class).ifPresent(CustomLinks::take);
    var sampledAt = new HashSet<>(linkFaults);
    sampledAt.addAll(customFaults);
    this.monitor =
        isSampled
            ? proxies.orElseThrow().monitor(linkFaults)
            : new ReportedTraffic(
                cluster
                    .capability(Traffic.class)
                    .filter(one -> isNeeded || (hasCustomFaults && one.isAvoidable())),
                sampledAt);
  }

  /** Returns the links that the user's faults may have disturbed, if the nodes can bypass them. */
  private List<Link> customLinks() {
    if (cluster.capability(Network.class).isEmpty()
        || !cluster.capability(Traffic.class).map(Traffic::isAvoidable).orElse(true)) {
      return List.of();
    } else if (!mayDisturbAnyLink) {
      return cluster.capability(CustomLinks.class).map(CustomLinks::take).orElse(List.of());
    }
    var nodes = cluster.nodes().stream().map(Node::name).toList();
    Set<Link> used = cluster.capability(Traffic.class).map(Traffic::ever).orElse(Set.of());
    var ofClients =
        nodes.stream()
            .map(node -> new Link(Network.CLIENTS, node))
            .filter(link -> nodes.size() == 1 || used.contains(link));
    return Stream.concat(Grudge.oneWay(nodes, nodes).links().stream(), ofClients).toList();
  }

  /** Returns what the run must show about its links. */
  List<Obligation> obligations() {
    var subjects = new ArrayList<>(LinkFacts.declaredBy(services));
    if (subjects.isEmpty()) {
      subjects.add(
          services.isEmpty() && cluster.nodes().size() > 1 ? LinkFacts.NODES : LinkFacts.CLIENTS);
    }
    return isNeeded
        ? subjects.stream().map(link -> Obligation.open(Obligation.Kind.LINK, link)).toList()
        : List.of();
  }

  /** Takes note of an event of the run. */
  void record(Op event) {
    origin = Math.min(origin, System.nanoTime() - event.time());
    monitor.record(event);
    if (isHandWritten && event.isNemesis() && event.type().completes()) {
      byFunction
          .computeIfAbsent(event.f(), any -> new LinkedHashSet<>())
          .addAll(monitor.disturbed());
    }
  }

  /**
   * Returns the links of each of the user's faults that met no traffic. A plan checks that at each
   * injection of a custom fault, if the backend reports its traffic.
   */
  private Stream<Link> unused(List<Link> custom, Optional<Traffic> traffic) {
    return Stream.<Collection<Link>>concat(
            Stream.of(custom).filter(any -> isHandWritten || traffic.isEmpty()),
            byFunction.values().stream().filter(any -> traffic.isPresent()))
        .filter(links -> !hadTraffic(links, traffic))
        .flatMap(Collection::stream);
  }

  /** Returns the facts with the measurements of a run that has reached its end. */
  RecordedFacts addedTo(RecordedFacts facts, History history) throws InterruptedException {
    RecordedFacts ofLinks = withLinks(facts, history);
    return cluster
        .capability(Traffic.class)
        .filter(_ -> cluster.capability(VirtualTime.class).isEmpty())
        .map(traffic -> new ClientTraffic(traffic, origin).unsentIn(history).addedTo(ofLinks))
        .orElse(ofLinks);
  }

  private RecordedFacts withLinks(RecordedFacts facts, History history)
      throws InterruptedException {
    var traffic = cluster.capability(Traffic.class);
    List<Link> custom = customLinks();
    if (!isNeeded && !isSampled && custom.isEmpty()) {
      return facts;
    }
    var undetectable =
        new UndetectableSilences(
            traffic.stream()
                .flatMap(seen -> seen.undetectablySilent().stream())
                .map(link -> new FaultTargets.Link(link.from(), link.to()))
                .toList());
    var links =
        monitor.finish(services).with(traffic.isPresent() ? silenced(traffic.get()) : List.of());
    var disturbed =
        new DisturbedProxies(
            named(
                Stream.concat(Stream.of(monitor.disturbed(), custom), byFunction.values().stream())
                    .flatMap(Collection::stream)),
            named(unused(custom, traffic)));
    var measured = withClientRequests(withPackets(facts, traffic), history);
    return LinkProof.addedTo(
        links.addedTo(undetectable.addedTo(disturbed.addedTo(measured))), proofs(links));
  }

  /** Simulated clients have no other way to a node than their links. */
  private RecordedFacts withClientRequests(RecordedFacts facts, History history) {
    boolean isAvoidable =
        cluster.capability(VirtualTime.class).isEmpty()
            && (isSampled
                || cluster.capability(Traffic.class).filter(Traffic::isAvoidable).isPresent());
    return isAvoidable
        ? monitor
            .clientRequests()
            .map(times -> RequestMatching.of(history, origin, times))
            .orElse(new ClientRequests(List.of()))
            .addedTo(facts)
        : facts;
  }

  /** The traffic of real nodes is unavoidable only if their packets are counted. */
  private RecordedFacts withPackets(RecordedFacts facts, Optional<Traffic> traffic) {
    return traffic
        .filter(seen -> isSampled && !services.isEmpty() && !seen.isAvoidable())
        .map(seen -> new PacketUse(named(seen.ever().stream())).addedTo(facts))
        .orElse(facts);
  }

  private static List<FaultTargets.Link> named(Stream<Link> links) {
    return links.distinct().map(link -> new FaultTargets.Link(link.from(), link.to())).toList();
  }

  private static boolean hadTraffic(Collection<Link> links, Optional<Traffic> traffic) {
    Set<Link> used = traffic.map(Traffic::ever).orElse(Set.of());
    return links.stream()
        .anyMatch(one -> used.contains(one) || used.contains(new Link(one.to(), one.from())));
  }

  /** Returns the weakest proof among the unmeasured links of each subject that has any. */
  private List<LinkProof> proofs(LinkFacts links) {
    var proofs = new ArrayList<LinkProof>();
    links
        .callers()
        .forEach((subject, uses) ->
            uses.stream()
                .filter(use -> !use.isMeasured())
                .map(this::method)
                .max(Comparator.naturalOrder())
                .ifPresent(method -> proofs.add(proof(subject, method, uses))));
    return proofs;
  }

  /** A cut cannot refute suspicious connections, because other calls may need the link. */
  private LinkProof proof(String subject, Method method, List<LinkUse> uses) {
    var suspicion = uses.stream().flatMap(use -> monitor.suspicion(use.to()).stream()).findFirst();
    return new LinkProof(subject, method, method == Method.NONE ? suspicion.orElse("") : "");
  }

  private Method method(LinkUse use) {
    var source =
        cluster
            .capability(Addressing.class)
            .map(known -> known.source(new Link(use.from(), use.to())));
    boolean isQuiet = !use.isHidden() && monitor.sawNoDirectUse(use.to());
    return switch (source.orElse(Addressing.Source.ANYWHERE)) {
      case NOWHERE -> Method.CONSTRUCTION;
      case RECEIVER -> isQuiet ? Method.SAMPLES : Method.NONE;
      case ANYWHERE -> Method.NONE;
    };
  }

  /**
   * Returns the calls of nodes that no release has ended, because the final phase failed anyway.
   */
  private List<LinkFacts.Silenced> silenced(Traffic traffic) {
    Duration limit = settings.hasDeadline() ? settings.recovery() : ClientTimeout.of(cluster);
    var silenced = new ArrayList<LinkFacts.Silenced>();
    traffic
        .unanswered()
        .forEach((link, ages) -> {
          if (!link.from().equals(Network.CLIENTS)) {
            long overdue = ages.stream().filter(age -> age.compareTo(limit) >= 0).count();
            silenced.add(
                new LinkFacts.Silenced(
                    link.from(), link.to(), ages.size(), overdue, Collections.max(ages)));
          }
        });
    return silenced;
  }

  @Override
  public void close() {
    monitor.close();
  }
}
