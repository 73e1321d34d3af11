package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects which links between nodes carry traffic, using the kernel's counters for incoming
 * connections, TCP data and datagrams. Counters have no timestamps, so traffic from before an
 * observation began is unknown. Traffic from clients is observed at the proxies instead.
 */
public final class PacketTraffic implements Traffic {
  private static final List<String> SPEECH =
      List.of(" -p tcp --tcp-flags SYN,ACK SYN", " -p tcp --tcp-flags PSH PSH", " -p udp");

  private final List<String> nodes;
  private final Optional<Traffic> clients;
  private final Function<String, Optional<NetworkNamespace>> namespaces;
  private final Function<String, Optional<String>> addresses;
  private final List<Listening> listening = new ArrayList<>();
  private final Set<Link> ever = new LinkedHashSet<>();

  /**
   * Creates the observer.
   *
   * @param clients observes client traffic, if that is possible
   * @param namespaces returns the namespace of a running node, by name
   * @param addresses returns the IP address of a running node, by name
   */
  public PacketTraffic(
      List<String> nodes,
      Optional<Traffic> clients,
      Function<String, Optional<NetworkNamespace>> namespaces,
      Function<String, Optional<String>> addresses) {
    this.nodes = List.copyOf(nodes);
    this.clients = clients;
    this.namespaces = namespaces;
    this.addresses = addresses;
  }

  /** One observation: the links counted since it began, plus the client traffic. */
  private final class Listening implements Ear {
    private final Optional<Ear> ofClients;
    private final Set<Link> counted = new LinkedHashSet<>();

    Listening(Optional<Ear> ofClients) {
      this.ofClients = ofClients;
    }

    @Override
    public Set<Link> heard() {
      synchronized (PacketTraffic.this) {
        collect();
        ever.addAll(counted);
        var heard = new LinkedHashSet<>(counted);
        ofClients.ifPresent(ear -> heard.addAll(ear.heard()));
        return heard;
      }
    }
  }

  @Override
  public synchronized Ear since(Duration ago) {
    collect();
    nodes.forEach(node -> namespaces.apply(node).ifPresent(there -> there.count(speech(node))));
    var ear = new Listening(clients.map(spoken -> spoken.since(ago)));
    listening.add(ear);
    return ear;
  }

  private List<String> speech(String to) {
    return nodes.stream()
        .filter(from -> !from.equals(to))
        .flatMap(from -> addresses.apply(from).stream())
        .flatMap(address -> SPEECH.stream().map(kind -> "-s " + address + kind))
        .toList();
  }

  /** Adds the links counted since the last counter reset to every observation. */
  private void collect() {
    if (listening.isEmpty()) {
      return;
    }
    var heard = new LinkedHashSet<Link>();
    for (String to : nodes) {
      var counted = namespaces.apply(to).map(NetworkNamespace::counted).orElse(Set.of());
      nodes.stream()
          .filter(from -> addresses.apply(from).filter(counted::contains).isPresent())
          .forEach(from -> heard.add(new Link(from, to)));
    }
    listening.forEach(ear -> ear.counted.addAll(heard));
  }

  /**
   * Includes only links that an observation has reported, because traffic between observations may
   * come from probes.
   */
  @Override
  public synchronized Set<Link> ever() {
    return Stream.concat(ever.stream(), clients.stream().flatMap(spoken -> spoken.ever().stream()))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public boolean isAvoidable() {
    return false;
  }
}
