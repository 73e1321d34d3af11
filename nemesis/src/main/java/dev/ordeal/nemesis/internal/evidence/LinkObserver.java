package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.internal.time.RunClock;
import dev.ordeal.nemesis.internal.time.BackgroundTask;
import dev.ordeal.nemesis.internal.time.BoundedWait;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence that an active network fault took effect. It first probes the affected
 * links, and then checks that the system's own traffic uses them.
 *
 * <p>On real nodes, the observer works in the background until it has a result, and the heal never
 * waits for it. Only observations made before {@link #end} count. In simulation, a probe takes no
 * time, so the observer probes at the injection and again just before the heal.
 */
public final class LinkObserver {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(2);
  private static final ProbeResult CUT_SHORT =
      new ProbeResult(false, ProbeReason.UNFINISHED.text());
  private static final ProbeResult MASKED =
      new ProbeResult(
          false,
          "the probe is inconclusive: another fault disturbed these links at the time, or their"
              + " nodes were down or paused");

  private final Cluster cluster;
  private final Optional<VirtualTime> virtual;
  private final LinkProbe probe;
  private final DisturbedLinks.Claim claim;
  private final LinkTraffic traffic;
  private final Set<Link> links;
  private final BackgroundTask repetition;
  private final long imposedAt;
  private Traffic.@Nullable Ear monitor;
  private State state = new State(CUT_SHORT, Stage.PROBING);
  private boolean isOver;

  /** Whether a probe got its replies before the heal, and they are still being checked. */
  private boolean isChecking;

  private enum Stage {
    PROBING,
    LISTENING,
    DECIDED
  }

  private record State(ProbeResult seen, Stage stage) {}

  /** Creates an observer of links that have just been disturbed. */
  public LinkObserver(
      Cluster cluster, LinkProbe probe, DisturbedLinks.Claim claim, LinkTraffic traffic) {
    this.cluster = cluster;
    this.virtual = cluster.capability(VirtualTime.class);
    this.probe = probe;
    this.claim = claim;
    this.traffic = traffic;
    this.links = probe.links();
    this.repetition = new BackgroundTask(cluster, "link-probe", this::repeat);
    this.imposedAt = now();
  }

  private long now() {
    return virtual.map(VirtualTime::now).orElseGet(RunClock::nanoTime);
  }

  /** Starts to observe, and waits at most this long for the first probe. */
  public void begin(Duration limit) throws InterruptedException {
    BoundedWait.run(
        cluster,
        "link-probe",
        limit,
        () -> {
          look();
          if (virtual.isEmpty() && isOpen()) {
            repetition.begin(INTERVAL);
          }
        });
  }

  private Optional<Duration> repeat() {
    look();
    return isOpen() ? Optional.of(INTERVAL) : Optional.empty();
  }

  private void look() {
    if (state().stage() == Stage.PROBING) {
      try {
        var probed = probe.again(claim, this::beginCheck);
        record(probed.map(this::checked).orElse(new State(MASKED, Stage.PROBING)));
      } finally {
        endCheck();
      }
    }
    if (monitor != null && isOpen()) {
      var used = new HashSet<>(monitor.heard());
      used.retainAll(links);
      if (!used.isEmpty()) {
        var how = "the system sent traffic over " + used.size() + " of " + links.size() + " links";
        record(new State(new ProbeResult(true, how), Stage.DECIDED));
      }
    }
  }

  /** Listens only after the probe, because a packet counter would count the probe as traffic. */
  private State checked(ProbeResult probed) {
    var decided = traffic.check(probed, links);
    if (decided.isPresent()) {
      return new State(decided.get(), Stage.DECIDED);
    }
    monitor = traffic.since(Duration.ofNanos(now() - imposedAt));
    var how = probed.observation() + "; but the system has not used these links recently";
    return new State(new ProbeResult(false, how), Stage.LISTENING);
  }

  private synchronized void beginCheck() {
    isChecking = !isOver;
  }

  private synchronized void endCheck() {
    isChecking = false;
    notifyAll();
  }

  private synchronized State stateAfterCheck() {
    long deadline = RunClock.nanoTime() + CHECK_LIMIT.plus(probe.nodeTimeout()).toNanos();
    try {
      for (long left; isChecking && (left = deadline - RunClock.nanoTime()) > 0; ) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException early) {
      Thread.currentThread().interrupt();
    }
    return state;
  }

  private synchronized void record(State next) {
    if (!isOver || isChecking) {
      state = next;
    }
  }

  private synchronized State state() {
    return state;
  }

  private synchronized boolean isOpen() {
    return !isOver && state.stage() != Stage.DECIDED;
  }

  /** Returns the result, if later evidence cannot change it. */
  public Optional<ProbeResult> decided() {
    return Optional.of(state()).filter(now -> now.stage() == Stage.DECIDED).map(State::seen);
  }

  /** Returns the result so far. */
  public ProbeResult soFar() {
    return state().seen();
  }

  /**
   * Stops observing, without waiting for a probe. To be called before the links are restored.
   *
   * @return whether the first probe was still waiting for its replies
   */
  public boolean end() {
    if (virtual.isPresent() && isOpen()) {
      look();
    }
    boolean isCutShort;
    synchronized (this) {
      isOver = true;
      isCutShort = !isChecking && state.seen().equals(CUT_SHORT);
    }
    repetition.end();
    return isCutShort;
  }

  /** Returns the result once the links are restored; replies that came in time still count. */
  public ProbeResult result() {
    var last = stateAfterCheck();
    return last.stage() == Stage.LISTENING
        ? traffic.afterHeal(links, Duration.ofNanos(now() - imposedAt))
        : last.seen();
  }
}
