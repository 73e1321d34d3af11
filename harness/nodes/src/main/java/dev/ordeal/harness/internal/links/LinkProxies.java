package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Toxiproxy proxies of all network links in a cluster. A link has one proxy for each port of
 * its destination node.
 */
final class LinkProxies {
  private static final int ADDRESSES_TRIED = 5;

  private final Map<Link, Map<String, LinkProxy>> byLink = new LinkedHashMap<>();
  private final Map<String, Link> byProxy = new ConcurrentHashMap<>();
  private final Collection<String> nodes;

  LinkProxies(Collection<String> nodes) {
    this.nodes = nodes;
  }

  /** A proxy that is to be created. */
  private record Plan(Link link, String port) {
    String name() {
      return link.from() + "->" + link.to() + (port.isEmpty() ? "" : ":" + port);
    }
  }

  /** Creates the proxies of the layout that do not exist yet. */
  void create(ControlApi control, LinkLayout layout) {
    var plans = new ArrayList<Plan>();
    for (String to : nodes) {
      Stream.concat(Stream.of(Network.CLIENTS), nodes.stream())
          .filter(from -> !from.equals(to) && layout.isThere(from, to))
          .forEach(from ->
              layout.ports(to).forEach(port -> plans.add(new Plan(new Link(from, to), port))));
    }
    plans.removeIf(plan -> byLink.getOrDefault(plan.link(), Map.of()).containsKey(plan.port()));
    var calls = new ArrayList<Callable<LinkProxy>>();
    plans.forEach(plan -> calls.add(() -> create(control, plan, layout)));
    var created = control.all("creating the link proxies", calls);
    for (int i = 0; i < plans.size(); i++) {
      var plan = plans.get(i);
      // Other threads may be reading the ports of an existing link.
      var ports = new LinkedHashMap<>(byLink.getOrDefault(plan.link(), Map.of()));
      ports.put(plan.port(), created.get(i));
      byLink.put(plan.link(), ports);
      byProxy.put(plan.name(), plan.link());
    }
  }

  private static LinkProxy create(ControlApi control, Plan plan, LinkLayout layout)
      throws IOException {
    var link = plan.link();
    var upstream = layout.upstream(link.to(), plan.port()).toString();
    for (int attempt = 1; ; attempt++) {
      var listen = layout.listen(link.from(), link.to(), plan.port()).toString();
      try {
        return new LinkProxy(control.client().createProxy(plan.name(), listen, upstream));
      } catch (IOException failure) {
        var inUse = String.valueOf(failure.getMessage()).contains("address already in use");
        if (!inUse || attempt == ADDRESSES_TRIED) {
          throw new IOException(
              "proxy " + plan.name() + " on " + listen + ": " + failure.getMessage());
        }
      }
    }
  }

  /** Returns the proxy of a link for one port. */
  LinkProxy one(Link link, String port) {
    var proxy = ports(link).get(port);
    if (proxy == null) {
      throw new IllegalArgumentException(
          link.to() + " has no port named " + port + "; its ports are " + ports(link).keySet());
    }
    return proxy;
  }

  private Map<String, LinkProxy> ports(Link link) {
    var proxies = byLink.get(link);
    if (proxies == null) {
      throw new IllegalArgumentException(
          "there is no link from " + link.from() + " to " + link.to() + "; the nodes are " + nodes);
    }
    return proxies;
  }

  /** Returns whether a link has proxies on this server. */
  boolean isThere(Link link) {
    return byLink.containsKey(link);
  }

  /** Returns the proxies of a link, one per port. */
  List<LinkProxy> of(Link link) {
    return List.copyOf(ports(link).values());
  }

  /** Returns the links that match a predicate. */
  List<Link> links(Predicate<Link> which) {
    return byLink.keySet().stream().filter(which).toList();
  }

  /** Returns the link of the proxy with this name, or null. */
  @Nullable Link linkOf(String proxy) {
    return byProxy.get(proxy);
  }

  /** Returns a map from each proxy's name to its link. */
  Map<String, Link> byName() {
    var links = new LinkedHashMap<String, Link>();
    byLink.forEach(
        (link, proxies) -> proxies.values().forEach(proxy -> links.put(proxy.name(), link)));
    return links;
  }
}
