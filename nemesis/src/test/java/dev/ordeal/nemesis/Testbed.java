package dev.ordeal.nemesis;

import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.client.Rpc;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Site;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.history.Op;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster of five nodes for fault tests. It reports which links deliver messages, which
 * nodes are alive, and which nodes respond.
 */
final class Testbed implements AutoCloseable {
  /** The wall-clock time at which virtual time begins. */
  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");

  static final List<String> NAMES = List.of("n1", "n2", "n3", "n4", "n5");

  private final Map<String, SimulatedHost> hosts = new HashMap<>();
  private final Set<Link> delivered = new HashSet<>();
  private final Set<String> leaders = new HashSet<>();
  private final Map<String, Integer> starts = new TreeMap<>();
  private final Map<String, Integer> received = new TreeMap<>();
  private final Cluster cluster;

  Testbed(Path folder) throws IOException {
    var site = new Site(7, Files.createDirectories(folder), folder.resolve("data"));
    cluster =
        SimulatedBackend.of(NAMES.size(), Program::new)
            .machine("a", "n1", "n2")
            .machine("b", "n3", "n4", "n5")
            .open(site);
  }

  private final class Program implements SimulatedNode {
    private final String name;

    Program(String name) {
      this.name = name;
    }

    @Override
    public void start(SimulatedHost host) {
      hosts.put(name, host);
      starts.merge(name, 1, Integer::sum);
    }

    @Override
    public void receive(String src, Map<String, @Nullable Object> body) {
      if ("ping".equals(body.get("type"))) {
        hosts.get(name).send(src, Map.of("type", "ping_ok", "in_reply_to", body.get("msg_id")));
      } else if ("write".equals(body.get("type"))) {
        hosts.get(name).disk().write("key", Map.of("value", 1L));
        if (Boolean.TRUE.equals(body.get("synced"))) {
          hosts.get(name).disk().sync(() -> received.merge(name, 1, Integer::sum));
        }
      } else {
        delivered.add(new Link(src, name));
        received.merge(name, 1, Integer::sum);
      }
    }

    @Override
    public boolean leads() {
      return leaders.contains(name);
    }
  }

  Cluster cluster() {
    return cluster;
  }

  Node node(String name) {
    return cluster.nodes().get(NAMES.indexOf(name));
  }

  /** Returns the number of times the node was started. */
  int starts(String name) {
    return starts.getOrDefault(name, 0);
  }

  /** Makes this node the only one that reports itself as the leader. */
  void elect(String name) {
    leaders.clear();
    leaders.add(name);
  }

  /** Makes the node log this line after this delay. */
  void logAfter(Duration time, String name, String line) {
    after(time, () -> hosts.get(name).log(line));
  }

  /** Runs the task after this delay in virtual time. */
  void after(Duration delay, Runnable task) {
    var time = cluster.capability(VirtualTime.class).orElseThrow();
    time.at(time.now() + delay.toNanos(), task);
  }

  /** Sends a message over every link, and returns the links that delivered it. */
  Set<Link> deliveringLinks() {
    delivered.clear();
    for (String from : NAMES) {
      NAMES.stream()
          .filter(to -> !to.equals(from))
          .forEach(to -> hosts.get(from).send(to, Map.of("type", "hello")));
    }
    pass(Duration.ofSeconds(1));
    return delivered;
  }

  /** Returns whether a link between two running nodes delivers no message. */
  boolean isPartitioned() {
    var alive = alive();
    var open = deliveringLinks();
    return links().stream()
        .anyMatch(one -> alive.containsAll(List.of(one.from(), one.to())) && !open.contains(one));
  }

  /** Sends this number of messages from one node to another. */
  void sendMessage(String from, String to, int times) {
    for (int time = 0; time < times; time++) {
      hosts.get(from).send(to, Map.of("type", "hello"));
    }
  }

  /**
   * Makes the node write a record, and optionally sync it. A sync adds one to {@link #received}.
   */
  void write(String name, boolean synced) {
    String other = NAMES.get((NAMES.indexOf(name) + 1) % NAMES.size());
    hosts.get(other).send(name, Map.of("type", "write", "synced", synced));
    pass(Duration.ofMillis(100));
  }

  /** Returns the value of the record that {@link #write} stores, or 0 if the node has none. */
  Object read(String name) {
    return hosts.get(name).disk().read("key").map(record -> record.get("value")).orElse(0L);
  }

  /** Returns the number of peer messages that the node received, plus its completed syncs. */
  int received(String name) {
    return received.getOrDefault(name, 0);
  }

  /** Returns all links between the nodes. */
  static Set<Link> links() {
    var links = new HashSet<Link>();
    for (String from : NAMES) {
      NAMES.stream().filter(to -> !to.equals(from)).forEach(to -> links.add(new Link(from, to)));
    }
    return links;
  }

  /** Returns the names of the nodes whose process exists. */
  Set<String> alive() {
    var processes = cluster.capability(Processes.class).orElseThrow();
    var alive = new TreeSet<String>();
    cluster.nodes().stream().filter(processes::alive).forEach(node -> alive.add(node.name()));
    return alive;
  }

  /** Returns the names of the nodes that respond to a ping. */
  Set<String> responding() {
    var responding = new TreeSet<String>();
    for (Node node : cluster.nodes()) {
      Rpc rpc = node.rpc();
      var _ =
          rpc.call(Map.of("type", "ping"), Duration.ofMillis(200))
              .thenAccept(response -> responding.add(node.name()))
              .whenComplete((response, failure) -> rpc.close());
    }
    pass(Duration.ofSeconds(1));
    return responding;
  }

  /** Injects the fault with this random draw, as a plan would, and returns the result. */
  static @Nullable Object inject(Nemesis nemesis, Fault fault, long draw, Cluster cluster)
      throws Exception {
    var value = new LinkedHashMap<String, Object>(fault.aim());
    value.put("draw", draw);
    return nemesis.invoke(Op.invoke(fault.inject(), value), cluster);
  }

  /** Injects the fault with this id, and returns the result. */
  static @Nullable Object inject(Nemesis nemesis, Fault fault, String id, Cluster cluster)
      throws Exception {
    var value = new LinkedHashMap<String, Object>(fault.aim());
    value.put("id", id);
    return nemesis.invoke(Op.invoke(fault.inject(), value), cluster);
  }

  /** Heals the injection with this id, and returns the result. */
  static @Nullable Object takeBack(Nemesis nemesis, Fault fault, String id, Cluster cluster)
      throws Exception {
    return nemesis.invoke(Op.invoke(fault.heal(), Map.of("id", id)), cluster);
  }

  /** Heals the fault, as a plan would, and returns the result. */
  static @Nullable Object takeBack(Nemesis nemesis, Fault fault, Cluster cluster) throws Exception {
    return nemesis.invoke(Op.invoke(fault.heal()), cluster);
  }

  /** Returns how far the node's wall clock is ahead of its monotonic clock. */
  Duration wallAhead(String name) {
    var host = hosts.get(name);
    return Duration.between(BEGIN.plusNanos(host.now()), host.wallClock());
  }

  /** Advances virtual time by this duration. */
  void pass(Duration duration) {
    var time = cluster.capability(VirtualTime.class).orElseThrow();
    long limit = time.now() + duration.toNanos();
    while (time.runNext(limit)) {
      continue;
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
