package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.phases.Contexts;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The generator of the key-value workload: an endless stream of reads, writes and compare-and-set
 * (cas) operations on {@link MovingKeys}. Every written value is unique. A cas usually expects the
 * value that was last seen for a hot key, so most cas operations succeed under low contention.
 * Occasionally a cas expects the key's previous value instead, and must then fail.
 *
 * <p>If cas is enabled, a share of all operations goes to one heavily contended key, to test that
 * only one of several cas operations that expect the same value succeeds. That key receives few
 * plain writes, because they would hide a second success.
 *
 * <p>While no write succeeds, the hot keys move on, and are empty. The reads then stay with the
 * keys that were last written, so that the first response after a long failover can be stale.
 *
 * @param count the number of operations so far; the next value is {@code count + 1}
 * @param seen the values recently read from or written to hot keys
 * @param written when a write or a cas last succeeded, in nanoseconds
 */
record StoreOps(
    MovingKeys keys, double writes, double cas, long count, Map<Long, Seen> seen, long written)
    implements Generator {
  private static final int CAS_OF_TODAY = 4;

  /** One in this many operations goes to the single contended key. */
  private static final int CONTENDED = 3;

  private static final double CONTENDED_CAS = 0.4;
  private static final double CONTENDED_CHANGES = 0.45;

  /** The factor by which quiet keys receive fewer writes. */
  private static final int QUIET = 8;

  /** After this long without a write, a third of the hot keys are empty. */
  private static final long OUTAGE = Duration.ofSeconds(1).toNanos();

  private static final long NEVER = Long.MAX_VALUE;

  /** The latest and the previous value observed for a key. */
  record Seen(Object last, Object before) {}

  StoreOps(MovingKeys keys, double writes, double cas) {
    this(keys, writes, cas, 0, Map.of(), NEVER);
  }

  @Override
  public Next next(Context context) {
    if (context.free().isEmpty()) {
      return new Pending(Long.MAX_VALUE, this);
    }
    var random = context.random(count);
    int process = context.free().pick(random.nextLong());
    Op op = op(context, random);
    if (op.f().equals("read") && context.time() - written > OUTAGE) {
      Context then = Contexts.with(context, written, context.processes(), context.free());
      op = read(keys.anyHot(then, random));
    }
    return new Emit(
        op.withProcess(process).withTime(context.time()),
        new StoreOps(keys, writes, cas, count + 1, seen, written));
  }

  private Op op(Context context, RandomGenerator random) {
    if (cas > 0 && random.nextInt(CONTENDED) == 0) {
      long key = keys.hottest(context);
      return op(key, random.nextDouble(), CONTENDED_CAS, CONTENDED_CHANGES, random);
    }
    boolean isHot = random.nextBoolean();
    long key = isHot ? keys.anyHot(context, random) : keys.any(context, random);
    double kind = random.nextDouble() * (keys.isQuiet(key) ? QUIET : 1);
    return op(key, kind, cas, cas + writes, random);
  }

  /**
   * Returns an operation on a key.
   *
   * @param kind a random number that selects the operation
   * @param sets a {@code kind} below this selects a cas, if a value of the key is known
   * @param changes any other {@code kind} below this selects a write; the rest select a read
   */
  private Op op(long key, double kind, double sets, double changes, RandomGenerator random) {
    Seen held = seen.get(key);
    if (kind < sets && held != null) {
      Object from = random.nextInt(CAS_OF_TODAY + 1) == 0 ? held.before : held.last;
      return Op.invoke("cas", List.of(key, List.of(from, count + 1)));
    }
    return kind < changes ? Op.invoke("write", List.of(key, count + 1)) : read(key);
  }

  private static Op read(long key) {
    return Op.invoke("read", Arrays.asList(key, null));
  }

  @Override
  public Generator update(Context context, Op event) {
    if (event.type() != Type.OK
        || !(event.value() instanceof List<?> pair && pair.get(0) instanceof Long key)) {
      return this;
    }
    return new StoreOps(
        keys,
        writes,
        cas,
        count,
        cas > 0 && keys.isEverHot(key) ? seenAfter(event, key, pair) : seen,
        event.f().equals("read") ? written : context.time());
  }

  private Map<Long, Seen> seenAfter(Op event, long key, List<?> pair) {
    Object value = event.f().equals("cas") ? ((List<?>) pair.get(1)).get(1) : pair.get(1);
    Seen known = seen.get(key);
    if (value == null || known != null && known.last.equals(value)) {
      return seen;
    }
    var now = new LinkedHashMap<>(seen);
    now.remove(key);
    now.put(key, new Seen(value, known == null ? value : known.last));
    if (now.size() > 2 * keys.hot()) {
      now.remove(now.keySet().iterator().next());
    }
    return Collections.unmodifiableMap(now);
  }
}
