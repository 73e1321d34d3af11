package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.nemesis.internal.time.BackgroundTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The condition that a node exchanges traffic with a peer again, and has since made some writes. A
 * write is a slowed fsync if the node has such a disk, and otherwise a change of its files. It also
 * holds if the node has stopped writing, or has no files. Each instance watches once.
 *
 * <p>The fsyncs of a node that is starting count from its start, because a packet filter reports
 * the traffic too late for the first steps of a catch-up.
 */
public final class CatchUpCondition implements Condition {
  /** How long an fsync of the node must take, so that the polls see each one. */
  public static final Duration SLOW_SYNC = Duration.ofMillis(200);

  /** The time of an fsync that outlasts each experiment. */
  public static final Duration STALL = Duration.ofHours(1);

  private static final Duration POLL = Duration.ofMillis(10);

  /** A source may back off before it sends the missing data. */
  private static final Duration FIRST_WRITE = Duration.ofSeconds(12);

  private static final Duration FURTHER_WRITE = Duration.ofSeconds(3);

  /** What stands for a write of a node without files: a round trip on its slowed links. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(400);

  private final String name;
  private final List<String> peers;
  private final boolean isStarting;
  private final int writes;
  private volatile int count;
  private volatile int sinceTraffic;
  private volatile boolean hasFiles;

  /**
   * Creates the condition for one of some nodes.
   *
   * @param isStarting whether the node has yet to start, so that only the traffic that it sends
   *     counts
   */
  public CatchUpCondition(String name, List<String> peers, boolean isStarting, int writes) {
    this.name = name;
    this.peers = peers;
    this.isStarting = isStarting;
    this.writes = writes;
  }

  /** Returns whether the node was writing when the condition held. */
  public boolean isWriting() {
    return count >= writes;
  }

  /** Returns how many of its writes have followed its traffic with a peer. */
  public int writesSinceTraffic() {
    return sinceTraffic;
  }

  /** Returns whether the node has files, but did not write at all. */
  public boolean isIdle() {
    return hasFiles && sinceTraffic == 0 && !isWriting();
  }

  @Override
  public void watch(Cluster cluster, Watch watch) {
    watch.poll(cluster, "catch-up", new Poll(cluster, watch));
  }

  private boolean isOfPeer(Link link) {
    var ends = List.of(link.from(), link.to());
    return (isStarting ? link.from().equals(name) : ends.contains(name))
        && !link.from().equals(link.to())
        && peers.containsAll(ends);
  }

  /** Counts the writes. Concurrent ones count as one. */
  private final class Poll implements BackgroundTask.Step {
    private final Watch watch;
    private final Node node;
    private final Optional<Traffic.Ear> traffic;
    private final Optional<Disks> disks;
    private final Optional<DataFiles> files;
    private Optional<Object> previous = Optional.empty();
    private boolean isConnected;
    private Duration idle = Duration.ZERO;

    Poll(Cluster cluster, Watch watch) {
      this.watch = watch;
      node =
          cluster.nodes().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
      traffic = cluster.capability(Traffic.class).map(all -> all.since(Duration.ZERO));
      disks = cluster.capability(Disks.class).filter(all -> all.obstacle(node).isEmpty());
      files = cluster.capability(DataFiles.class).filter(all -> all.obstacle(node).isEmpty());
    }

    @Override
    public Optional<Duration> take() {
      Optional<Object> state =
          disks
              .<Object>map(all -> all.evidence(node).syncsSlowed())
              .or(() -> files.map(all -> all.version(node)));
      boolean hasChanged = previous.isPresent() && !previous.equals(state);
      previous = state;
      if (!isConnected) {
        isConnected =
            traffic.stream()
                .allMatch(one -> one.heard().stream().anyMatch(CatchUpCondition.this::isOfPeer));
        hasFiles =
            isConnected && files.map(all -> !all.list(node).isEmpty()).orElse(disks.isPresent());
      }
      if (!isConnected && !(hasChanged && isStarting && disks.isPresent())) {
        return Optional.of(POLL);
      }
      count += hasChanged ? 1 : 0;
      sinceTraffic += hasChanged && isConnected ? 1 : 0;
      idle = hasChanged ? Duration.ZERO : idle.plus(POLL);
      if (isWriting() || idle.compareTo(timeout()) >= 0) {
        fire();
        return Optional.empty();
      }
      return Optional.of(hasChanged ? SLOW_SYNC : POLL);
    }

    private Duration timeout() {
      return sinceTraffic > 0
          ? FURTHER_WRITE
          : hasFiles ? FIRST_WRITE : ROUND_TRIP.multipliedBy(writes);
    }

    /**
     * On a busy machine, the crash may follow seconds later. The heal of the disk ends the stall.
     */
    private void fire() {
      disks.filter(any -> isWriting()).ifPresent(all -> all.slowSync(node, STALL));
      watch.saw(node, "writes since its return: " + count);
    }
  }
}
