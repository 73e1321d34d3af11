package dev.ordeal.harness.internal.links;

import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The links of a mesh that refuse connections. It can be read while the mesh changes. */
final class Refusals {
  private final LinkLayout layout;
  private final Set<Link> links = ConcurrentHashMap.newKeySet();

  Refusals(LinkLayout layout) {
    this.layout = layout;
  }

  /** Records those of the links that begin to refuse, or those that have stopped. */
  void update(Map<Link, LinkState> states, boolean isRefused) {
    states.forEach(
        (link, state) -> {
          if (state.refused() != isRefused) {
            return;
          }
          if (link.from().equals(Network.CLIENTS)) {
            layout.clientsRefused(link.to(), isRefused);
          } else if (isRefused) {
            links.add(link);
          } else {
            links.remove(link);
          }
        });
  }

  boolean refuses(String sender) {
    return links.stream().anyMatch(link -> link.from().equals(sender));
  }
}
