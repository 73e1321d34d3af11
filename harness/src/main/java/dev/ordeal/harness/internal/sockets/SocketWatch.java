package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.facts.internal.shared.LinkUse;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.internal.platform.Proc;
import dev.ordeal.harness.internal.sockets.NodeSockets.View;
import dev.ordeal.harness.internal.sockets.SocketSample.Connection;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.shared.Observers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Samples the sockets of a cluster throughout a run, to find connections that bypass its links. */
public final class SocketWatch implements AutoCloseable {
  private static final long SHORTEST_PAUSE = Duration.ofMillis(250).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(5).toNanos();

  /** The pause after a sample, as a multiple of the time that the sample took. */
  private static final int PAUSE_PER_SAMPLE = 30;

  private final ProxiedLinks links;
  private final Strays strays;
  private final BriefSockets brief;
  private final ResetBalance resets;
  private final Map<Link, Tally> tallies = new HashMap<>();
  private final Set<Connection> closedBefore = new HashSet<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = new Thread(this::watch, "ordeal-sockets");
  private final AtomicLong observationsBegun = new AtomicLong();
  private final AtomicLong observationsEnded = new AtomicLong();
  private long endedBeforeLastSample;
  private long ownConnections;
  private Set<String> opening = Set.of();
  private Map<String, Long> lastStrays = Map.of();
  private int samples;

  /** What the samples show about one link. */
  private static final class Tally {
    private final SortedSet<Integer> directPorts = new TreeSet<>();
    private long earlierRequests;
    private long strays;
    private long unexplained;
    private int readSamples;
    private int heldSamples;
    private int sideChannelSamples;
    private String sideChannel = "";
    private boolean hadContact;
    private boolean isSenderProcess;

    void addSideChannel(String socket) {
      sideChannel = socket;
      sideChannelSamples++;
    }

    String sideChannel(int samples) {
      if (2 * sideChannelSamples >= samples) {
        return sideChannel;
      }
      return hadContact && directPorts.isEmpty()
          ? "own IP address, which is in the sender's ARP table"
          : "";
    }
  }

  private SocketWatch(ProxiedLinks links) {
    this.links = links;
    this.strays = new Strays(links);
    this.resets = ResetBalance.of(links);
    this.brief = new BriefSockets(Proc.LOCAL, this::mayHaveConnected, links::isUnsettled);
    links.requests().forEach((link, count) -> tally(link).earlierRequests = count);
  }

  /** Takes the first sample, and continues in the background. */
  public static SocketWatch start(ProxiedLinks links) {
    var watch = new SocketWatch(links);
    watch.sample();
    watch.thread.setDaemon(true);
    watch.thread.start();
    return watch;
  }

  /** Takes note of an event of the run, because observers and probes connect directly. */
  public void record(Op event) {
    if (Observers.isObservation(event.f())) {
      (event.type().completes() ? observationsEnded : observationsBegun).incrementAndGet();
    }
    if (event.isNemesis() || Observers.isObservation(event.f())) {
      if (event.type().completes()) {
        resets.callEnds();
      } else {
        resets.callBegins();
      }
    }
  }

  private Tally tally(Link link) {
    return tallies.computeIfAbsent(link, any -> new Tally());
  }

