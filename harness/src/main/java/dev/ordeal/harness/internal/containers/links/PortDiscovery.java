package dev.ordeal.harness.internal.containers.links;

import dev.ordeal.harness.internal.services.ServiceSpec;
import dev.ordeal.results.internal.shared.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ports on which containers listen although their services do not declare them, such as
 * Kafka's internal listener. It polls while the cluster starts, because nodes may need each other's
 * ports to become ready. It ends before the first fault, which would miss proxies added later.
 */
public final class PortDiscovery {
  private static final Duration PERIOD = Duration.ofMillis(400);

  private final BiConsumer<ServiceSpec, SortedSet<Integer>> route;
  private final List<Watched> watched = new ArrayList<>();
  private final CountDownLatch ended = new CountDownLatch(1);
  private @Nullable RuntimeException failure;

  private record Watched(
      ServiceSpec service, Supplier<Set<Integer>> listening, Set<Integer> known) {}

  /** Takes the action that makes new ports of a service reachable. */
  PortDiscovery(BiConsumer<ServiceSpec, SortedSet<Integer>> route) {
    this.route = route;
  }

  /** Begins to poll the ports on which the nodes of a service listen. */
  synchronized void watch(ServiceSpec service, Supplier<Set<Integer>> listening) {
    var known = new HashSet<>(service.ports().stream().map(service::number).toList());
    watched.add(new Watched(service, listening, known));
    if (watched.size() == 1) {
      Daemons.start("ordeal-port-discovery", this::poll);
    }
  }

  private void poll() {
    try {
      while (!ended.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
        look();
      }
    } catch (InterruptedException interrupt) {
      Thread.currentThread().interrupt();
    }
  }

  /** Routes the ports that are open now. A failure is kept for {@link #finish}. */
  public synchronized void look() {
    try {
      for (Watched one : watched) {
        if (ended.getCount() == 0 || failure != null) {
          return;
        }
        var added = new TreeSet<>(one.listening().get());
        added.removeAll(one.known());
        if (one.known().addAll(added)) {
          route.accept(one.service(), added);
        }
      }
    } catch (RuntimeException unrouted) {
      failure = unrouted;
    }
  }

  /** Looks a last time, and throws if any port could not be routed. Idempotent. */
  public synchronized void finish() {
    look();
    cancel();
    if (failure != null) {
      throw failure;
    }
  }

  /** Ends the polling, without waiting for it. */
  void cancel() {
    ended.countDown();
  }
}
