package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.cluster.Network.Disturbance.Severed;
import dev.ordeal.harness.internal.InParallel;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cuts links between nodes with the kernel's packet filter at the receiver. This is for systems
 * whose peer connections cannot be routed through a proxy. Packets in the opposite direction still
 * arrive, but their TCP acknowledgements are dropped.
 *
 * <p>Clients still reach nodes through proxies, which handle the faults on client links.
 */
public final class PacketNetwork implements Network {
  private final Network clients;
  private final Map<String, PacketFilter> filters;
  private final List<Imposition> impositions = new ArrayList<>();
  private final Set<String> filtered = new LinkedHashSet<>();

  /**
   * Creates the network.
   *
   * @param clients injects the faults on client links
   * @param filters the filter of each node, by name
   */
  public PacketNetwork(Network clients, Map<String, ? extends PacketFilter> filters) {
    this.clients = clients;
    this.filters = Map.copyOf(filters);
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
        : Optional.of(
            "the packet filter between nodes supports only partitions; target only the clients'"
                + " links, or use local nodes without packets()");
  }

  @Override
  public Optional<String> objection(Set<Link> links, Disturbance disturbance) {
    return areOfClients(links)
        ? clients.objection(links, disturbance)
        : objection(disturbance).or(() -> obstacle(betweenNodes(links)));
  }

  private Set<Link> betweenNodes(Set<Link> links) {
    return links.stream()
        .filter(link -> !isOfClients(link))
        .filter(link -> !of(link.from()).isIdle() && !of(link.to()).isIdle())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Optional<String> obstacle(Set<Link> links) {
    return ends(links).stream()
        .flatMap(node -> of(node).obstacle().stream())
        .findFirst()
        .or(() -> links.stream().flatMap(link -> sideEffect(link, links).stream()).findFirst());
  }

  private static Set<String> ends(Set<Link> links) {
    return links.stream()
        .flatMap(link -> Stream.of(link.from(), link.to()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns why cutting a link would cut more than the given ones, if it would. */
  private Optional<String> sideEffect(Link link, Set<Link> all) {
    var senders = sharing(link.from());
    var receivers = sharing(link.to());
    boolean isExact =
        senders.stream()
            .allMatch(from ->
                receivers.stream()
                    .allMatch(to -> !from.equals(to) && all.contains(new Link(from, to))));
    return isExact
        ? Optional.empty()
        : Optional.of(
            String.join(" and ", senders.size() > 1 ? senders : receivers)
                + " share a host, so no partition can separate them; name one host for each"
                + " node, or partition whole hosts, as Shape.ISOLATE_MACHINE does");
  }

  /** Returns the nodes that have the address of a node. */
  private List<String> sharing(String node) {
    return filters.keySet().stream()
        .filter(other -> !of(other).isIdle() && of(other).address().equals(of(node).address()))
        .sorted()
        .toList();
  }

  private static boolean areOfClients(Set<Link> links) {
    return !links.isEmpty() && links.stream().allMatch(PacketNetwork::isOfClients);
  }

  @Override
  public synchronized Imposed impose(Set<Link> links, Disturbance disturbance) {
    if (areOfClients(links)) {
      return clients.impose(links, disturbance);
    }
    var byPacket = betweenNodes(links);
    InParallel.run("surveying", ends(byPacket), node -> of(node).survey());
    var objection = objection(links, disturbance);
    if (!(disturbance instanceof Severed severed) || objection.isPresent()) {
      throw new IllegalStateException(objection.orElseThrow());
    }
    var byProxy = links.stream().filter(PacketNetwork::isOfClients).collect(Collectors.toSet());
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

  private void filter(Set<String> receivers) {
    filtered.addAll(receivers);
    InParallel.run("filtering", receivers, node -> of(node).drop(senders(node)));
  }

  private PacketFilter of(String node) {
    return Objects.requireNonNull(filters.get(node), node);
  }

  /** A link that is both refused and blackholed reports the refusal. */
  private Map<PacketFilter, Cut> senders(String receiver) {
    var senders = new LinkedHashMap<PacketFilter, Cut>();
    for (Imposition one : impositions) {
      one.links.stream()
          .filter(link -> link.to().equals(receiver))
          .forEach(link ->
              senders.merge(
                  of(link.from()), one.style, (old, added) -> old == Cut.REFUSE ? old : added));
    }
    return senders;
  }
}
