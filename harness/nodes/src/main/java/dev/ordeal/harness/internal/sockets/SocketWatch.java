package dev.ordeal.harness.internal.sockets;

import dev.ordeal.checkers.internal.events.Observers;
import dev.ordeal.checkers.internal.facts.LinkFacts;
import dev.ordeal.checkers.internal.facts.LinkUse;
import dev.ordeal.checkers.internal.facts.StrayTraffic;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.internal.platform.Platform;
import dev.ordeal.harness.internal.sockets.NodeSockets.View;
import dev.ordeal.harness.internal.sockets.SocketSample.Connection;
import dev.ordeal.harness.internal.supervision.LinkMonitor;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import dev.ordeal.history.Op;
import dev.ordeal.results.internal.environment.Daemons;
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
import java.util.concurrent.atomic.AtomicBoolean;

/** Samples the sockets of a cluster throughout a run, to find connections that bypass its links. */
public final class SocketWatch implements LinkMonitor {
  private static final long SHORTEST_PAUSE = Duration.ofMillis(250).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(5).toNanos();

  /** The pause after a sample, as a multiple of the time that the sample took. */
  private static final int PAUSE_PER_SAMPLE = 100;

  /**
   * The shorter pause before a sample that a fault requests, because faults may come in quick
   * succession.
   */
  private static final int LEAST_PAUSE_PER_SAMPLE = 8;

  private final ProxiedLinks links;
  private final Strays strays;
  private final TestCalls calls;
  private final Set<String> linkFaults;

  /** Whether no node can bypass a link. Rare samples then find the undeclared servers. */
  private final boolean isProven;

  private final AtomicBoolean isSampleDue = new AtomicBoolean();
  private final Map<Link, Tally> tallies = new HashMap<>();

  /** The number of samples in which a node was connected to a server outside the trial. */
  private final Map<Link, Integer> undeclared = new HashMap<>();

  private final Set<Connection> closedBefore = new HashSet<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = Daemons.thread("ordeal-sockets", this::watch);
  private List<String> datagramCounters = List.of();
  private int samples;
  private boolean hasLoadBegun;

  /** Why the latest sample has no sockets of this machine, or empty. */
  private String whyNoOwners = "";

  /** What the samples show about one link. */
  private static final class Tally {
    private final SortedSet<Integer> directPorts = new TreeSet<>();
    private long earlierRequests;
    private int readSamples;
    private int sideChannelSamples;
    private String sideChannel = "";
    private boolean hadContact;
    private boolean isUsed;
    private View sender = View.HIDDEN;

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

  private SocketWatch(ProxiedLinks links, Set<String> linkFaults) {
    this.calls = new TestCalls(linkFaults::contains, links.directCalls()::times);
    this.links = links;
    this.linkFaults = linkFaults;
    links.requests().forEach((link, count) -> tally(link).earlierRequests = count);
    this.strays = new Strays(links, calls, Platform.current());
    this.isProven = isProven(links, tallies.keySet());
  }

  /**
   * No sample can attribute a connection to the clients, so their links need no proof here. The
   * receiver of a proven link is a server as Ordeal has configured it, and calls no node.
   */
  private static boolean isProven(ProxiedLinks links, Set<Link> all) {
    var ofNodes = all.stream().filter(link -> !link.from().equals(Network.CLIENTS)).toList();
    return !ofNodes.isEmpty()
        && ofNodes.stream()
            .allMatch(link ->
                links.isOnlyRoute(link) || links.isOnlyRoute(new Link(link.to(), link.from())));
  }

  /**
   * Takes the first sample, and continues in the background.
   *
   * @param linkFaults the functions of the nemesis that inject or heal faults of links
   */
  public static SocketWatch start(ProxiedLinks links, Set<String> linkFaults) {
    var watch = new SocketWatch(links, linkFaults);
    links.takeDisturbed();
    links.takeClientRequests();
    watch.sample();
    watch.thread.start();
    return watch;
  }

  /** Takes note of an event of the run, because observers and probes connect directly. */
  @Override
  public void record(Op event) {
    if (!hasLoadBegun && !event.isNemesis() && !Observers.isObservation(event.f())) {
      hasLoadBegun = true;
      strays.beginLoad();
    }
    long now = System.nanoTime();
    calls.record(event, now);
    if (calls.load().end() == now) {
      strays.endLoad();
    }
    if (LinkMonitor.changesLinks(event, linkFaults)) {
      isSampleDue.set(true);
    }
  }

  private Tally tally(Link link) {
    return tallies.computeIfAbsent(link, any -> new Tally());
  }

