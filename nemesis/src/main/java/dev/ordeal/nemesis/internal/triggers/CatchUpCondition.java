package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Disks;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Traffic;
import dev.ordeal.harness.cluster.internal.capabilities.DataFiles;
import dev.ordeal.harness.cluster.internal.capabilities.DiskSteps;
import dev.ordeal.nemesis.internal.time.BackgroundTask;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The condition that a node exchanges traffic with a peer again, and has reached some write. It
 * also holds if the node has stopped writing, or has no files. Each instance watches once.
 *
 * <p>A disk with {@link DiskSteps} executes one write at a time, and holds the chosen one until it
 * is healed. The crash thus meets the same state however late it comes. Other writes are polled. If
 * a snapshot is expected, the writes count from the start of its transfer. A sweep needs no such
 * start, because it reaches each step.
 */
public final class CatchUpCondition implements Condition {
  /** How long an fsync of the node must take, so that none ends before the watch has begun. */
  public static final Duration SLOW_SYNC = Duration.ofMillis(200);

  private static final Duration POLL = Duration.ofMillis(10);

  /** A source may back off before it sends the missing data. */
  private static final Duration FIRST_WRITE = Duration.ofSeconds(12);

  private static final Duration FURTHER_WRITE = Duration.ofSeconds(3);

  /** What stands for a write of a node without files: a round trip on its slowed links. */
  private static final Duration ROUND_TRIP = Duration.ofMillis(400);

  /** The steps of a disk among which a {@link CatchUpSweep} chooses the write. */
  public enum Swept {
    /** None, so the number of the write decides. */
    NOTHING,
    /** The syncs, which alone change what a power loss leaves. */
    SYNCS,
    /** Also the changes of file names, which outlast a kill. */
    SYNCS_AND_NAMES
  }

  private final String name;
  private final List<String> peers;
  private final boolean isStarting;
  private final int writes;
  private final Swept swept;
  private final CatchUpSweep sweep;
  private final Optional<SnapshotTransfer> snapshot;
  private volatile boolean followsSnapshot;
  private volatile boolean holdsSteps;
  private volatile int count;
  private volatile int sinceTraffic;
  private volatile boolean hasFiles;
  private volatile boolean isWriting;
  private volatile boolean isSweeping;

  /**
   * Creates the condition for one of some nodes.
   *
   * @param isStarting whether the node has yet to start, so that only the traffic that it sends
   *     counts
   * @param writes the number of the write since that traffic, unless the sweep chooses it
   * @param snapshot the expected transfer, which is closed with the watch
   */
  public CatchUpCondition(
      String name,
      List<String> peers,
      boolean isStarting,
      int writes,
      Swept swept,
      CatchUpSweep sweep,
      Optional<SnapshotTransfer> snapshot) {
    this.name = name;
    this.peers = peers;
    this.isStarting = isStarting;
    this.writes = writes;
    this.swept = swept;
    this.sweep = sweep;
    this.snapshot = snapshot;
  }

  /** Returns whether the node was writing after its traffic with a peer when the condition held. */
  public boolean isCatchingUp() {
    return isWriting && sinceTraffic > 0;
  }

  /** Returns whether it held for the wanted write, and after a snapshot's transfer had begun. */
  public boolean hasMetSnapshot() {
    return isWriting && followsSnapshot;
  }

  /** Returns whether the node's disk waits for the fault, which is otherwise only soon after. */
  public boolean holdsSteps() {
    return holdsSteps;
  }

  /** Returns whether the sweep has chosen a step, so that another turn may find a later one. */
  public boolean hasSweptStep() {
    return isSweeping && isWriting;
  }

  /** Returns whether the node has files, but did not write at all. */
  public boolean isIdle() {
    return hasFiles && sinceTraffic == 0 && !isWriting;
  }

  @Override
  public void watch(Cluster cluster, Watch watch) {
    snapshot.ifPresent(transfer -> watch.closes(transfer::close));
    watch.poll(cluster, "catch-up", new Poll(cluster, watch));
  }

  private boolean isOfPeer(Link link) {
    var ends = List.of(link.from(), link.to());
    return (isStarting ? link.from().equals(name) : ends.contains(name))
        && !link.from().equals(link.to())
        && peers.containsAll(ends);
  }

