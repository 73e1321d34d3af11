package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Network.Cut;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Linux network namespace of a node, with its packet filter. A shell keeps the namespace alive
 * independently of the node. The node's address, filter rules and counters therefore survive a
 * restart, and a restarted node is partitioned before it can send or receive its first packet.
 */
public final class NetworkNamespace implements PacketFilter {
  /** A kernel may support only one of the two interfaces that iptables can use. */
  private static final List<String> VARIANTS =
      List.of("iptables", "iptables-nft", "iptables-legacy");

  /** The default lock file of iptables-legacy belongs to root, and is shared by all namespaces. */
  private static final String LOCK = "XTABLES_LOCKFILE=/proc/self/ns/net ";

  /** Counts packets before any is dropped. */
  private static final String CHAINS =
      """
      :ORDEAL-COUNT - [0:0]
      :ORDEAL - [0:0]
      -I INPUT -j ORDEAL
      -I INPUT -j ORDEAL-COUNT
      """;

  /** An address from the documentation range (RFC 5737), for rules that must match nothing. */
  private static final String UNUSED_ADDRESS = "192.0.2.1";

  private static final Pattern COUNTED =
      Pattern.compile("(?m)^\\[(\\d+):\\d+] -A ORDEAL-COUNT -s ([\\d.]+)");

  private static final List<String> TRAFFIC_MATCHES =
      List.of(" -p tcp --tcp-flags SYN,ACK SYN", " -p tcp --tcp-flags PSH PSH", " -p udp");

  private final String node;
  private final String address;
  private final Shell shell;
  private final String iptables;
  private volatile List<PacketFilter> watched = List.of();

  private NetworkNamespace(String node, String address, Shell shell, String iptables) {
    this.node = node;
    this.address = address;
    this.shell = shell;
    this.iptables = iptables;
  }

  /**
   * Installs Ordeal's chains, and checks that the kernel supports every kind of rule that a
   * partition needs.
   *
   * @param address the node's IP address
   * @param shell runs in the namespace, with the capability {@code NET_ADMIN}
   * @throws IllegalStateException if packets cannot be filtered
   */
  public static NetworkNamespace open(String node, String address, Shell shell) {
    var errors = new ArrayList<String>();
    for (String variant : VARIANTS) {
      var namespace = new NetworkNamespace(node, address, shell, variant);
      var result = namespace.restore(CHAINS + rules("ORDEAL", refusing(UNUSED_ADDRESS)));
      if (result.code() == 0) {
        namespace.drop(Map.of());
        return namespace;
      }
      errors.add(result.output());
    }
    throw new IllegalStateException("iptables failed: " + errors.get(0));
  }

  @Override
  public String address() {
    return address;
  }

  @Override
  public Shell shell() {
    return shell;
  }

  /** Replaces the rules atomically. */
  @Override
  public void drop(Map<PacketFilter, Cut> senders) {
    var rules = new ArrayList<String>();
    senders.forEach((sender, style) ->
        rules.addAll(
            style == Cut.REFUSE
                ? refusing(sender.address())
                : List.of("-s " + sender.address() + " -j DROP")));
    replace("ORDEAL", rules);
  }

  /**
   * Resets and ICMP errors are let through, so that each end learns of the refusal if both refuse.
   */
  private static List<String> refusing(String sender) {
    var from = "-s " + sender;
    return List.of(
        from + " -p tcp --tcp-flags RST RST -j ACCEPT",
        from + " -p tcp -j REJECT --reject-with tcp-reset",
        from + " -p icmp --icmp-type destination-unreachable -j ACCEPT",
        from + " -j REJECT");
  }

  @Override
  public void count(Collection<PacketFilter> senders) {
    watched = List.copyOf(senders);
    replace(
        "ORDEAL-COUNT",
        senders.stream()
            .flatMap(from -> TRAFFIC_MATCHES.stream().map(kind -> "-s " + from.address() + kind))
            .toList());
  }

  @Override
  public Set<PacketFilter> counted() {
    var sources =
        COUNTED
            .matcher(require(shell.run(LOCK + iptables + "-save -c -t filter")))
            .results()
            .filter(rule -> !rule.group(1).equals("0"))
            .map(rule -> rule.group(2))
            .collect(Collectors.toSet());
    return watched.stream()
        .filter(sender -> sources.contains(sender.address()))
        .collect(Collectors.toSet());
  }

  private void replace(String chain, List<String> rules) {
    require(restore(":" + chain + " - [0:0]\n" + rules(chain, rules)));
  }

  private static String rules(String chain, List<String> rules) {
    return rules.stream()
        .map(rule -> "-A " + chain + " " + rule + "\n")
        .collect(Collectors.joining());
  }

  private Shell.Result restore(String commands) {
    var text = Shell.quote("*filter\n" + commands + "COMMIT\n");
    return shell.run("printf %s " + text + " | " + LOCK + iptables + "-restore -w --noflush");
  }

  private String require(Shell.Result result) {
    if (result.code() != 0) {
      throw new IllegalStateException(
          "cannot filter the packets of " + node + ": " + result.output());
    }
    return result.output();
  }
}
