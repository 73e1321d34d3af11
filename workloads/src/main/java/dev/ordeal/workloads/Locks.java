package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.any;
import static dev.ordeal.harness.generator.Generators.calm;
import static dev.ordeal.harness.generator.Generators.eachProcess;
import static dev.ordeal.harness.generator.Generators.invoke;
import static dev.ordeal.harness.generator.Generators.mix;
import static dev.ordeal.harness.generator.Generators.nothing;
import static dev.ordeal.harness.generator.Generators.once;
import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;
import static dev.ordeal.harness.generator.Generators.weighted;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.LivenessProbe;
import dev.ordeal.harness.internal.phases.WatchesFaults;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A workload for distributed locks: clients acquire a lock, write to the resource that it protects,
 * and release it.
 *
 * <p>A client must implement these operations ({@code write} and {@code read} only for {@link
 * #fenced}):
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code acquire}</td><td></td><td>{@code {token}}, if the lock issues fencing tokens</td>
 * <td>another process holds the lock</td></tr>
 * <tr><td>{@code release}</td><td>{@code {token}}, or nothing</td><td></td>
 * <td>the process does not hold the lock</td></tr>
 * <tr><td>{@code write}</td><td>{@code {token, value}}</td><td></td>
 * <td>the resource rejected the token</td></tr>
 * <tr><td>{@code read}</td><td></td><td>{@code {token, value}} of the last write</td><td></td></tr>
 * </table>
 *
 * <p>There are two guarantees to choose from. {@link #exclusive} requires mutual exclusion: no
 * process acquires the lock while another holds it. A lock that never expires can guarantee this. A
 * lock with a lease cannot, because a holder may be paused until its lease has expired. {@link
 * #fenced} requires that fencing tokens increase strictly, and that the resource accepts no write
 * with an older token after a write with a newer one. A lock with a lease can guarantee this if the
 * resource checks the tokens.
 *
 * <p>A holder retries a failed release, and does not acquire again until the release is resolved.
 * After a successful release, it may release once more to simulate a duplicated request. That
 * release may fail or succeed, but must not free a lock that another process holds.
 *
 * <p>If a node holds the lock on behalf of its client, {@code acquire} should name it under {@link
 * Lease#HOLDER_NODE}, so that a kill of the holder is no violation. The clients of {@code
 * ClientProgram.connector} need not.
 *
 * <p>After the final heal, every client must acquire the lock, unless its node is a standby or the
 * lock is still changing hands when the recovery time is over.
 *
 * <p>Each client first releases any lock that it still holds, and then retries {@code acquire}, so
 * the recovery time must be longer than the lease. A client that never acquires the lock is
 * reported as {@code no-progress}. A node counts as a standby or a deposed leader if it responds
 * with rejections or errors, it never granted the lock concurrently with other nodes, and another
 * node grants the lock. A lock no longer counts as changing hands once it has been neither granted
 * nor released for twice the longest interval between two grants in the final phase. That threshold
 * is at least a quarter and at most half of the phase.
 *
 * <p>If no lease is specified, the verdict reports the longest time for which faults paused or cut
 * off a lock holder.
 */
public final class Locks {
  static final Duration RETRY = Duration.ofMillis(30);
  private static final Duration WORK = Duration.ofMillis(20);
  private static final Duration SHORT_HOLD = Duration.ofMillis(20);
  static final Duration LONG_HOLD = Duration.ofSeconds(1);

  /** How long a lock is held beyond its lease, so that another client has time to acquire it. */
  private static final Duration BEYOND = Duration.ofMillis(500);

  /** The delay of a late write. By then, the next holder has probably written but not released. */
  private static final Duration LATE = Duration.ofMillis(80);

  private static final int WRITES = 6;
  private static final int REJECTIONS_OF_EXPIRED = 10;
  private static final int CLEANUPS = 3;

  /** The duration is zero because the lease is unknown unless the user specifies it. */
  private static final Lease HELD = new Lease("lock", "acquire", "release", Duration.ZERO);

  private Locks() {}

  /**
   * Returns a workload that checks mutual exclusion: no process acquires the lock while another
   * holds it. Clients need only {@code acquire} and {@code release}, without tokens. The lock need
   * not expire, because the workload cleans up after an acquire or release whose outcome is
   * unknown. It first releases the lock through the same client. If the lock stays unavailable, it
   * later sends another release on behalf of the process that performed that operation.
   *
   * <p>A client holds the lock for up to 1 s. If a fault begins or ends meanwhile, it keeps the
   * lock until the service rejects other clients. After a crash, it keeps the lock until they have
   * been rejected or blocked for a few seconds, so that a restarted server must remember its
   * holder. Unless one of them then gets the lock at the release, the run is inconclusive ({@code
   * check-undecided:lock-state}). If {@code acquire} blocks, one crash suffices only if the hold is
   * 400 times as long as that handover. A holder that the end of the load finds in its first hold
   * across a crash therefore keeps the lock for most of the recovery time. Otherwise inject two.
   *
   * <p>The clean-up on the same client consists of up to three releases, which the history does not
   * show. The later release passes the old process's number as {@code op.process()}. Whether a
   * correct lock that never expires can stay orphaned, which makes the run inconclusive, depends on
   * how it identifies its holder:
   *
   * <ul>
   *   <li>By {@code op.process()}: it never stays orphaned, provided that the new process can reach
   *       the lock.
   *   <li>By the client, its connection or its thread: it stays orphaned if none of the clean-up
   *       releases reaches the lock, or if a delayed acquire takes effect after them.
   *   <li>By a key or token that {@code acquire} returns: it stays orphaned if the response that
   *       contains the key is lost. With {@code Clients.lock(taking, releasing)}, the previous
   *       cases apply too.
   * </ul>
   *
   * <p>A duplicate follows every successful release after 30 ms, and is marked {@code non-holder}
   * in the history. The client receives it as an ordinary release. {@code Clients.lock(taking,
   * releasing)} does not forward it, because {@code releasing} needs the holder's key; to test
   * duplicate releases, write the client with {@code Client.on}.
   */
  public static Workload exclusive(Client.Connector connector) {
    return exclusively(
            LockClient.connector(onOwnThreads(connector), CLEANUPS),
            LONG_HOLD,
            turns -> OrphanReleases.during(ReleaseGate.during(turns)),
            LockCheckers.exclusive(),
            "lock-exclusive")
        .expects(HELD);
  }

  private static Workload exclusively(
      Client.Connector connector,
      Duration longHold,
      UnaryOperator<Generator> eachPhase,
      Checker checker,
      String checkerName) {
    Generator turn =
        acquire().whenOk(held -> holdAndRelease(held, longHold).whenOk(done -> probe(held)));
    Function<Op, Generator> release = held -> retried(release(held), held);
    return new Workload(
        "lock",
        connector,
        new WatchesFaults(eachPhase.apply(eachProcess(sequence(sleep(RETRY), turn.repeat())))),
        new LivenessProbe(
            eachPhase.apply(finalPhase(release, acquire().whenOk(release))),
            ReleaseGate.windDown()),
        checkerName,
        checker);
  }

  /** Releases once more, when another process most likely holds the lock. */
  private static Generator probe(Op held) {
    return sequence(sleep(RETRY), once(LockClient.nonHolderRelease(held.process(), held.value())));
  }

  /**
   * Returns the final phase: each process releases what it still holds, and then takes one turn.
   * The phase ends when all have had their turn, or when the recovery time is over.
   */
  private static Generator finalPhase(Function<Op, Generator> release, Generator turn) {
    Generator first = context -> stillHeld(context).map(release).orElse(nothing()).next(context);
    return eachProcess(sequence(first, turn));
  }

  /** Returns the events before the final phase, or none during the main phase. */
  static History earlierHistory(Context context) {
    return context.finalPhase().map(FinalPhase::history).orElse(History.of(List.of()));
  }

  /** Returns the grant that the one process of this context has not released. */
  private static Optional<Op> stillHeld(Context context) {
    int process = context.processes().stream().findFirst().orElseThrow();
    History history = earlierHistory(context);
    for (int at = history.size() - 1; at >= 0; at--) {
      if (history.process(at) == process && history.type(at) == Op.Type.OK) {
        if (history.f(at).equals("release")) {
          break;
        }
        if (history.f(at).equals("acquire")) {
          return Optional.of(history.get(at));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns a workload that checks mutual exclusion for a lock whose lease or session is renewed
   * while it is held. Clients occasionally hold the lock for longer than {@code lease}, so that a
   * fault can expire the lease while the client still believes that it holds the lock. A run is
   * inconclusive if its faults only made nodes unreachable for less time than the lease; see {@link
   * Workload#expects}.
   */
  public static Workload exclusive(Client.Connector connector, Duration lease) {
    Duration beyond = lease.plus(BEYOND);
    Duration hold = beyond.compareTo(LONG_HOLD) > 0 ? beyond : LONG_HOLD;
    return exclusively(
            LockClient.connector(onOwnThreads(connector), 0),
            hold,
            ReleaseGate::during,
            LockCheckers.exclusiveLeased(),
            "lock-exclusive-leased")
        .expects(HELD.lasting(lease));
  }

  /**
   * Returns a workload that checks fencing: tokens increase, and the resource accepts no write with
   * an older token after a write with a newer one. Each client acquires, writes, reads and
   * releases, and also reads while it waits for the lock. To simulate a delayed message, it sends
   * one more write 80 ms after the release. After one release in four, the client sends a duplicate
   * release instead.
   *
   * <p>Before the first write, {@code read} must return null, or token 0 with the value null or 0.
   * A client gives up a release after 10 rejections, because its lease may have expired.
   *
   * <p>If a duplicate release wrongly frees the lock, the history shows an <em>early grant</em>: a
   * client acquires the lock before the holder has released it. An expired lease looks the same, so
   * the checker reports {@code release-by-non-owner} only if the periods without faults show all of
   * this:
   *
   * <ul>
   *   <li>An early grant directly follows a successful release with an old token.
   *   <li>No release with an old token leaves the lock held.
   *   <li>Another holder kept the lock for longer, and none lost it as soon without such a release,
   *       which rules out a short lease. Only a rejected {@code acquire} shows that the lock was
   *       still held, so a blocking {@code acquire} gives no such evidence.
   * </ul>
   *
   * <p>If an early grant that the lease does not explain proves less, the run is inconclusive
   * ({@code check-undecided:stale-release}).
   */
  public static Workload fenced(Client.Connector connector) {
    Generator turn = acquire().whenOk(held -> sequence(use(held), releaseOrLose(held)));
    Generator work = acquire().whenOk(held -> sequence(use(held), releaseAndLinger(held)));
    return new Workload(
            "lock",
            onOwnThreads(connector),
            eachProcess(sequence(sleep(RETRY), any(work, readUntilGranted()).repeat())),
            new LivenessProbe(finalPhase(Locks::releaseOrLose, turn), WindDown.afterLoad()),
            "lock-fenced",
            LockCheckers.fenced())
        .expects(HELD);
  }

  /**
   * Returns a workload that checks fencing tokens, like {@link #fenced(Client.Connector)}, for a
   * lock whose lease or session has the given duration. A run is inconclusive if its faults only
   * made nodes unreachable for less time than the lease; see {@link Workload#expects}.
   */
  public static Workload fenced(Client.Connector connector, Duration lease) {
    return fenced(connector).expects(HELD.lasting(lease));
  }

  /** Gives each client its own thread, because most Java locks belong to the acquiring thread. */
  private static Client.Connector onOwnThreads(Client.Connector connector) {
    return node -> Client.onOwnThread(connector.connect(node));
  }

  /** Retries until the lock is granted, with pauses so that a non-blocking lock is not flooded. */
  private static Generator acquire() {
    return invoke("acquire").repeat().stagger(RETRY).untilOk();
  }

  /** Reads while waiting, to check that a write seen by one client is seen by all later reads. */
  private static Generator readUntilGranted() {
    return invoke("read")
        .repeat()
        .stagger(RETRY)
        .stopWhen(event -> event.type() == Op.Type.OK && event.f().equals("acquire"));
  }

  /** Reads the previous holder's value, writes several values, and reads again. */
  private static Generator use(Op held) {
    return sequence(invoke("read"), writes(held), invoke("read")).delay(WORK);
  }

  /** Holds the lock briefly, or sometimes long enough for a crashed node to restart without it. */
  private static Generator holdAndRelease(Op held, Duration longHold) {
    return retried(
        mix(
                weighted(4, sequence(sleep(SHORT_HOLD), release(held))),
                weighted(1, sequence(calm(longHold), release(held))))
            .limit(1),
        held);
  }

  /** A node that has restarted no longer holds the lock, and rejects every release. */
  private static Generator retried(Generator release, Op held) {
    return held.value() instanceof Map<?, ?> fields && fields.containsKey(Lease.HOLDER_NODE)
        ? LockRelease.untilRejected(release, REJECTIONS_OF_EXPIRED)
        : LockRelease.untilDone(release);
  }

  /** Releases, and then sends a delayed write or a duplicate of the release. */
  private static Generator releaseAndLinger(Op held) {
    Generator write = sequence(releaseOrLose(held), sleep(LATE), lateWrite(held));
    Generator repeat = releaseOrLose(held).whenOk(done -> sequence(sleep(RETRY), release(held)));
    return context -> (context.random(token(held)).nextInt(4) == 0 ? repeat : write).next(context);
  }

  /** The lease of a fenced lock may have expired, and then every release is rejected. */
  private static Generator releaseOrLose(Op held) {
    return LockRelease.untilRejected(release(held), REJECTIONS_OF_EXPIRED);
  }

  private static Generator release(Op held) {
    return held.value() instanceof Map<?, ?> ? invoke("release", held.value()) : invoke("release");
  }

  private static Generator writes(Op held) {
    return sequence(
        IntStream.range(0, WRITES).mapToObj(i -> write(held, i)).toArray(Generator[]::new));
  }

  private static Generator lateWrite(Op held) {
    return write(held, WRITES);
  }

  /** Writes a value that no other grant writes, as long as tokens are unique. */
  private static Generator write(Op held, int number) {
    long token = token(held);
    // Sorted, because the order of Map.of differs between JVMs and would show in the history.
    return invoke(
        "write", new TreeMap<>(Map.of("token", token, "value", token * (WRITES + 1) + number)));
  }

  private static long token(Op held) {
    if (held.value() instanceof Map<?, ?> response && response.get("token") instanceof Long token) {
      return token;
    }
    throw new IllegalArgumentException(
        "acquire on a fenced lock must return {token: number}, but returned " + held.value());
  }
}
