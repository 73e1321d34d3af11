package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.agent.Protocol.Ending;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.facts.Inventory;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.internal.capabilities.JvmPoints;
import dev.ordeal.harness.cluster.internal.capabilities.Leaders;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Declared;
import dev.ordeal.nemesis.internal.evidence.MembershipProbe;
import dev.ordeal.nemesis.internal.injection.Holds;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The events for which the experiments of one run wait. The schedule registers each under the id of
 * its watch, and the nemesis then watches for it. A list that is a part of another plan finds the
 * trial's declarations here, and leaves its inventory. Thread-safe.
 */
public final class ExperimentEvents {
  private static final Duration POLL = Duration.ofMillis(20);

  /** The user's query may open a connection to each node, so the pauses grow with the wait. */
  private static final Duration LEADER_POLL = Duration.ofMillis(200);

  private static final int POLLS_PER_STEP = 5;

  private final Map<InjectionId, BiConsumer<Cluster, Watch>> byId = new ConcurrentHashMap<>();
  private final List<Supplier<List<Inventory.Item>>> inventories = new CopyOnWriteArrayList<>();
  private volatile List<String> claimants = List.of();
  private final Map<String, Set<String>> shards = new ConcurrentHashMap<>();
  private volatile Declared declared = Declared.NOTHING;
  private volatile Holds holds = new Holds();
  private volatile Optional<PointSweeper> sweeper = Optional.empty();

  /** Creates the events of a run whose nemesis is not yet known. */
  public ExperimentEvents() {}

  /** Connects this to the state of the run's nemesis. */
  public void attach(Holds ofRun, Optional<PointSweeper> points) {
    holds = ofRun;
    sweeper = points;
    inventories.clear();
  }

  /** Sets what the trial declares about the reaction of its clusters. */
  public void declare(Declared reaction) {
    declared = reaction;
  }

  /** Returns what the trial declares about the reaction of its clusters. */
  public Declared declared() {
    return declared;
  }

  /** Registers the source of an inventory, which is read when the run has ended. */
  public void addInventory(Supplier<List<Inventory.Item>> items) {
    inventories.add(items);
  }

  /** Returns one source for each time that the list has begun. */
  public List<Supplier<List<Inventory.Item>>> inventories() {
    return List.copyOf(inventories);
  }

  /** Returns the faults that the points need which have been discovered so far. */
  public List<PointFault> points() {
    return sweeper.map(PointSweeper::plannedFaults).orElse(List.of());
  }

  /**
   * Registers the event that a fault has affected this many requests. Its node is their sender, or
   * their receiver if clients sent them.
   */
  public void expectRequests(InjectionId id, InjectionId fault, int count) {
    byId.put(
        id,
        (cluster, watch) ->
            watch.poll(
                cluster,
                "requests",
                () -> {
                  var affected = holds.affected(fault);
                  long sum = affected.values().stream().mapToLong(Long::longValue).sum();
                  if (sum >= count) {
                    var link =
                        Collections.max(affected.entrySet(), Map.Entry.comparingByValue()).getKey();
                    String end = link.from().equals(Network.CLIENTS) ? link.to() : link.from();
                    node(cluster, end)
                        .ifPresent(node -> watch.saw(node, "requests affected: " + sum));
                  }
                  return Optional.of(POLL);
                }));
  }

  private static Optional<Node> node(Cluster cluster, String name) {
    return cluster.nodes().stream().filter(node -> node.name().equals(name)).findAny();
  }

  /** Registers the event of a condition. */
  public void expect(InjectionId id, Condition event) {
    byId.put(id, event::watch);
  }

  /** Registers a watch that has no event, and only marks a period. */
  public void expectNothing(InjectionId id) {
    byId.put(id, (cluster, watch) -> {});
  }

  /**
   * Registers the event that one of some nodes of a service claims to lead it.
   *
   * @param earlier the nodes whose claim counts only after a query has shown that it has ended
   * @param inherited the shards that the candidates must lead between them; if there are any, a
   *     node that already led others counts too
   */
  public void expectLeader(
      InjectionId id,
      List<String> service,
      List<String> candidates,
      List<String> earlier,
      Set<String> inherited) {
    var stale = new HashSet<>(earlier);
    expectClaims(
        id,
        service,
        (_, all) -> {
          stale.retainAll(claimants);
          var others = all.stream().filter(node -> candidates.contains(node.name())).toList();
          return inherited.isEmpty()
              ? others.stream().filter(node -> !stale.contains(node.name())).findFirst()
              : heir(others, inherited);
        });
  }

