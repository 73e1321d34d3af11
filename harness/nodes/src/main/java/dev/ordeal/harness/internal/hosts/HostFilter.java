package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.Network.Cut;
import dev.ordeal.harness.internal.InParallel;
import dev.ordeal.harness.internal.hosts.Firewall.Action;
import dev.ordeal.harness.internal.hosts.Firewall.Rule;
import dev.ordeal.harness.internal.hosts.NodePorts.Port;
import dev.ordeal.harness.internal.packets.PacketFilter;
import dev.ordeal.harness.internal.packets.Shell;
import dev.ordeal.harness.internal.sockets.TcpSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The packet filter of a node on a host. A packet is from another node if it comes from that node's
 * host, and either goes to a port of this node or comes from a port of that one. A node's ports are
 * the declared ones, and any others on which its processes listen. Those ports are closed to every
 * machine that {@link HostGroup} has not admitted.
 *
 * <p>The rules cover only one IP address of each host, so a node that has reached a peer at another
 * address cannot be partitioned. On an undeclared port, such traffic is seen only if it is a TCP
 * connection that is open during a survey.
 */
final class HostFilter implements PacketFilter {
  private static final List<String> PROTOCOLS = List.of("tcp", "udp");

  private final String node;
  private final Host host;
  private final String cutChain;
  private final String countChain;
  private final String guardChain;
  private final Set<Port> declared;
  private final boolean isJob;
  private final List<HostFilter> all;
  private final Object surveying = new Object();
  private List<Rule> guardRules = List.of();
  private volatile Set<Port> ports;
  private volatile boolean hasHiddenPorts;

  /** How the node has reached a peer in a way that no rule matches, if it ever has. */
  private volatile Optional<String> stray = Optional.empty();

  private volatile Map<PacketFilter, Cut> cuts = Map.of();
  private List<Rule> cutRules = List.of();
  private Collection<PacketFilter> watched = List.of();
  private List<Rule> countRules = List.of();

  /** The source addresses that were counted before the rules last changed. */
  private final Set<String> seen = new HashSet<>();

  /**
   * Creates a filter without rules.
   *
   * @param index the position of the node among those of its host
   * @param all the filters of the cluster
   */
  HostFilter(
      String node, Host host, int index, List<Integer> ports, boolean isJob, List<HostFilter> all) {
    this.node = node;
    this.host = host;
    this.cutChain = "cut" + index;
    this.countChain = "sum" + index;
    this.guardChain = "own" + index;
    this.declared =
        PROTOCOLS.stream()
            .flatMap(protocol -> ports.stream().map(number -> new Port(protocol, number)))
            .collect(Collectors.toSet());
    this.ports = declared;
    this.isJob = isJob;
    this.all = all;
  }

  @Override
  public String address() {
    return host.address();
  }

  @Override
  public Shell shell() {
    return host.connection().shell();
  }

  @Override
  public Optional<String> obstacle() {
    if (host.runsTest()) {
      return Optional.of(
          host.name() + " runs the test too, so a partition would cut off its clients");
    }
    return hiddenPorts().or(() -> stray.map(this::describe));
  }

  /** Returns why the node may have ports that no rule covers, or empty if all are known. */
  Optional<String> hiddenPorts() {
    if (!hasHiddenPorts) {
      return Optional.empty();
    }
    return Optional.of(
        ("the ports of %s cannot be listed for the firewall, because one of its processes has"
                + " other privileges than the user of ssh; connect as root")
            .formatted(node));
  }

  private String describe(String way) {
    return ("%s connects to a peer %s, so no partition would cut that; let the nodes use ${host},"
            + " or declare their addresses with SshHosts.address")
        .formatted(node, way);
  }

  /** The counters see short connections and datagrams, but only those to declared ports. */
  private Optional<String> stray(NodePorts now) {
    String uncounted = "over IPv6, or from or to another address than those of the hosts";
    return now.outgoing().stream()
        .filter(this::isStray)
        .map(socket ->
            "from %s to %s, which are not both the addresses of their hosts"
                .formatted(ip(socket.local()), ip(socket.remote())))
        .findFirst()
        .or(() -> Optional.of(uncounted).filter(any -> now.hasStrays()));
  }

  private static String ip(InetSocketAddress address) {
    return address.getAddress().getHostAddress();
  }

