package dev.ordeal.workloads;

import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generators for the final phase of a custom workload, which reads the system's state after all
 * faults are healed. Like the ready-made workloads, they poll every node until its responses
 * contain all expected data and have stopped changing, or until the recovery time is over.
 *
 * <p>With a correct system, the final phase ends after the stability period. If the system has lost
 * data, the phase lasts for the whole recovery time. Improvements of the state extend the default
 * recovery time only if this generator is the whole final generator.
 *
 * <p>The checkers of the ready-made workloads use the <em>deciding reads</em>: the last successful
 * read of an object on each node. There are two special cases:
 *
 * <ul>
 *   <li>One address, such as that of a load balancer, may lead to several replicas, so a read may
 *       lack updates that an earlier read returned. Such an incomplete read is the deciding one if
 *       it falls into the last stability period of the recovery time.
 *   <li>Imported histories, older stored runs and trials with fewer clients than nodes do not
 *       record which node served a read. The deciding reads of an object are then its very last
 *       read, and the last read by each process that was still reading during the second half of
 *       the object's final reads. If they are complete but another process's last read is not, the
 *       verdict is inconclusive, unless the test paused after that read.
 * </ul>
 *
 * <p>After the final reads, the ready-made workloads send a write to each node. They retry it until
 * it succeeds, and do not read the value back. The retries get at least half of the recovery time,
 * even if the reads have used all of it, for example at a standby that rejects them. In that case,
 * only the nodes that served a final read get the write. Lock and rate-limit workloads instead
 * retry until a request succeeds. Election, failure detector and routing workloads poll for as long
 * as the time bound of their guarantee.
 */
public final class FinalPolls {
  private FinalPolls() {}

  /**
   * Returns a generator for the final phase that retries each of the given reads on every node
   * until it succeeds. The generator repeats each read once more after the stability period, which
   * is a fifth of the recovery time and at most 2 s.
   *
   * @throws IllegalArgumentException if there is no read, or one is not an invocation
   */
  public static Generator of(Op... reads) {
    if (reads.length == 0) {
      throw new IllegalArgumentException("reads must not be empty");
    }
    var polled = Stream.of(reads).map(FinalRead::of).toList();
    return Polling.of(any -> polled);
  }

  /**
   * Returns a generator like that of {@link #of}, for a workload that keeps using new keys.
   *
   * @param reads receives the history before the final phase, and returns the invocations of the
   *     reads; duplicates are sent once
   */
  public static Generator from(Function<History, Stream<Op>> reads) {
    return Polling.of(
        written -> reads.apply(written.history()).distinct().map(FinalRead::of).toList());
  }

  /**
   * Returns a generator for the final phase that repeats a read on every node until {@code
   * isComplete} accepts all results. The results must then stay acceptable for the stability
   * period, which is a fifth of the recovery time and at most 2 s.
   *
   * @param isComplete receives the history before the final phase, and the result of one read
   * @throws IllegalArgumentException if the read is not an invocation
   */
  public static Generator until(Op read, BiPredicate<History, @Nullable Object> isComplete) {
    Op invocation = FinalRead.of(read).op();
    return Polling.of(written ->
        List.of(
            new FinalRead(
                invocation,
                all ->
                    all.stream()
                        .allMatch(one -> isComplete.test(written.history(), one.value())))));
  }
}
