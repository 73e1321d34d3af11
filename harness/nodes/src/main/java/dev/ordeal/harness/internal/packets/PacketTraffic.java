package dev.ordeal.harness.internal.packets;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.internal.InParallel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Detects which links between nodes carry traffic, using the kernel's counters for incoming
 * connections, TCP data and datagrams. Counters have no timestamps, so traffic from before an
 * observation began is unknown. Traffic from clients is observed at the proxies instead.
 */
final class PacketTraffic implements Traffic {
  private final Optional<Traffic> clients;
  private final Map<String, PacketFilter> filters;
  private final List<Listening> listening = new ArrayList<>();
  private final Set<Link> ever = new LinkedHashSet<>();

  /**
   * Creates the observer.
   *
   * @param clients observes client traffic, if that is possible
   * @param filters the filter of each node, by name
   */
  PacketTraffic(Optional<Traffic> clients, Map<String, PacketFilter> filters) {
    this.clients = clients;
    this.filters = Map.copyOf(filters);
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
        var used = new LinkedHashSet<>(counted);
        ofClients.ifPresent(monitor -> used.addAll(monitor.heard()));
        return used;
      }
    }
  }

  @Override
  public synchronized Ear since(Duration ago) {
    collect();
    InParallel.run(
        "counting",
        filters.values(),
        to -> to.count(filters.values().stream().filter(from -> !from.equals(to)).toList()));
    var monitor = new Listening(clients.map(clientTraffic -> clientTraffic.since(ago)));
    listening.add(monitor);
    return monitor;
  }

  /** Adds the links counted since the last counter reset to every observation. */
  private void collect() {
    if (listening.isEmpty()) {
      return;
    }
    var used =
        new ConcurrentSkipListSet<>(Comparator.comparing(Link::from).thenComparing(Link::to));
    InParallel.run(
        "counting",
        filters.entrySet(),
        to -> {
          var counted = to.getValue().counted();
          filters.entrySet().stream()
              .filter(from -> counted.contains(from.getValue()))
              .forEach(from -> used.add(new Link(from.getKey(), to.getKey())));
        });
    listening.forEach(monitor -> monitor.counted.addAll(used));
  }

  /**
   * Includes only links that an observation has reported, because traffic between observations may
   * come from probes.
   */
  @Override
  public synchronized Set<Link> ever() {
    return Stream.concat(
            ever.stream(), clients.stream().flatMap(clientTraffic -> clientTraffic.ever().stream()))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  @Override
  public Map<Link, Long> requests() {
    return clients.map(Traffic::requests).orElse(Map.of());
  }

  @Override
  public boolean isAvoidable() {
    return false;
  }
}
