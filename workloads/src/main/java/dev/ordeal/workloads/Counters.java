package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.fromSeed;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.WriteProbe;
import dev.ordeal.workloads.internal.Written;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A workload for counters, such as likes, stock levels or visits. Clients increment, occasionally
 * decrement, and read. Instances are immutable.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code increment}</td><td></td><td></td><td></td></tr>
 * <tr><td>{@code decrement}</td><td></td><td></td><td>the count would become negative</td></tr>
 * <tr><td>{@code read}</td><td></td><td>the count, initially 0</td><td></td></tr>
 * </table>
 *
 * <p>With {@link #named}, there are many counters, and the operations are {@code increment [name
 * 1]}, {@code decrement [name 1]} and {@code read [name nil]}, which returns {@code [name count]}.
 *
 * <p>{@link #exact} requires that no update is lost or applied twice: each read must return a count
 * that the updates so far can explain, where an acknowledged update must be counted and an
 * indeterminate one may be. {@link #durable} applies this rule only to the final reads, after all
 * faults are healed, so a system with lagging replicas can satisfy it.
 */
public final class Counters {
  private static final Duration PACE = Duration.ofMillis(5);

  /**
   * One in {@code READS} operations is a read; one in {@code DECREMENTS} updates is a decrement.
   */
  private static final int READS = 4;

  private static final int DECREMENTS = 5;

  /** The counter that the write probe of the final phase increments. */
  private static final long PROBED = 0;

  /** One new counter per second, each used for three seconds. */
  private static final MovingKeys NAMES = new MovingKeys(1, 3);

  private final Client.Connector connector;
  private final boolean isGrowing;
  private final boolean isNamed;

  private Counters(Client.Connector connector, boolean isGrowing, boolean isNamed) {
    this.connector = connector;
    this.isGrowing = isGrowing;
    this.isNamed = isNamed;
  }

  /**
   * Returns a builder for a counter workload whose clients come from the given connector. By
   * default, the clients increment, decrement and read a single counter.
   */
  public static Counters of(Client.Connector connector) {
    return new Counters(connector, false, false);
  }

  /** Returns a copy of this builder whose clients only increment and read, and never decrement. */
  public Counters growing() {
    return new Counters(connector, true, isNamed);
  }

  /**
   * Returns a copy of this builder whose workload uses many counters instead of one. The counters
   * are named by integers, and a new one is introduced every second. An update with an unknown
   * outcome then makes only its own counter's value uncertain, so the checker detects more
   * violations under faults.
   *
   * <p>The operations become {@code increment [name 1]}, {@code decrement [name 1]} and {@code read
   * [name nil]}, which returns {@code [name count]}.
   */
  public Counters named() {
    return new Counters(connector, isGrowing, true);
  }

  /**
   * Returns a workload that checks, at every read, that no update was lost or applied twice.
   *
   * <p>The run is inconclusive if too many updates are indeterminate to decide linearizability. A
   * count that goes back is always found, as it is by {@link #withinBounds}. The numbers that
   * updates return are not checked.
   */
  public Workload exact() {
    return workload("counter-exact", ServiceCheckers.exactCounter());
  }

  /**
   * Returns a workload that checks only the bounds of each read and of each pair of reads. Use it
   * if the search for a linearization leaves {@link #exact} inconclusive.
   */
  public Workload withinBounds() {
    return workload("counter-bounds", ServiceCheckers.boundedCounter());
  }

  /**
   * Returns a counter workload that checks that no update was lost or applied twice. Only the reads
   * of the final phase, after all faults are healed, are checked.
   *
   * <p>The run is inconclusive if an earlier read was out of bounds, and indeterminate updates may
   * hide the same error in the final reads. If the system has stale reads even without faults, only
   * a read above all increments of a growing counter counts as such an error.
   */
  public Workload durable() {
    return workload("counter-durable", ServiceCheckers.durableCounter());
  }

  private Workload workload(String checkerName, Checker checker) {
    Generator work = fromSeed((random, context) -> op(random, context)).stagger(PACE);
    Op increment = Op.invoke("increment", isNamed ? List.of(PROBED, 1L) : null);
    Generator end = WriteProbe.following(Polling.repeatable(this::finalReads), any -> increment);
    return new Workload("counter", connector, work, end, checkerName, checker);
  }

  private Op op(RandomGenerator random, Context context) {
    String f =
        random.nextInt(READS) == 0
            ? "read"
            : isGrowing || random.nextInt(DECREMENTS) > 0 ? "increment" : "decrement";
    if (!isNamed) {
      return Op.invoke(f);
    }
    long name = NAMES.anyHot(context, random);
    return Op.invoke(f, f.equals("read") ? Arrays.asList(name, null) : List.of(name, 1L));
  }

  private List<FinalRead> finalReads(Written written) {
    if (!isNamed) {
      return List.of(finalRead(written, Written.ONLY, null, count -> count));
    }
    return NAMES
        .all(written.time())
        .filter(name -> name == PROBED || written.wasUsed(name))
        .map(name ->
            finalRead(written, name, Arrays.asList(name, null), pair -> Written.part(pair, 1)))
        .toList();
  }

  private static FinalRead finalRead(
      Written written,
      Object key,
      @Nullable Object input,
      Function<@Nullable Object, @Nullable Object> count) {
    return FinalRead.until(
            Op.invoke("read", input), result -> written.isPossibleSum(key, count.apply(result)))
        .agreeing();
  }
}
