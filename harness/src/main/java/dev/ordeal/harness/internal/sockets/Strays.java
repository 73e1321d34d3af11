package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.facts.internal.shared.StrayTraffic;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.sockets.DirectUse.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures the direct traffic whose sender no sample can identify: that of short-lived sockets, and
 * that of the test's JVM. Its time distinguishes it from that of observers and probes.
 */
final class Strays implements AutoCloseable {
  /** The pause between two polls, which limits the precision of all times. */
  static final long PAUSE = Duration.ofMillis(25).toNanos();

  /** The longest tick of the kernel's clock. */
  private static final long JIFFY = Duration.ofMillis(10).toNanos();

  /** Listing the open sockets takes about a millisecond, so only one in so many polls does. */
  private static final int POLLS_PER_LISTING = 4;

  private final ProxiedLinks links;
  private final TestCalls calls;
  private final Proc proc;
  private final DirectTraffic traffic;
  private final Map<String, StrayCount> counts = new HashMap<>();
  private final Map<String, Map<String, UnixListener>> listeners = new HashMap<>();
  private final Map<String, Long> unattributed = new HashMap<>();
  private final List<Interval> polls = new ArrayList<>();
  private Optional<SockDiag> diag = Optional.empty();
  private @Nullable SocketSample sample;
  private String failure = "";
  private int incompletePolls;
  private long lastPoll = System.nanoTime();

  Strays(ProxiedLinks links, TestCalls calls, Platform platform) {
    this.links = links;
    this.calls = calls;
    this.proc = platform.proc();
    this.traffic = new DirectTraffic(links::isOfProxy);
    try {
      diag = Optional.of(SockDiag.open(platform));
    } catch (IOException unavailable) {
      failure = String.valueOf(unavailable.getMessage());
    }
  }

  /** Takes the nodes' current addresses, and the owners of the open connections. */
  void add(SocketSample latest) {
    sample = latest;
    traffic.add(latest);
    latest
        .nodes()
        .forEach(
            (name, node) -> {
              count(name);
              node.others()
                  .unix()
                  .local()
                  .forEach(
                      path ->
                          listeners(name)
                              .computeIfAbsent(path, any -> new UnixListener(path, proc)));
            });
  }

  private StrayCount count(String node) {
    return counts.computeIfAbsent(node, any -> new StrayCount(calls, links.lookups(node)));
  }

  private Map<String, UnixListener> listeners(String node) {
    return listeners.computeIfAbsent(node, any -> new TreeMap<>());
  }

  /** Counts the traffic since the previous call. */
  void poll() {
    SocketSample latest = sample;
    if (latest == null || diag.isEmpty() || !failure.isEmpty()) {
      return;
    }
    long previous = lastPoll;
    lastPoll = System.nanoTime();
    try {
      var reports =
          diag.get().read(traffic.hasLastingConnections() && polls.size() % POLLS_PER_LISTING == 0);
      var time = since(previous);
      reports.sockets().forEach(report -> traffic.in(report, time, latest).forEach(this::add));
      incompletePolls += reports.isComplete() ? 0 : 1;
      counts.keySet().forEach(node -> pollNode(node, previous));
      polls.add(time);
    } catch (IOException | RuntimeException broken) {
      failure = Objects.requireNonNullElse(broken.getMessage(), broken.toString());
    }
  }

  /** A client library may send its last message just after the call has returned. */
  private static Interval since(long start) {
    return new Interval(start - PAUSE, System.nanoTime() + JIFFY);
  }

  private void pollNode(String node, long previous) {
    count(node).addLookups(links.lookups(node), new Interval(previous, System.nanoTime()));
    long total = links.unattributed(node);
    for (long i = Objects.requireNonNullElse(unattributed.put(node, total), total);
        i < total;
        i++) {
      add(new DirectUse(node, Kind.SHORT, "advertised address", since(previous)));
    }
    listeners(node)
        .forEach(
            (path, listener) -> {
              if (listener.wasUsed()) {
                add(new DirectUse(node, Kind.SHORT, "Unix socket " + path, since(previous)));
              }
            });
  }

  /** Readiness checks use a node that is starting. */
  private void add(DirectUse use) {
    if (!links.isStarting(use.node())) {
      count(use.node()).add(use);
    }
  }

  /** Returns the traffic to a node that may come from a local process, or from the test's JVM. */
  StrayTraffic to(String node, boolean isFromTestJvm) {
    StrayCount count = count(node);
    return new StrayTraffic(0, "", failure.isEmpty() ? whyUnmeasured(node) : failure)
        .plus(count.of(Kind.SHORT, polls, Long.MAX_VALUE))
        .plus(count.of(Kind.SHORT_TO_CONTAINER, polls, traffic.beyondPortMapper(node)))
        .plus(count.of(Kind.TEST_JVM, polls, isFromTestJvm ? Long.MAX_VALUE : 0));
  }

  /** A burst of closed sockets, as after a kill, cannot hide traffic that recurs. */
  private String whyUnmeasured(String node) {
    if (2 * incompletePolls > polls.size()) {
      return "the kernel dropped reports for most of the run, so raise net.core.rmem_max";
    }
    return listeners(node).entrySet().stream()
        .filter(one -> !one.getValue().isMeasurable())
        .map(
            one ->
                "the Unix socket %s of %s has no usable access time, so turn it off"
                    .formatted(one.getKey(), node))
        .findFirst()
        .orElse("");
  }

  @Override
  public void close() {
    diag.ifPresent(SockDiag::close);
  }
}
