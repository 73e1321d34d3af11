package dev.ordeal.harness.internal.hosts;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The chains of a run in the firewall of one host. {@code host.sh} creates and removes them. */
interface Firewall {
  /** What a rule does to the packets that it matches. */
  enum Action {
    DROP,
    /** Rejects all but TCP resets, so that each end learns of the refusal if both refuse. */
    REFUSE,
    COUNT_CONNECTIONS,
    COUNT_DATA
  }

  /**
   * A rule for incoming packets. It names ports, so that it spares the other traffic of the hosts.
   *
   * @param protocol {@code tcp} or {@code udp}
   * @param side {@code sport} for source ports, or {@code dport} for destination ports
   * @param ports at most {@link #MOST_PORTS}
   */
  record Rule(String source, String protocol, String side, List<Integer> ports, Action action) {
    /** The limit of the multiport match of iptables. */
    static final int MOST_PORTS = 15;

    boolean isTcp() {
      return protocol.equals("tcp");
    }

    String portList() {
      return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
  }

  /** Returns why this firewall cannot be changed, or empty if it can. */
  default Optional<String> obstacle() {
    return Optional.empty();
  }

  /**
   * Replaces the rules of a chain, and resets its counters. A rule of both lists stays in effect.
   *
   * @param old the rules that the chain has
   */
  void replace(String chain, List<Rule> old, List<Rule> rules);

  /** Returns the rules of a chain that have matched a packet since they were last replaced. */
  List<Rule> matched(String chain, List<Rule> rules);

  /** Returns the firewall that a host has opened. */
  static Firewall of(HostConnection host, boolean isThisMachine) {
    var facts = host.facts();
    if (isThisMachine) {
      return new Missing(
          host.name() + " runs the test too, so a partition would cut off its clients");
    } else if (facts.firewall().isEmpty()) {
      return new Missing(
          "partitions need root, or sudo without a password for nft or iptables, but on %s: %s"
              .formatted(host.name(), facts.firewallErrors()));
    }
    return facts.firewall().endsWith("/nft") ? new Nftables(host) : new Iptables(host);
  }

  /** Selects rules by the counters that a listing has for them, in order. */
  static List<Rule> counted(List<Rule> rules, Pattern counter, String listing) {
    var counts = counter.matcher(listing).results().map(found -> found.group(1)).toList();
    if (counts.size() != rules.size()) {
      throw new IllegalStateException(
          "another program has changed Ordeal's firewall chain, which is now: " + listing);
    }
    return IntStream.range(0, rules.size())
        .filter(index -> !counts.get(index).equals("0"))
        .mapToObj(rules::get)
        .toList();
  }

  /** Counts every link as used, so that the verdict lists each as not tested. */
  record Missing(String reason) implements Firewall {
    @Override
    public Optional<String> obstacle() {
      return Optional.of(reason);
    }

    @Override
    public void replace(String chain, List<Rule> old, List<Rule> rules) {}

    @Override
    public List<Rule> matched(String chain, List<Rule> rules) {
      return rules;
    }
  }
}
