package dev.ordeal.harness.internal.hosts;

import dev.ordeal.harness.cluster.SetupFailure;
import java.util.List;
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
   * @param source an IPv4 address, or {@link #ANYWHERE}
   * @param protocol {@code tcp} or {@code udp}
   * @param side {@code sport} for source ports, or {@code dport} for destination ports
   * @param ports at most {@link #MOST_PORTS}
   */
  record Rule(String source, String protocol, String side, List<Integer> ports, Action action) {
    /** The limit of the multiport match of iptables. */
    static final int MOST_PORTS = 15;

    /** The source that matches every IPv4 and IPv6 address. */
    static final String ANYWHERE = "";

    boolean hasSource() {
      return !source.equals(ANYWHERE);
    }

    boolean isTcp() {
      return protocol.equals("tcp");
    }

    String portList() {
      return ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
  }

  /**
   * Replaces the rules of a chain, and resets its counters. A rule of both lists stays in effect.
   *
   * @param old the rules that the chain has
   */
  void replace(String chain, List<Rule> old, List<Rule> rules);

  /** Returns the rules of a chain that have matched a packet since they were last replaced. */
  List<Rule> matched(String chain, List<Rule> rules);

  /**
   * Returns the firewall that a host has opened.
   *
   * @throws SetupFailure if the login cannot change it
   */
  static Firewall of(HostConnection host) {
    var facts = host.facts();
    if (facts.firewall().isEmpty()) {
      throw new SetupFailure(
          ("no node is started on %s, because Ordeal cannot close its ports to other machines: %s\n"
                  + "Connect as root, or allow the login sudo without a password for nft, or for"
                  + " both iptables and ip6tables")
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
}
