package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Cuts links between nodes with the kernel's packet filter in the receiver's network namespace.
 * This is for systems whose peer connections cannot be routed through a proxy. Packets in the
 * opposite direction still arrive, but their TCP acknowledgements are dropped.
 *
 * <p>Clients still reach nodes through proxies, which handle the faults on client links.
 */
public final class PacketNetwork implements Network {
  private final Network clients;
  private final Function<String, Optional<NetworkNamespace>> namespaces;
  private final Function<String, Optional<String>> addresses;
  private final List<Imposition> impositions = new ArrayList<>();
  private final Set<String> filtered = new LinkedHashSet<>();

  /**
   * Creates the network.
   *
   * @param clients injects the faults on client links
   * @param namespaces returns the namespace of a running node, by name
   * @param addresses returns the IP address of a running node, by name
   */
  public PacketNetwork(
      Network clients,
      Function<String, Optional<NetworkNamespace>> namespaces,
      Function<String, Optional<String>> addresses) {
    this.clients = clients;
    this.namespaces = namespaces;
    this.addresses = addresses;
  }

  /** The links that one injection cuts. Compared by identity. */
  private static final class Imposition {
    private final Set<Link> links;
    private final Cut style;

    Imposition(Set<Link> links, Cut style) {
      this.links = links;
      this.style = style;
    }
  }

  @Override
  public Optional<String> objection(Disturbance disturbance) {
    return disturbance instanceof Severed
        ? Optional.empty()
        : Optional.of("the packet filter supports only partitions");
  }

  @Override
  public synchronized Imposed impose(Set<Link> links, Disturbance disturbance) {
    if (!(disturbance instanceof Severed severed)) {
      throw new IllegalStateException(objection(disturbance).orElseThrow());
    }
    var byProxy = links.stream().filter(PacketNetwork::isOfClients).collect(Collectors.toSet());
    var byPacket = new LinkedHashSet<>(links);
    byPacket.removeAll(byProxy);
    var imposition = new Imposition(byPacket, severed.style());
    impositions.add(imposition);
    filter(byPacket.stream().map(Link::to).collect(Collectors.toSet()));
    var ofClients = byProxy.isEmpty() ? null : clients.impose(byProxy, disturbance);
    return () -> {
      if (ofClients != null) {
        ofClients.lift();
      }
      lift(imposition);
    };
  }

  private static boolean isOfClients(Link link) {
    return link.from().equals(CLIENTS) || link.to().equals(CLIENTS);
  }

  private synchronized void lift(Imposition imposition) {
    if (impositions.remove(imposition)) {
      filter(imposition.links.stream().map(Link::to).collect(Collectors.toSet()));
    }
  }

  @Override
  public synchronized void heal() {
    impositions.clear();
    filter(Set.copyOf(filtered));
    clients.heal();
  }

  /**
   * Reapplies the rules, because a restarted container has a new namespace and possibly a new
   * address.
   */
  public synchronized void restarted() {
    var touched = new LinkedHashSet<String>();
    impositions.forEach(one -> one.links.forEach(link -> touched.add(link.to())));
    filter(touched);
  }

  private void filter(Set<String> receivers) {
    for (var rules : rules(receivers).entrySet()) {
      namespaces.apply(rules.getKey()).ifPresent(namespace -> namespace.filter(rules.getValue()));
    }
    filtered.addAll(receivers);
  }

  /** Reject rules come first, so a link that is both refused and blackholed reports the refusal. */
  private Map<String, List<String>> rules(Set<String> receivers) {
    var rules = new LinkedHashMap<String, List<String>>();
    receivers.forEach(receiver -> rules.put(receiver, new ArrayList<>()));
    for (Cut style : List.of(Cut.REFUSE, Cut.BLACKHOLE)) {
      for (Imposition one : impositions) {
        for (Link link : one.style == style ? one.links : Set.<Link>of()) {
          var ofReceiver = rules.get(link.to());
          var address = addresses.apply(link.from());
          if (ofReceiver != null && address.isPresent()) {
            ofReceiver.addAll(rules(address.get(), style));
          }
        }
      }
    }
    return rules;
  }

  /**
   * Resets and ICMP errors are let through, so that each end learns of the refusal if both refuse.
   */
  private static List<String> rules(String sender, Cut style) {
    var from = "-s " + sender;
    return style == Cut.BLACKHOLE
        ? List.of(from + " -j DROP")
        : List.of(
            from + " -p tcp --tcp-flags RST RST -j ACCEPT",
            from + " -p tcp -j REJECT --reject-with tcp-reset",
            from + " -p icmp --icmp-type destination-unreachable -j ACCEPT",
            from + " -j REJECT");
  }
}
