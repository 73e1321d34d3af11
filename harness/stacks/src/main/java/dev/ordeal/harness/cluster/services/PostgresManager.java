package dev.ordeal.harness.cluster.services;

import static dev.ordeal.harness.cluster.services.PostgresLaunchSteps.admin;
import static dev.ordeal.harness.cluster.services.ReplicatedServers.holds;
import static dev.ordeal.harness.cluster.services.ReplicatedServers.ready;

import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.internal.servers.PostgresAdmin;
import dev.ordeal.harness.internal.time.RunClock;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The control plane of a managed PostgreSQL. It reaches both servers past the network faults.
 *
 * <ul>
 *   <li>A standby that is in sync, and that has lost its primary for the timeout, is promoted.
 *   <li>The former primary is stopped as soon as it responds, and returns as a new standby.
 *   <li>A primary whose standby has been down for the timeout goes on alone. That standby is in
 *       sync again once it has all commits that did not wait for it.
 * </ul>
 *
 * <p>Each decision precedes its commands, which are repeated until the servers show their effect.
 * This class is mutable.
 */
final class PostgresManager {
  private static final long UNKNOWN = Long.MAX_VALUE;

  private static final String STATE =
      """
      select pg_is_in_recovery(),
        exists(select from pg_stat_wal_receiver where status = 'streaming'),
        current_setting('synchronous_standby_names') <> '',
        (pg_stat_file('in-sync', true)).size is not null,
        (pg_stat_file('rebuild', true)).size is not null,
        (%s),
        greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(), '0/0') - '0/0'
      """
          .formatted(PostgresAccess.IS_SET_UP);

  /**
   * What a server reports.
   *
   * @param awaitsStandby whether its commits are synchronous
   * @param isInSync whether the manager has marked it as such
   * @param mustRebuild whether the manager has marked its data for deletion
   * @param isSetUp whether it has the clients' role
   * @param received the position up to which it has the log, if it is a standby
   */
  private record State(
      boolean isStandby,
      boolean isStreaming,
      boolean awaitsStandby,
      boolean isInSync,
      boolean mustRebuild,
      boolean isSetUp,
      long received) {}

  private final boolean isSynchronous;
  private final long timeout;
  private Node primary;
  private Node standby;

  /** Whether the standby is a former primary whose data is not yet marked for deletion. */
  private boolean isDeposed;

  /** Whether the standby has streamed since the primary last went on alone. */
  private boolean isAttached;

  /** The position in the log after which each commit has waited for the standby, if any must. */
  private long attachedAt = UNKNOWN;

  private boolean isInSync;

  /** When the standby last streamed, or was down. */
  private long lastWithPrimary = RunClock.nanoTime();

  /** When the standby last responded, or the primary was down. */
  private long lastWithStandby = RunClock.nanoTime();

  PostgresManager(List<Node> nodes, boolean isSynchronous, Duration timeout) {
    this.isSynchronous = isSynchronous;
    this.timeout = timeout.toNanos();
    primary = nodes.get(0);
    standby = nodes.get(1);
  }

  private static State state(Node any, String node) {
    List<String> cells = new PostgresAdmin(any.direct(node)).query(STATE);
    var flags = cells.stream().map("t"::equals).toList();
    long received = Long.parseLong(cells.getLast());
    return new State(
        flags.get(0),
        flags.get(1),
        flags.get(2),
        flags.get(3),
        flags.get(4),
        flags.get(5),
        received);
  }

  private static Optional<State> stateOf(Node node) {
    try {
      return Optional.of(state(node, node.name()));
    } catch (UncheckedIOException down) {
      return Optional.empty();
    }
  }

  static boolean isPrimary(Node node) {
    return !state(node, node.name()).isStandby;
  }

  static boolean isReady(Node node) {
    State own = state(node, node.name());
    ready(own.isSetUp, "it lacks the role postgres");
    if (own.isStandby) {
      return ready(own.isStreaming && own.isInSync, "it is a standby that is not in sync");
    }
    return ready(
        ReplicatedServers.members(node).stream()
            .filter(peer -> !peer.equals(node.name()))
            .noneMatch(peer -> holds(() -> !state(node, peer).isStandby)),
        "both servers are primaries");
  }

  /** Manages the servers until this thread is interrupted. */
  void run() throws InterruptedException {
    while (true) {
      Optional<State> ofPrimary = stateOf(primary);
      Optional<State> ofStandby = stateOf(standby);
      if (!decide(ofPrimary, ofStandby)) {
        ofStandby.ifPresent(state -> attempt(() -> steerStandby(state)));
        ofPrimary.ifPresent(state -> attempt(() -> steerPrimary(state)));
        ReplicatedServers.pause();
      }
    }
  }

  /** Updates the roles, and returns whether they have swapped. */
  private boolean decide(Optional<State> ofPrimary, Optional<State> ofStandby) {
    long now = RunClock.nanoTime();
    boolean isStreaming = !isDeposed && ofStandby.filter(State::isStreaming).isPresent();
    lastWithPrimary = isStreaming || ofStandby.isEmpty() ? now : lastWithPrimary;
    lastWithStandby = ofStandby.isPresent() || ofPrimary.isEmpty() ? now : lastWithStandby;
    isAttached |= isStreaming;
    isInSync |= isStreaming && ofStandby.orElseThrow().received >= attachedAt;
    if (isInSync && now - lastWithPrimary >= timeout) {
      Node former = primary;
      primary = standby;
      standby = former;
      isDeposed = true;
      detach();
      return true;
    } else if (now - lastWithStandby >= timeout) {
      detach();
    }
    return false;
  }

  private void detach() {
    isAttached = false;
    isInSync = false;
    attachedAt = UNKNOWN;
  }

  private void steerStandby(State state) {
    if (isDeposed) {
      admin(standby).run(program("touch rebuild"));
    }
    if (isDeposed || state.mustRebuild) {
      isDeposed = false;
      admin(standby).run(program("kill -QUIT $(head -n 1 postmaster.pid)"));
    } else if (state.isInSync != isInSync) {
      admin(standby).run(program(isInSync ? "touch in-sync" : "rm -f in-sync"));
    }
  }

  private void steerPrimary(State state) {
    boolean mustWait = isSynchronous && isAttached;
    if (!state.isSetUp && !state.isStandby) {
      admin(primary).run(PostgresAccess.SET_UP);
    } else if (state.awaitsStandby != mustWait) {
      admin(primary)
          .run(
              "alter system set synchronous_standby_names = '%s'".formatted(mustWait ? "*" : ""),
              "select pg_reload_conf()");
    } else if (state.isStandby) {
      admin(primary).run("select pg_promote(false)");
    } else if (isAttached && attachedAt == UNKNOWN) {
      // Commits wait only once the checkpointer has read the setting.
      admin(primary).run("checkpoint");
      attachedAt =
          Long.parseLong(admin(primary).query("select pg_current_wal_lsn() - '0/0'").getFirst());
    }
  }

  /** Returns a statement that runs a shell command in the server's data directory. */
  private static String program(String command) {
    return "copy (select where false) to program '" + command + "'";
  }

  private static void attempt(Runnable commands) {
    try {
      commands.run();
    } catch (UncheckedIOException down) {
      // The next round repeats what is still missing.
    }
  }
}