  private void watch() {
    long start = System.nanoTime();
    try {
      long next = start + SHORTEST_PAUSE;
      while (!closed.await(next - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        long before = System.nanoTime();
        var sample = sample();
        long now = System.nanoTime();
        // The first pauses are short however slow the samples are, because the run may be short.
        long pause = Math.min(PAUSE_PER_SAMPLE * (now - before), (now - start) / 2);
        next = now + Math.max(SHORTEST_PAUSE, Math.min(LONGEST_PAUSE, pause));
        opening = sample.isEmpty() ? Set.of() : catchOwners(sample.get(), next);
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** A sample that fails counts as one in which no node could be read. */
  private Optional<SocketSample> sample() {
    samples++;
    try {
      long ended = observationsEnded.get();
      var sample = links.sample();
      add(sample, observationsBegun.get() - endedBeforeLastSample);
      endedBeforeLastSample = ended;
      return Optional.of(sample);
    } catch (RuntimeException failure) {
      System.getLogger(SocketWatch.class.getName())
          .log(System.Logger.Level.DEBUG, "could not read the sockets of the nodes", failure);
      return Optional.empty();
    }
  }

  private void add(SocketSample sample, long observations) {
    boolean isFirst = lastStrays.isEmpty();
    if (isFirst) {
      closedBefore.addAll(sample.direct(socket -> socket.key() == 0).keySet());
    }
    var direct = sample.direct(any -> true);
    direct.keySet().removeAll(closedBefore);
    direct.forEach(
        (connection, link) -> tally(link).directPorts.add(connection.server().getPort()));
    lastStrays = strays.closed(sample);
    var held = strays.held(sample);
    tallies.forEach(
        (link, tally) -> {
          View view = sample.view(link.from());
          tally.isSenderProcess |= view == View.PROCESSES;
          tally.readSamples += view == View.HIDDEN ? 0 : 1;
          tally.heldSamples +=
              view == View.TEST_JVM && held.getOrDefault(link.to(), 0L) > 0 ? 1 : 0;
          sample.sideChannel(link).ifPresent(tally::addSideChannel);
          tally.hadContact |= sample.hadContact(link);
          if (!isFirst && (view == View.TEST_JVM || opening.contains(link.from()))) {
            long added = lastStrays.getOrDefault(link.to(), 0L);
            tally.strays += added;
            // An observer that looked up another node does not explain connections to this one.
            tally.unexplained += observations <= strays.lookupsExcept(link.to()) ? added : 0;
          }
        });
  }

  /** Returns whether a proxy, a probe or an observer may have connected since the last call. */
  private boolean mayHaveConnected() {
    long before = ownConnections;
    long ended = observationsEnded.get();
    ownConnections = ended + links.proxyConnectAttempts() + lookups();
    return ownConnections != before || observationsBegun.get() > ended;
  }

  private long lookups() {
    return lastStrays.keySet().stream().mapToLong(links::lookups).sum();
  }

  /**
   * Polls for short connections, especially of the processes that may own the latest strays.
   * Returns those of them that opened sockets.
   */
  private Set<String> catchOwners(SocketSample sample, long until) {
    var withoutKnownBypass = new HashSet<Link>();
    var suspects = new HashSet<String>();
    tallies.forEach(
        (link, tally) -> {
          if (tally.directPorts.isEmpty() && sample.view(link.from()) == View.PROCESSES) {
            withoutKnownBypass.add(link);
            if (lastStrays.getOrDefault(link.to(), 0L) > 0) {
              suspects.add(link.from());
            }
          }
        });
    return brief.poll(
        sample,
        withoutKnownBypass,
        suspects,
        () -> closed.getCount() > 0 && System.nanoTime() - until < 0,
        (from, socket) ->
            sample
                .nodeAt(socket.remote())
                .ifPresent(
                    to -> tally(new Link(from, to)).directPorts.add(socket.remote().getPort())));
  }

  /** Takes a last sample, and returns how each link was used since the start. */
  public List<LinkUse> finish() throws InterruptedException {
    close();
    thread.join();
    sample();
    long resetConnections = resets.unexplained(observationsBegun.get() + lookups());
    var uses = new ArrayList<LinkUse>();
    links
        .requests()
        .forEach(
            (link, count) -> {
              Tally tally = tally(link);
              uses.add(
                  new LinkUse(
                      link.from(),
                      link.to(),
                      count - tally.earlierRequests,
                      List.copyOf(tally.directPorts),
                      Math.max(0, tally.strays),
                      Math.max(0, tally.unexplained)
                          + (tally.isSenderProcess ? resetConnections : 0),
                      brief.coincidences().count(link),
                      2 * tally.heldSamples >= samples,
                      2 * tally.readSamples < samples,
                      tally.sideChannel(samples)));
            });
    return uses;
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
