package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/**
 * The condition that another service has followed a failover: it sends a further request of a name,
 * and not to the former leader. Each such request that was waiting for the former leader must also
 * have been given up, because other threads of its sender may work while one hangs.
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

  /** What the proxies report at one time. */
  record Poll(List<LinkRequests.Request> seen, List<LinkRequests.Blocked> blocked) {}

  @Override
  public void watch(Cluster cluster, Watch watch) {
    var requests = cluster.capability(LinkRequests.class).orElseThrow();
    var first = new AtomicReference<Poll>();
    watch.poll(
        cluster,
        "requests",
        () -> {
          var now = new Poll(requests.seen(), requests.blocked());
          Poll earlier = Objects.requireNonNullElse(first.compareAndExchange(null, now), now);
          List<String> receivers = receivers(earlier, now);
          var node =
              cluster.nodes().stream().filter(one -> receivers.contains(one.name())).findFirst();
          node.ifPresent(one -> watch.saw(one, one.name() + " received " + name));
          return node.isPresent() ? Optional.empty() : Optional.of(POLL);
        });
  }

  /** Returns the nodes whose requests between two polls meet the condition. */
  List<String> receivers(Poll earlier, Poll later) {
    if (later.blocked().stream()
        .filter(earlier.blocked()::contains)
        .anyMatch(this::awaitsDeposed)) {
      return List.of();
    }
    Map<Link, Long> before = counts(earlier.seen());
    Map<Link, Long> now = counts(later.seen());
    List<String> displaced =
        now.keySet().stream().filter(this::isToDeposed).map(Link::from).toList();
    return now.entrySet().stream()
        .filter(count -> count.getValue() > before.getOrDefault(count.getKey(), 0L))
        .map(Map.Entry::getKey)
        .filter(link -> !isToDeposed(link))
        .filter(link ->
            !bystanders.contains(link.to())
                || displaced.isEmpty()
                || (!isSpread && displaced.contains(link.from())))
        .map(Link::to)
        .toList();
  }

  private boolean awaitsDeposed(LinkRequests.Blocked call) {
    return isWatched(call.name(), call.link()) && isToDeposed(call.link());
  }

  private boolean isWatched(String request, Link link) {
    return request.equals(name) && service.contains(link.to()) && !service.contains(link.from());
  }

  private boolean isToDeposed(Link link) {
    return deposed.equals(Optional.of(link.to()));
  }

  private Map<Link, Long> counts(List<LinkRequests.Request> seen) {
    return seen.stream()
        .filter(one -> isWatched(one.name(), one.link()) && one.count() > 0)
        .collect(
            Collectors.toMap(LinkRequests.Request::link, LinkRequests.Request::count, Long::sum));
  }
}
