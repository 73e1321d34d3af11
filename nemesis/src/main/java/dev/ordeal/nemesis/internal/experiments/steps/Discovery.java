package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.Services.Member;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests.Role;
import dev.ordeal.nemesis.internal.experiments.catalogue.Discoveries;
import dev.ordeal.nemesis.internal.experiments.catalogue.FileKind;
import dev.ordeal.nemesis.internal.experiments.catalogue.Procedure;
import dev.ordeal.nemesis.internal.experiments.catalogue.SeenRequest;
import dev.ordeal.nemesis.internal.experiments.catalogue.StackExperiments;
import dev.ordeal.nemesis.internal.faults.ConnectionFaults;
import dev.ordeal.nemesis.internal.injection.ClusterNames;
import dev.ordeal.nemesis.internal.triggers.PointFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds the requests and points at which experiments are placed. Only the baseline contributes
 * requests, because those of error handling differ from run to run, and do not recur without a
 * fault. Except in a cluster, changes to files count whenever they appear, as those of a compaction
 * or a recovery do. Times are in nanoseconds. This class is mutable.
 */
final class Discovery {
  /** Outlasts the interval at which Kafka's consumers commit their offsets by default. */
  private static final Duration LONGEST_SETTLING = Duration.ofSeconds(6);

  private static final List<Role> ORDER =
      List.of(Role.COMMIT, Role.OPAQUE, Role.WRITE, Role.READ, Role.HANDSHAKE);

  private final Cluster cluster;
  private final StackExperiments plan;
  private final Services stack;
  private final long start;
  private final long seed;
  private final Optional<Lease> lease;
  private final Map<SeenRequest, Long> before;
  private final Set<String> earlyPoints = new HashSet<>();
  private Map<SeenRequest, Long> atExperiment = Map.of();
  private List<SeenRequest> recurring = List.of();

  /** The writes that never begin a transaction. */
  private List<SeenRequest> innerWrites = List.of();

  private final List<SeenRequest> absent = new ArrayList<>();
  private final Set<List<String>> absentEvents = new HashSet<>();
  private int kinds = -1;
  private final Set<String> peers = new HashSet<>();
  private final Set<String> searched = new HashSet<>();
  private final Map<String, Integer> leaders = new HashMap<>();

  /** Only the latest round counts, because a client may use its link just to find the others. */
  private Set<String> called = Set.of();

  private Optional<Traffic.Ear> ofRound;

  /** Only the baseline counts, because the files that faults cause differ from run to run. */
  private Map<String, List<FileKind>> files = Map.of();

  Discovery(Cluster cluster, StackExperiments plan, long now, long seed, Optional<Lease> lease) {
    this.seed = seed;
    this.lease = lease;
    this.cluster = cluster;
    this.plan = plan;
    this.stack = ClusterNames.asStack(cluster);
    this.start = now;
    cluster.capability(LinkRequests.class).ifPresent(LinkRequests::beginLoad);
    this.before = counts();
    this.ofRound = listen();
  }

  private Optional<Traffic.Ear> listen() {
    return cluster.capability(Traffic.class).map(traffic -> traffic.since(Duration.ZERO));
  }

  /** Begins the inventory of what this run could test. */
  Survey survey() {
    return new Survey(this::seen, this::service, this::isTested);
  }

  private List<LinkRequests.Request> seen() {
    return cluster.capability(LinkRequests.class).map(LinkRequests::seen).orElse(List.of());
  }

  private String service(String node) {
    return stack.of(node).map(Member::name).orElse(node);
  }

  private boolean isTested(Link link) {
    return !plan.spared().contains(link.from())
        && !plan.spared().contains(link.to())
        && stack
            .of(link.from())
            .filter(one -> !one.isJob() && one.dependencies().contains(service(link.to())))
            .filter(one -> plan.only().stream().allMatch(one.name()::equals))
            .isPresent();
  }