  /** Follows the node's traffic and its writes. */
  private final class Poll implements BackgroundTask.Step {
    private final Watch watch;
    private final Node node;
    private final Optional<Traffic.Ear> traffic;
    private final Optional<Disks> disks;
    private final Optional<DiskSteps> steps;
    private final Optional<DataFiles> files;
    private final CatchUpSweep.Turn turn = sweep.new Turn();
    private Optional<Object> previous = Optional.empty();
    private boolean isConnected;
    private boolean isHolding;
    private Duration idle = Duration.ZERO;

    Poll(Cluster cluster, Watch watch) {
      this.watch = watch;
      node =
          cluster.nodes().stream().filter(one -> one.name().equals(name)).findAny().orElseThrow();
      traffic = cluster.capability(Traffic.class).map(all -> all.since(Duration.ZERO));
      disks = cluster.capability(Disks.class).filter(all -> all.obstacle(node).isEmpty());
      steps = disks.flatMap(any -> cluster.capability(DiskSteps.class));
      files = cluster.capability(DataFiles.class).filter(all -> all.obstacle(node).isEmpty());
      holdsSteps = steps.isPresent() && writes > 0;
      isSweeping = steps.isPresent() && swept != Swept.NOTHING;
    }

    @Override
    public Optional<Duration> take() {
      if (!isConnected) {
        isConnected =
            traffic.stream()
                .allMatch(one -> one.heard().stream().anyMatch(CatchUpCondition.this::isOfPeer));
        // A sweep may already hold a step, which would block the listing of its folder.
        hasFiles = isSweeping || (isConnected && listsFiles());
      }
      if (awaitsSnapshot()) {
        return idle();
      }
      if (isConnected && writes == 0) {
        isWriting = true;
        return fire("");
      }
      return steps.isPresent() ? step(steps.get()) : compare();
    }

    private boolean awaitsSnapshot() {
      if (!followsSnapshot && snapshot.filter(SnapshotTransfer::hasBegun).isPresent()) {
        followsSnapshot = true;
        idle = Duration.ZERO;
      }
      return snapshot.isPresent() && !followsSnapshot && !isSweeping;
    }

    private boolean listsFiles() {
      return files.map(all -> !all.list(node).isEmpty()).orElse(disks.isPresent());
    }

    /** A sweep begins at once, because a packet filter reports the traffic late. */
    private Optional<Duration> step(DiskSteps disk) {
      if (!isHolding && (isConnected || isSweeping)) {
        disk.hold(node, swept == Swept.SYNCS_AND_NAMES);
        isHolding = true;
      }
      List<String> changes = isHolding ? disk.waiting(node) : List.of();
      if (changes.isEmpty()) {
        return idle();
      }
      countWrite();
      var choice = isSweeping ? turn.next(changes, isConnected) : CatchUpSweep.Choice.PASS;
      isWriting = isSweeping ? choice == CatchUpSweep.Choice.CRASH : count >= writes;
      if (isWriting) {
        return fire(", of which the last waits: " + changes.get(0));
      }
      disk.pass(node);
      if (choice == CatchUpSweep.Choice.PASS_ROUTINE) {
        return idle();
      }
      idle = Duration.ZERO;
      return Optional.of(Duration.ZERO);
    }

    /** Concurrent writes count as one. */
    private Optional<Duration> compare() {
      Optional<Object> state =
          disks
              .<Object>map(all -> all.evidence(node).syncsSlowed())
              .or(() -> files.map(all -> all.version(node)));
      boolean hasChanged = previous.isPresent() && !previous.equals(state);
      previous = state;
      if (!hasChanged || !isConnected) {
        return idle();
      }
      countWrite();
      idle = Duration.ZERO;
      isWriting = count >= writes;
      return isWriting ? fire("") : Optional.of(SLOW_SYNC);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the polling thread writes.
    private void countWrite() {
      count++;
      sinceTraffic += isConnected ? 1 : 0;
    }

    private Optional<Duration> idle() {
      idle = isConnected ? idle.plus(POLL) : Duration.ZERO;
      return idle.compareTo(timeout()) >= 0 ? fire("") : Optional.of(POLL);
    }

    /** The transfer of a sweep may begin after some ordinary writes. */
    private Duration timeout() {
      return sinceTraffic > 0 && !isSweeping
          ? FURTHER_WRITE
          : hasFiles || snapshot.isPresent()
              ? FIRST_WRITE
              : ROUND_TRIP.multipliedBy(Math.max(1, writes));
    }

    private Optional<Duration> fire(String detail) {
      watch.saw(node, "writes since its return: " + count + detail);
      return Optional.empty();
    }
  }
}