  private void watch() {
    long start = System.nanoTime();
    try {
      long next = start + SHORTEST_PAUSE;
      long earliest = start;
      while (!closed.await(Strays.PAUSE, TimeUnit.NANOSECONDS)) {
        if (strays.isDue()) {
          strays.poll();
        }
        long before = System.nanoTime();
        if (before - next < 0 && (before - earliest < 0 || !isSampleDue.get() || isProven)) {
          continue;
        }
        isSampleDue.set(false);
        sample();
        long now = System.nanoTime();
        earliest = now + Math.min(SHORTEST_PAUSE, LEAST_PAUSE_PER_SAMPLE * (now - before));
        // The first pauses are short however slow the samples are, because the run may be short.
        long pause =
            Math.min(
                isProven ? LONGEST_PAUSE : PAUSE_PER_SAMPLE * (now - before), (now - start) / 2);
        next = now + Math.max(SHORTEST_PAUSE, Math.min(LONGEST_PAUSE, pause));
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /** A sample that fails counts as one in which no node could be read. */
  private void sample() {
    samples++;
    try {
      add(links.sample());
    } catch (RuntimeException failure) {
      System.getLogger(SocketWatch.class.getName())
          .log(System.Logger.Level.DEBUG, "could not read the sockets of the nodes", failure);
    }
  }

  private void add(SocketSample sample) {
    if (samples == 1) {
      closedBefore.addAll(sample.direct(socket -> socket.key() == 0).keySet());
    }
    var direct = sample.direct(any -> true);
    direct.keySet().removeAll(closedBefore);
    direct.forEach(
        (connection, link) -> tally(link).directPorts.add(connection.server().getPort()));
    whyNoOwners = sample.local().failure();
    strays.add(sample);
    sample
        .nodes()
        .forEach((name, node) ->
            sample
                .undeclaredServers(node)
                .map(SocketSample::text)
                .distinct()
                .forEach(server -> undeclared.merge(new Link(name, server), 1, Integer::sum)));
    var counters = sample.local().datagramCounters();
    boolean hasDatagrams = samples > 1 && !counters.equals(datagramCounters);
    datagramCounters = counters;
    tallies.forEach((link, tally) -> {
      View view = sample.view(link.from());
      if (view != View.HIDDEN) {
        tally.sender = view;
        tally.readSamples++;
      }
      sample.sideChannel(link, hasDatagrams).ifPresent(tally::addSideChannel);
      tally.hadContact |= sample.hadContact(link);
    });
  }

  @Override
  public LinkFacts finish(List<LinkFacts.Service> services) throws InterruptedException {
    return new LinkFacts(
        services, finish(), undeclared(), links.undeclaredHttp(), List.of(), false);
  }

  @Override
  public List<Link> disturbed() {
    return links.takeDisturbed();
  }

  @Override
  public Optional<RequestTimes> clientRequests() {
    return links.takeClientRequests();
  }

  /** Takes a last sample, and returns how each link was used since the start. */
  public List<LinkUse> finish() throws InterruptedException {
    closed.countDown();
    thread.join();
    strays.poll();
    sample();
    var uses = new ArrayList<LinkUse>();
    var ofProcesses = new HashMap<String, StrayTraffic>();
    var ofTestJvm = new HashMap<String, StrayTraffic>();
    links
        .requests()
        .forEach((link, count) -> {
          Tally tally = tally(link);
          tally.isUsed = count > tally.earlierRequests;
          uses.add(
              new LinkUse(
                  link.from(),
                  link.to(),
                  count - tally.earlierRequests,
                  List.copyOf(tally.directPorts),
                  switch (isUnreadProcess(tally) ? View.PROCESSES : tally.sender) {
                    case PROCESSES ->
                        ofProcesses.computeIfAbsent(link.to(), to -> strays.to(to, false));
                    case TEST_JVM ->
                        ofTestJvm.computeIfAbsent(link.to(), to -> strays.to(to, true));
                    case NAMESPACE, HIDDEN -> StrayTraffic.NONE;
                  },
                  2 * tally.readSamples < samples,
                  sideChannel(link, tally)));
        });
    return uses;
  }

  /** If no local process can be read, a hidden sender is presumably one. */
  private boolean isUnreadProcess(Tally tally) {
    return tally.sender == View.HIDDEN && !whyNoOwners.isEmpty();
  }

  /** One direct connection whose owner is unknown may carry all the traffic of a sender. */
  private String sideChannel(Link link, Tally tally) {
    boolean hasNoOwners = !whyNoOwners.isEmpty() && tally.sender != View.NAMESPACE;
    if (hasNoOwners && links.unattributed(link.to()) > 0) {
      return "advertised address (which cannot be routed by sender, because " + whyNoOwners + ")";
    }
    boolean isLikeTest =
        !link.from().equals(Network.CLIENTS)
            && ((hasNoOwners && !links.isOnlyRoute(link)) || tally.sender == View.TEST_JVM);
    // A test often has a pool for a database before the run, but hardly for an HTTP stub.
    var held =
        isLikeTest
            ? strays.heldPort(link.to(), !hasNoOwners && !links.servesHttp(link.to()))
            : Optional.<Integer>empty();
    return held.map("port %d (which had more open connections than the observers need)"::formatted)
        .orElse(tally.sideChannel(samples));
  }

  /**
   * Returns whether the TCP table stood in for sock_diag throughout the run, and the test's own
   * calls explain all but isolated direct connections to a node. It is false if the owners of open
   * connections are unknown. Call it after {@link #finish}.
   */
  @Override
  public boolean sawNoDirectUse(String receiver) {
    var inbound =
        tallies.entrySet().stream()
            .filter(link -> link.getKey().to().equals(receiver))
            .map(Map.Entry::getValue)
            .toList();
    return whyNoOwners.isEmpty()
        && inbound.stream().allMatch(tally -> tally.directPorts.isEmpty())
        && strays.sawNoDirectUse(
            receiver,
            inbound.stream().anyMatch(tally -> tally.isUsed && tally.sender == View.TEST_JVM));
  }

  @Override
  public Optional<String> suspicion(String receiver) {
    return strays.suspicion(receiver);
  }

  /** Returns a server outside the trial for each node that used one for most of the run. */
  public Map<String, String> undeclared() {
    var servers = new HashMap<String, String>();
    undeclared.forEach((link, count) -> {
      if (2 * count >= samples) {
        servers.put(link.from(), link.to());
      }
    });
    return servers;
  }

  @Override
  public void close() {
    closed.countDown();
    strays.close();
  }
}