  /** Returns the requests that can get experiments, for whole services. The keys have no period. */
  private Map<SeenRequest, List<LinkRequests.Request>> byService() {
    return seen().stream()
        .filter(one -> isTested(one.link()) && ORDER.contains(one.role()))
        .collect(
            Collectors.groupingBy(
                one ->
                    new SeenRequest(
                        service(one.link().from()),
                        service(one.link().to()),
                        one.name(),
                        one.role(),
                        one.hasResponse(),
                        Duration.ZERO),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  private Map<SeenRequest, Long> counts() {
    var counts = new LinkedHashMap<SeenRequest, Long>();
    byService()
        .forEach((key, alike) ->
            counts.put(key, alike.stream().mapToLong(LinkRequests.Request::count).sum()));
    return counts;
  }

  /** Returns the handshakes, and the requests that the load has caused at least so many times. */
  private List<SeenRequest> requests(int least, long now) {
    var found = new ArrayList<SeenRequest>();
    counts()
        .forEach((one, total) -> {
          long count = total - before.getOrDefault(one, 0L);
          if (one.role() == Role.HANDSHAKE) {
            found.add(one);
          } else if (count >= least) {
            found.add(
                new SeenRequest(
                    one.from(),
                    one.to(),
                    one.name(),
                    one.role(),
                    one.hasResponse(),
                    Duration.ofNanos((now - start) / count)));
          }
        });
    found.sort(Comparator.comparingInt(one -> ORDER.indexOf(one.role())));
    return found;
  }

  /**
   * Ends a round of the baseline, and returns whether it has found nothing new, and each request
   * has recurred.
   */
  boolean endRound(long now) {
    recurring = requests(2, now);
    // A second claim may have been a stale one, so each round counts those again.
    searched.removeIf(service -> leaders.getOrDefault(service, 0) > 1);
    innerWrites =
        byService().entrySet().stream()
            .filter(one -> one.getKey().role() == Role.WRITE)
            .filter(
                one -> one.getValue().stream().allMatch(LinkRequests.Request::alwaysFollowsWrite))
            .map(Map.Entry::getKey)
            .toList();
    cluster.capability(Traffic.class).map(Traffic::ever).orElse(Set.of()).stream()
        .filter(link -> plan.only().isEmpty() && !link.from().equals(link.to()))
        .filter(link -> service(link.from()).equals(service(link.to())))
        .forEach(link -> peers.add(service(link.from())));
    stack.all().stream()
        .filter(one -> !Discoveries.isCluster(one, peers))
        .forEach(this::noteLeaders);
    called =
        ofRound.map(Traffic.Ear::heard).orElse(Set.of()).stream()
            .filter(link -> link.from().equals(Network.CLIENTS))
            .map(link -> service(link.to()))
            .collect(Collectors.toSet());
    ofRound = listen();
    files = cluster.capability(DataFiles.class).map(this::kindsOfFile).orElse(Map.of());
    var points = plan.events().points();
    points.forEach(one -> earlyPoints.add(one.point().name()));
    int known = kinds;
    int sent = requests(1, now).size();
    kinds = sent + (int) points.stream().filter(PointFault::isLocal).count();
    return kinds == known && sent == recurring.size();
  }

  /** Replicas that are no cluster need not have a leader, so no search waits for one. */
  private void noteLeaders(Member service) {
    var claims = Leaders.of(cluster).latest(service.nodes());
    int count = (int) claims.stream().filter(service.nodes()::contains).count();
    if (count > 0) {
      leaders.put(service.name(), count);
    }
  }

  private Map<String, List<FileKind>> kindsOfFile(DataFiles data) {
    var tolerant = ClusterNames.toleratingDamage(cluster);
    var byService = new HashMap<String, List<Map.Entry<String, Long>>>();
    for (Node node : cluster.nodes()) {
      if (tolerant.contains(node.name()) && data.obstacle(node).isEmpty()) {
        byService
            .computeIfAbsent(service(node.name()), any -> new ArrayList<>())
            .addAll(data.list(node).entrySet());
      }
    }
    return byService.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, one -> FileKind.of(one.getValue())));
  }

  /** Returns whether a longer baseline can show further requests, points or files. */
  boolean mayFindMore() {
    return plan.sweep().isPresent()
        || stack.all().stream().anyMatch(one -> !one.dependencies().isEmpty())
        || !ClusterNames.toleratingDamage(cluster).isEmpty();
  }

  /** Takes note that an experiment begins. */
  void begin(Procedure next) {
    atExperiment = next.isDiscovered() ? counts() : Map.of();
  }

  /**
   * Records that the event of an experiment did not occur, so that another request takes its place.
   * If the event is a handshake, the other handshakes of its link that did not recur during the
   * experiment are absent too.
   */
  void forget(Procedure unreached) {
    absentEvents.add(List.of(unreached.target(), unreached.event()));
    recurring.stream().filter(one -> one.isEventOf(unreached)).forEach(absent::add);
    var now = counts();
    var handshakes = now.keySet().stream().filter(one -> one.role() == Role.HANDSHAKE).toList();
    for (SeenRequest awaited :
        handshakes.stream().filter(one -> one.isEventOf(unreached)).toList()) {
      handshakes.stream()
          .filter(one -> one.from().equals(awaited.from()) && one.to().equals(awaited.to()))
          .filter(one -> Objects.equals(now.get(one), atExperiment.get(one)))
          .forEach(absent::add);
    }
    recurring = recurring.stream().filter(one -> !absent.contains(one)).toList();
  }

  /**
   * Returns whether the experiments at the first write and at the commit of a transaction stand for
   * one. That is true of a stop or a delay, but a client may handle the error of each statement in
   * another way.
   */
  boolean isRedundant(Procedure one) {
    return innerWrites.stream().anyMatch(write -> write.isEventOf(one))
        && (one.restarts() || one.kind().equals(ConnectionFaults.HOLD.name()));
  }

  /** Returns whether an earlier experiment has waited for the same event in vain. */
  boolean lacksEventOf(Procedure next) {
    return absentEvents.contains(List.of(next.target(), next.event()))
        || absent.stream().anyMatch(one -> one.isEventOf(next));
  }

  Discoveries soFar(long now) {
    var points =
        plan.events().points().stream()
            .filter(one ->
                earlyPoints.contains(one.point().name())
                    || (one.isLocal() && plan.testsLatePointsOf(one.point().node())))
            .toList();
    int connections =
        cluster
            .capability(LinkRequests.class)
            .map(all -> all.mostConnections(this::isTested))
            .orElse(0);
    var periods =
        requests(1, now).stream().filter(one -> one.role() == Role.COMMIT).map(SeenRequest::period);
    Duration settling =
        periods.reduce(Discoveries.NONE.settling(), BinaryOperator.maxBy(Duration::compareTo));
    return new Discoveries(
        recurring,
        points,
        connections,
        Collections.min(List.of(settling, LONGEST_SETTLING)),
        idleLinks(),
        Set.copyOf(peers),
        Map.copyOf(leaders),
        called,
        files,
        seed,
        lease,
        plan.events().declared().snapshotLine().isPresent());
  }

  /** Returns a cluster whose leader can be queried, unless this round has no need to. */
  Optional<Member> nextToSearch() {
    return stack.all().stream()
        .filter(one -> plan.only().isEmpty() && !one.isExempt())
        .filter(one -> Discoveries.isCluster(one, peers))
        .filter(one -> Leaders.of(cluster).among(one.nodes()).isPresent())
        .filter(one -> searched.add(one.name()))
        .findFirst();
  }

  void foundLeaders(Member service, int count) {
    leaders.put(service.name(), count);
  }

  private Set<String> idleLinks() {
    var idle = new HashSet<String>();
    cluster
        .capability(Traffic.class)
        .ifPresent(traffic -> {
          stack
              .all()
              .forEach(one -> one.dependencies().forEach(to -> idle.add(linkName(one.name(), to))));
          traffic
              .ever()
              .forEach(link -> idle.remove(linkName(service(link.from()), service(link.to()))));
        });
    return idle;
  }

  private static String linkName(String from, String to) {
    return new FaultTargets.Link(from, to).name();
  }
}
