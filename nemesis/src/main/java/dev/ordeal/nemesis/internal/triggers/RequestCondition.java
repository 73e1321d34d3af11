package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * The condition that another service has followed a failover: it sends a further request of a name,
 * and not to the former leader.
 *
 * <p>The leaders of other shards keep receiving their own requests, even if a sender still waits
 * for the former leader. A request to one of them therefore counts only if it replaces a request to
 * the former leader. That is so if its sender uses one node at a time and has used the former
 * leader, as the clients of a cluster that forwards requests do.
 *
 * @param isSpread whether a sender uses several nodes for this request at the same time
 * @param service all nodes of the service that has failed over
 * @param deposed its former leader
 * @param bystanders the leaders of its other shards
 */
public record RequestCondition(
    String name,
    boolean isSpread,
    List<String> service,
    Optional<String> deposed,
    List<String> bystanders)
    implements Condition {
  private static final Duration POLL = Duration.ofMillis(100);

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var requests = cluster.capability(LinkRequests.class).orElseThrow();
    var first = new AtomicReference<List<LinkRequests.Request>>();
    watch.poll(
        cluster,
        "requests",
        () -> {
          var seen = requests.seen();
          first.compareAndSet(null, seen);
          List<String> receivers = receivers(first.get(), seen);
          var node =
              cluster.nodes().stream().filter(one -> receivers.contains(one.name())).findFirst();
          node.ifPresent(one -> watch.saw(one, one.name() + " received " + name));
          return node.isPresent() ? Optional.empty() : Optional.of(POLL);
        });
  }

  /** Returns the nodes whose requests between two polls meet the condition. */
  List<String> receivers(List<LinkRequests.Request> earlier, List<LinkRequests.Request> later) {
    Map<Link, Long> before = counts(earlier);
    Map<Link, Long> now = counts(later);
    List<String> displaced =
        now.keySet().stream().filter(this::isToDeposed).map(Link::from).toList();
    return now.keySet().stream()
        .filter(link -> !isToDeposed(link) && now.get(link) > before.getOrDefault(link, 0L))
        .filter(link ->
            !bystanders.contains(link.to())
                || displaced.isEmpty()
                || (!isSpread && displaced.contains(link.from())))
        .map(Link::to)
        .toList();
  }

  private boolean isToDeposed(Link link) {
    return deposed.equals(Optional.of(link.to()));
  }

  private Map<Link, Long> counts(List<LinkRequests.Request> seen) {
    return seen.stream()
        .filter(one -> one.name().equals(name) && one.count() > 0)
        .filter(one -> service.contains(one.link().to()) && !service.contains(one.link().from()))
        .collect(
            Collectors.toMap(LinkRequests.Request::link, LinkRequests.Request::count, Long::sum));
  }
}