  /**
   * Returns whether a connection goes to a port of a peer, but not between the hosts' addresses.
   */
  private boolean isStray(TcpSocket socket) {
    var port = new Port("tcp", socket.remote().getPort());
    var peers = all.stream().filter(peer -> peer != this && peer.ports.contains(port)).toList();
    return !peers.isEmpty()
        && !(ip(socket.local()).equals(address())
            && all.stream().anyMatch(peer -> peer.address().equals(ip(socket.remote()))));
  }

  /** Returns whether this node's filter drops any packets. */
  boolean isCutting() {
    return !cuts.isEmpty();
  }

  @Override
  public boolean isIdle() {
    return isJob;
  }

  /** A node that is down or starting keeps the ports that it had. */
  @Override
  public void survey() {
    survey(/* forgets= */ false);
  }

  /** Replaces the ports of the node's last incarnation with those that it has now. */
  void nodeIsReady() {
    survey(/* forgets= */ true);
  }

  private void survey(boolean forgets) {
    boolean hasChanged;
    synchronized (surveying) {
      var now = NodePorts.of(host.connection(), node);
      var found = new HashSet<>(forgets ? declared : ports);
      found.addAll(now.listening());
      hasHiddenPorts = now.isPartial();
      stray = stray.or(() -> stray(now));
      hasChanged = !found.equals(ports);
      ports = found;
      guard();
    }
    if (hasChanged) {
      InParallel.run("filtering", all, HostFilter::update);
    }
  }

  /** Closes the node's known ports to the machines that are not admitted. */
  void guard() {
    synchronized (surveying) {
      var rules = rules(Rule.ANYWHERE, "dport", ports, Action.DROP).toList();
      if (!rules.equals(guardRules)) {
        host.firewall().replace(guardChain, guardRules, rules);
        guardRules = rules;
      }
    }
  }

  private synchronized void update() {
    drop(cuts);
    if (!countingRules().equals(countRules)) {
      collect();
      replaceCounters();
    }
  }

  @Override
  public synchronized void drop(Map<PacketFilter, Cut> senders) {
    cuts = senders;
    var rules =
        senders.entrySet().stream()
            .flatMap(cut ->
                rules(cut.getKey(), cut.getValue() == Cut.REFUSE ? Action.REFUSE : Action.DROP))
            .distinct()
            .toList();
    if (!rules.equals(cutRules)) {
      host.firewall().replace(cutChain, cutRules, rules);
      cutRules = rules;
    }
  }

  private Stream<Rule> rules(PacketFilter sender, Action action) {
    return Stream.concat(
        rules(sender.address(), "dport", ports, action),
        rules(sender.address(), "sport", ((HostFilter) sender).ports, action));
  }

  private static Stream<Rule> rules(String source, String side, Set<Port> ports, Action action) {
    var rules = new ArrayList<Rule>();
    for (String protocol : PROTOCOLS) {
      var numbers =
          ports.stream()
              .filter(port -> port.protocol().equals(protocol))
              .map(Port::number)
              .sorted()
              .toList();
      for (int from = 0; from < numbers.size(); from += Rule.MOST_PORTS) {
        var some = numbers.subList(from, Math.min(numbers.size(), from + Rule.MOST_PORTS));
        rules.add(new Rule(source, protocol, side, some, action));
      }
    }
    return rules.stream();
  }

  @Override
  public synchronized void count(Collection<PacketFilter> senders) {
    watched = senders.stream().filter(sender -> !isJob && !sender.isIdle()).toList();
    seen.clear();
    replaceCounters();
  }

  private List<Rule> countingRules() {
    return watched.stream()
        .flatMap(sender ->
            Stream.concat(
                rules(sender, Action.COUNT_DATA),
                rules(sender.address(), "dport", ports, Action.COUNT_CONNECTIONS)
                    .filter(Rule::isTcp)))
        .distinct()
        .toList();
  }

  private void replaceCounters() {
    var rules = countingRules();
    host.firewall().replace(countChain, countRules, rules);
    countRules = rules;
  }

  private void collect() {
    host.firewall().matched(countChain, countRules).forEach(rule -> seen.add(rule.source()));
  }

  /** The counters miss a stray connection, and its link must not pass for unused. */
  @Override
  public synchronized Set<PacketFilter> counted() {
    collect();
    return watched.stream()
        .filter(one -> seen.contains(one.address()) || ((HostFilter) one).stray.isPresent())
        .collect(Collectors.toSet());
  }
}
