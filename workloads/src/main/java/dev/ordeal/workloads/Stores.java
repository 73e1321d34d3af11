package dev.ordeal.workloads;

import static dev.ordeal.harness.generator.Generators.any;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.store.Convergence;
import dev.ordeal.checkers.store.StoreCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.WriteProbe;
import dev.ordeal.workloads.internal.Written;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A workload for key-value stores with independent keys. Clients write, read and optionally
 * compare-and-set thousands of keys. Instances are immutable.
 *
 * <p>A client must implement these operations ({@code cas} only with {@link #cas}, the last two
 * only with {@link #onRing}):
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code read}</td><td>{@code [key nil]}</td>
 * <td>{@code [key value]}; the value is nil if the key is absent</td><td></td></tr>
 * <tr><td>{@code write}</td><td>{@code [key value]}</td><td></td><td></td></tr>
 * <tr><td>{@code cas}</td><td>{@code [key [from to]]}</td><td></td>
 * <td>the current value is not {@code from}</td></tr>
 * <tr><td>{@code placement}</td><td>{@code {sample}}: the number of keys whose owner to report</td>
 * <td>{@code {node, version, members, virtual-nodes, owned, owners}}: the node's view of the ring;
 * {@code owners} lists the primary node of each of the keys 0, 1, 2, ...</td><td></td></tr>
 * <tr><td>{@code holds}</td><td></td>
 * <td>{@code {node, version, entries, roots}}: the replicas that the node stores and is responsible
 * for, as {@code entries} by key, and the Merkle root of each key range</td><td></td></tr>
 * </table>
 *
 * <p>Keys are integers, and written values are unique. New keys are introduced throughout the run.
 * Half of the operations go to a few recent hot keys; every second hot key is written heavily, and
 * the others are mostly read. The other half of the operations go to any key, with a preference for
 * newer ones, so that old writes are also read again. After the final heal, every node is polled
 * for every key.
 *
 * <p>There are two guarantees to choose from. {@link #linearizable} requires linearizability per
 * key. {@link #durable} requires only that no acknowledged write is missing after the final heal,
 * which an eventually consistent store can guarantee. {@link #onRing} adds checks of key placement
 * and replica contents for a consistent-hash ring.
 *
 * <p>Some hot keys are mostly read because frequent writes would overwrite a partly replicated
 * value before two reads could observe the difference. The final phase reads every written key on
 * every node at least twice. A missing write is reported as {@code lost-write} if the key has no
 * value, and as {@code lost-update} if it has an older one.
 */
public final class Stores {
  private static final Duration PLACEMENT_GAP = Duration.ofMillis(200);
  private static final int SAMPLE = 1_000;

  /** The key that the final phase writes, if it has to show that writes work again. */
  private static final long PROBED = 0;

  private final Client.Connector connector;
  private double writes = 0.4;
  private double cas;
  private double opsPerSecond = 500;
  private double keysPerSecond = 100;
  private int hot = 4;
  private boolean ring;

  private Stores(Client.Connector connector) {
    this.connector = connector;
  }

  /**
   * Returns a builder for a key-value workload whose clients come from the given connector. By
   * default, the workload starts 500 operations per second and introduces 100 new keys per second.
   */
  public static Stores of(Client.Connector connector) {
    return new Stores(connector);
  }

  /**
   * Returns a copy in which the given fraction of the operations are writes. The default is 0.4.
   * Every second hot key is mostly read: for those keys, the fraction is divided by 8.
   *
   * @throws IllegalArgumentException if {@code share} is not between 0 and 1
   */
  public Stores writes(double share) {
    return with(stores -> stores.writes = share(share));
  }

  /**
   * Returns a copy in which the given fraction of the operations are compare-and-set operations.
   * The default is 0. Every second hot key is mostly read: for those keys, the fraction is divided
   * by 8. If {@code share} is positive, a third of all operations also go to a single key, to
   * create contention.
   *
   * <p>Most updates of that key are compare-and-set operations that expect the last observed value.
   * If several of them expect the same value, only one may succeed.
   *
   * @throws IllegalArgumentException if {@code share} is not between 0 and 1
   */
  public Stores cas(double share) {
    return with(stores -> stores.cas = share(share));
  }

  /**
   * Returns a copy with the given numbers of operations per second (default 500) and new keys per
   * second (default 100).
   */
  public Stores pace(double newOpsPerSecond, double newKeysPerSecond) {
    return with(stores -> {
      stores.opsPerSecond = newOpsPerSecond;
      stores.keysPerSecond = newKeysPerSecond;
    });
  }

  /**
   * Returns a copy of this builder with the given number of hot keys, which are the few recent keys
   * that receive half of the operations. The default is 4. Each key stays hot for 3 seconds.
   *
   * @throws IllegalArgumentException if {@code keys} is less than 1
   */
  public Stores hot(int keys) {
    if (keys < 1) {
      throw new IllegalArgumentException(
          "the number of hot keys must be at least 1, but was " + keys);
    }
    return with(stores -> stores.hot = keys);
  }

  /**
   * Returns a copy for a store on a consistent-hash ring. Its workload also queries each node for
   * key ownership ({@code placement}) and for its replicas ({@code holds}), and checks both.
   *
   * <p>Keys must be balanced over the nodes, a membership change must move few keys, and the
   * replicas of a key must converge.
   */
  public Stores onRing() {
    return with(stores -> stores.ring = true);
  }

  /**
   * Returns a workload that checks that each key is a linearizable register, and that no
   * acknowledged write is missing after the final heal.
   */
  public Workload linearizable() {
    return ring
        ? workload("ring-linearizable", StoreCheckers.linearizableRing())
        : workload("store-linearizable", StoreCheckers.linearizable());
  }

  /** Returns a workload that checks that no acknowledged write is missing after the final heal. */
  public Workload durable() {
    return ring
        ? workload("ring-durable", StoreCheckers.durableRing())
        : workload("store-durable", StoreCheckers.durable());
  }

  private Workload workload(String checkerName, Checker checker) {
    var keys = new MovingKeys(keysPerSecond, hot);
    Generator work = new StoreOps(keys, writes, cas).rate(opsPerSecond);
    return new Workload(
        ring ? "ring" : "store",
        connector,
        probed(work),
        WriteProbe.following(
            Polling.repeatable(written -> finalReads(written, keys)),
            number -> Op.invoke("write", List.of(PROBED, number))),
        checkerName,
        checker);
  }

  private Generator probed(Generator work) {
    return ring ? any(work, Generators.once(placement()).repeat().delay(PLACEMENT_GAP)) : work;
  }

  private List<FinalRead> finalReads(Written written, MovingKeys keys) {
    var reads =
        keys.all(written.time())
            .filter(key -> key == PROBED || written.mayHold(key))
            .map(written::finalReadOfRegister);
    var ofRing =
        Stream.of(
            FinalRead.of(placement()), new FinalRead(Op.invoke("holds"), Convergence::isReached));
    return (ring ? Stream.concat(reads, ofRing) : reads).toList();
  }

  private static Op placement() {
    return Op.invoke("placement", Map.of("sample", SAMPLE));
  }

  private static double share(double share) {
    if (share < 0 || share > 1) {
      throw new IllegalArgumentException("share must be between 0 and 1, but was " + share);
    }
    return share;
  }

  private Stores with(Consumer<Stores> change) {
    var copy = new Stores(connector);
    copy.writes = writes;
    copy.cas = cas;
    copy.opsPerSecond = opsPerSecond;
    copy.keysPerSecond = keysPerSecond;
    copy.hot = hot;
    copy.ring = ring;
    change.accept(copy);
    return copy;
  }
}