  private Optional<Node> heir(List<Node> leaders, Set<String> inherited) {
    var led = leaders.stream().flatMap(node -> shardsOf(node.name()).stream()).toList();
    return leaders.stream()
        .filter(node -> !Collections.disjoint(shardsOf(node.name()), inherited))
        .findFirst()
        .filter(_ -> led.containsAll(inherited));
  }

  /**
   * Registers the event that a service has a leader. One that a held request is for comes first,
   * and then the one that other services have sent the most.
   */
  public void expectReceivingLeader(InjectionId id, List<String> service) {
    expectClaims(
        id,
        service,
        (cluster, all) -> {
          var held = cluster.capability(LinkRequests.class).map(LinkRequests::held);
          var receivers = held.orElse(List.of()).stream().map(one -> one.link().to()).toList();
          // The counts come from the proxies, and a single leader needs none.
          Map<Link, Long> requests =
              cluster
                  .capability(Traffic.class)
                  .filter(_ -> all.size() > 1)
                  .map(Traffic::requests)
                  .orElse(Map.of());
          return all.stream()
              .max(
                  Comparator.comparingInt(
                          (Node node) -> Collections.frequency(receivers, node.name()))
                      .thenComparingLong(node -> received(requests, node, service)));
        });
  }

  private static long received(Map<Link, Long> requests, Node node, List<String> peers) {
    return requests.entrySet().stream()
        .filter(
            link -> link.getKey().to().equals(node.name()) && !peers.contains(link.getKey().from()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Registers the event that exactly one node of a service claims to lead it. */
  public void expectSoleLeader(InjectionId id, List<String> service) {
    expectClaims(id, service, (_, all) -> all.stream().findFirst().filter(any -> all.size() == 1));
  }

  private void expectClaims(
      InjectionId id,
      List<String> service,
      BiFunction<Cluster, List<Node>, Optional<Node>> choice) {
    byId.put(
        id,
        (cluster, watch) ->
            LeaderCondition.poll(
                cluster,
                watch,
                polls ->
                    cluster.capability(VirtualTime.class).isPresent()
                        ? POLL
                        : LEADER_POLL.multipliedBy(1 + polls / POLLS_PER_STEP),
                () -> {
                  Leaders leaders = Leaders.of(cluster);
                  List<Node> all = leaders.among(service).orElseThrow().get();
                  claimants = all.stream().map(Node::name).toList();
                  all.forEach(node -> shards.put(node.name(), leaders.shardsOf(node.name())));
                  return choice.apply(cluster, all);
                }));
  }

  /** Registers the event that the system no longer lists a node as a member. */
  public void expectRemoval(InjectionId id, String name) {
    byId.put(
        id,
        (cluster, watch) -> {
          Node node = node(cluster, name).orElseThrow();
          var probe =
              new MembershipProbe(
                  cluster, cluster.capability(Membership.class).orElseThrow(), node);
          watch.poll(
              cluster,
              "members",
              () -> {
                if (probe.isReportedAs(false)) {
                  watch.saw(node, name + " is no member");
                }
                return Optional.of(LEADER_POLL);
              });
        });
  }

  /** Returns whether the heal of an injection was rejected, and has not been seen to progress. */
  public boolean isHealRejected(InjectionId id) {
    return holds.isHealRejected(id);
  }

  /** Returns the nodes that claimed to lead in the latest query. */
  public List<String> claimants() {
    return claimants;
  }

  /** Returns the shards that a node led when it last claimed to, if its service names them. */
  public Set<String> shardsOf(String node) {
    return shards.getOrDefault(node, Set.of());
  }

  /** Registers the event that a thread is held at a point, after some calls were let through. */
  public void expectPoint(InjectionId id, PointFault fault, int skipped) {
    byId.put(id, (cluster, watch) -> arm(fault, skipped, cluster, watch));
  }

  private void arm(PointFault fault, int skipped, Cluster cluster, Watch watch) {
    var armed =
        cluster
            .capability(JvmPoints.class)
            .orElseThrow()
            .arm(
                sweeper.orElseThrow().nodes(),
                hit -> {
                  if (skipped > 0) {
                    arm(fault, skipped - 1, cluster, watch);
                    hit.end(Ending.CONTINUE);
                  } else {
                    sweeper.orElseThrow().hold(hit, fault.due(), watch);
                  }
                });
    watch.closes(armed::close);
    armed.addExact(fault.point().name(), fault.otherCallers());
  }

  /** Returns the condition that is registered for a watch, if there is one. */
  public Optional<Condition> condition(InjectionId id) {
    return Optional.ofNullable(byId.remove(id)).map(event -> event::accept);
  }
}
