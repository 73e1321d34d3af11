package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * The condition that another service sends a further request of a name to a service after its
 * failover, and not to its former leader.
 *
 * @param service all nodes of that service
 * @param deposed the former leader
 * @param bystanders the leaders of other shards. If the former leader ever received the request,
 *     requests to these nodes do not count: a sender may still be waiting for the former leader.
 */
public record RequestCondition(
    String name, List<String> service, Optional<String> deposed, List<String> bystanders)
    implements Condition {
  private static final Duration POLL = Duration.ofMillis(100);

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var requests = cluster.capability(LinkRequests.class).orElseThrow();
    var before = new HashMap<String, Long>();
    watch.poll(
        cluster,
        "requests",
        () -> {
          var seen = requests.seen();
          boolean wasUsed = deposed.filter(node -> count(seen, node) > 0).isPresent();
          for (Node node : cluster.nodes()) {
            if (!service.contains(node.name())
                || deposed.equals(Optional.of(node.name()))
                || (wasUsed && bystanders.contains(node.name()))) {
              continue;
            }
            long count = count(seen, node.name());
            if (count > before.computeIfAbsent(node.name(), _ -> count)) {
              watch.saw(node, node.name() + " received " + name);
              return Optional.empty();
            }
          }
          return Optional.of(POLL);
        });
  }

  private long count(List<LinkRequests.Request> seen, String receiver) {
    return seen.stream()
        .filter(one -> one.name().equals(name) && one.link().to().equals(receiver))
        .filter(one -> !service.contains(one.link().from()))
        .mapToLong(LinkRequests.Request::count)
        .sum();
  }
}
