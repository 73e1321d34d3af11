package dev.ordeal.workloads.conformance;

import static dev.ordeal.workloads.conformance.Quirk.REENTRANT;

import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.client.Handlers;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.Clients;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The conformance suite's reference lock service, with fencing tokens and the resource that they
 * protect.
 */
final class LockService implements Remote.Service {
  static final Duration LEASE = Duration.ofMillis(200);

  private static final long NO_HOLDER = -1;

  /**
   * The number of violations that counts as observable, since the response to a single one may be
   * lost.
   */
  private static final int OBSERVABLE = 4;

  /** How a lock becomes free without a release. */
  enum Expiry {
    NEVER,
    /** The lock is freed as soon as its client closes. */
    SESSION,
    /**
     * The lock is freed one lease period after its client closes, because an open client renews it.
     */
    RENEWED_LEASE,
    /** The lock is freed one lease period after the grant, even if the holder is still working. */
    FIXED_LEASE
  }

  /** How the service identifies the holder of an exclusive lock. */
  enum Owner {
    /** By a key that only the response to an acquire contains; see {@link Clients#lock}. */
    KEY,
    /** By an id that each client chooses when it is opened. */
    CLIENT,
    /** By the number of the process, as in the manual. */
    PROCESS
  }

  enum Bug {
    GRANTS_TWICE,
    /** A release frees the lock, whichever client holds it. */
    RELEASES_FOR_ANY_CLIENT,
    FORGETS_HOLDER_IN_OUTAGE,
    NEVER_GRANTS,
    NEVER_FREES,
    REPEATS_TOKENS,
    RESETS_TOKENS_IN_OUTAGE,
    ACCEPTS_STALE_TOKENS,
    LOSES_WRITES
  }

  private final Testbed testbed;
  private final Expiry expiry;
  private final Set<Long> closed = new HashSet<>();

  /** The clients that use the lock, and since when another client has used it too. */
  private final Map<Long, Long> overlapSince = new HashMap<>();

  private long sessions;
  private long owner = NO_HOLDER;
  private int holds;
  private long expires = Long.MAX_VALUE;
  private long token = 1_000;
  private long highestToken;
  private long fence;
  private List<Long> stored = List.of();
  private List<Long> acknowledged = List.of();
  private int breaches;
  private boolean isFenced;
  private boolean isFreedByOther;
  private int earlyGrants;

  LockService(Testbed testbed, Expiry expiry) {
    this.testbed = testbed;
    this.expiry = testbed.has(Quirk.SESSION_BOUND) ? Expiry.SESSION : expiry;
    testbed.onKill(victims -> {
      owner = testbed.has(Bug.FORGETS_HOLDER_IN_OUTAGE) ? NO_HOLDER : owner;
      token = testbed.has(Bug.RESETS_TOKENS_IN_OUTAGE) ? 0 : token;
    });
  }

  /** Returns clients of an exclusive lock. */
  Client.Connector exclusive(Owner kind) {
    return Remote.connector(
        testbed,
        this,
        remote -> {
          long session = sessions++;
          return switch (kind) {
            case KEY -> withKey(remote, session).closing(() -> close(session));
            case CLIENT -> withId(remote, op -> session).closing(() -> close(session));
            case PROCESS -> withId(remote, Op::process);
          };
        });
  }

  private Handlers withKey(Remote remote, long session) {
    return Clients.lock(
        () -> entered(session, remote.write("acquire", session)),
        key -> {
          if (!released(remote, session)) {
            throw new IllegalMonitorStateException("not the holder");
          }
        });
  }

  private Handlers withId(Remote remote, ToLongFunction<Op> id) {
    return Client.on(
            "acquire",
            op -> {
              long owner = id.applyAsLong(op);
              Object grant = entered(owner, remote.write("acquire", owner));
              return grant instanceof Long ? op.ok() : op.fail("held");
            })
        .on("release", op -> released(remote, id.applyAsLong(op)) ? op.ok() : op.fail("not mine"));
  }

  private boolean released(Remote remote, long session) throws Exception {
    leave(session);
    return remote.write("release", session).equals(true);
  }

  /** Returns clients like the one in the manual. */
  Client.Connector fenced() {
    isFenced = true;
    return Remote.connector(
        testbed,
        this,
        remote -> {
          long session = sessions++;
          return Client.on(
                  "acquire",
                  op ->
                      remote.write("acquire", session) instanceof Long granted
                          ? op.ok(Map.of("token", granted))
                          : op.fail("held"))
              .on("release", op -> done(op, remote.write("release", session)))
              .on("write", op -> done(op, remote.write("write", in(op, "token"), in(op, "value"))))
              .on("read", op -> op.ok(remote.read("read")))
              .closing(() -> close(session));
        });
  }

  private static long in(Op op, String field) {
    return (Long) ((Map<?, ?>) op.value()).get(field);
  }

  private static Op done(Op op, Object isDone) {
    return isDone.equals(true) ? op.ok() : op.fail("stale token");
  }

  private Object entered(long session, Object grant) {
    if (grant instanceof Long) {
      overlapSince.replaceAll((other, since) -> Math.min(since, testbed.now()));
      overlapSince.put(session, Long.MAX_VALUE);
    }
    return grant;
  }

  /** An overlap is observable if it outlasts the slowest response. */
  private void leave(long session) {
    Long since = overlapSince.remove(session);
    if (since != null
        && since < testbed.now() - Testbed.TIMEOUT.plus(Testbed.ROUND_TRIP).toNanos()) {
      testbed.violated();
    }
  }

  private void close(long session) {
    closed.add(session);
    overlapSince.remove(session);
    if (owner == session && expiry == Expiry.SESSION) {
      expires = testbed.now();
    } else if (owner == session && expiry == Expiry.RENEWED_LEASE) {
      expires = testbed.now() + LEASE.toNanos();
    }
  }

  @Override
  public Object serve(String node, String method, long[] arguments) {
    if (testbed.now() >= expires && !testbed.has(Bug.NEVER_FREES)) {
      owner = NO_HOLDER;
    }
    return switch (method) {
      case "acquire" -> acquire(arguments[0]);
      case "release" -> release(arguments[0]);
      case "write" -> write(arguments[0], arguments[1]);
      default -> read();
    };
  }

  private Object acquire(long session) {
    if (owner == session && testbed.has(REENTRANT) && !testbed.has(Bug.NEVER_FREES)) {
      holds++;
      return token;
    }
    boolean isStolen = testbed.has(Bug.GRANTS_TWICE) && testbed.chance(0.05);
    if (closed.contains(session)
        || (owner != NO_HOLDER && !isStolen)
        || testbed.has(Bug.NEVER_GRANTS)) {
      breachIf(
          testbed.isHealed() && (testbed.has(Bug.NEVER_GRANTS) || testbed.has(Bug.NEVER_FREES)));
      return false;
    }
    // A lease may expire, so only a series of early grants is observable.
    if (isFreedByOther && ++earlyGrants >= 2 * OBSERVABLE) {
      testbed.violated();
    }
    isFreedByOther = false;
    owner = session;
    holds = 1;
    expires = expiry == Expiry.FIXED_LEASE ? testbed.now() + LEASE.toNanos() : Long.MAX_VALUE;
    token += testbed.has(Bug.REPEATS_TOKENS) && testbed.chance(0.5) ? 0 : 1;
    breachIf(token <= highestToken);
    highestToken = Math.max(highestToken, token);
    return token;
  }

  private boolean release(long session) {
    if (owner != session && testbed.has(Bug.RELEASES_FOR_ANY_CLIENT)) {
      isFreedByOther |= isFenced && owner != NO_HOLDER;
      owner = NO_HOLDER;
      return true;
    }
    if (owner != session) {
      return testbed.has(Quirk.IDEMPOTENT_RELEASE);
    }
    if (--holds == 0 && !testbed.has(Bug.NEVER_FREES)) {
      owner = NO_HOLDER;
    }
    return true;
  }

  private boolean write(long writer, long value) {
    if (writer < fence && !testbed.has(Bug.ACCEPTS_STALE_TOKENS)) {
      return false;
    }
    breachIf(writer < fence);
    fence = Math.max(fence, writer);
    acknowledged = List.of(writer, value);
    stored = testbed.has(Bug.LOSES_WRITES) && testbed.chance(0.3) ? stored : acknowledged;
    return true;
  }

  private Object read() {
    breachIf(!stored.equals(acknowledged));
    return stored.isEmpty()
        ? Map.of("token", 0L)
        : Map.of("token", stored.get(0), "value", stored.get(1));
  }

  private void breachIf(boolean isBreach) {
    if (isBreach && ++breaches >= OBSERVABLE) {
      testbed.violated();
    }
  }
}
