package dev.ordeal.workloads;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.client.Client;
import dev.ordeal.history.Op;
import dev.ordeal.workloads.internal.FinalRead;
import dev.ordeal.workloads.internal.Polling;
import dev.ordeal.workloads.internal.WriteProbe;
import dev.ordeal.workloads.internal.Written;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/**
 * A workload for a cache in front of a store. Clients write to the store and read through the
 * cache. A few hot keys are used much more often than the others.
 *
 * <p>A client must implement these operations:
 *
 * <table>
 * <caption>Operations</caption>
 * <tr><th>f</th><th>input</th><th>ok</th><th>fail</th></tr>
 * <tr><td>{@code write}</td><td>{@code [key value]}</td><td></td><td></td></tr>
 * <tr><td>{@code read}</td><td>{@code [key nil]}</td>
 * <td>{@code [key value]}; the value is nil if the key is absent</td><td></td></tr>
 * </table>
 *
 * <p>Keys and values are integers. The workload never writes the same value twice.
 */
public final class Caches {
  private static final double WRITES = 0.2;
  private static final double PER_SECOND = 300;
  private static final MovingKeys KEYS = new MovingKeys(5, 5);

  private Caches() {}

  /**
   * Returns a workload that checks bounded staleness: no read returns a value that was overwritten
   * more than {@code most} before the read began.
   */
  public static Workload staleFor(Client.Connector connector, Duration most) {
    Checker checker = ServiceCheckers.staleFor(most);
    return new Workload(
        "cache",
        connector,
        new StoreOps(KEYS, WRITES, 0).rate(PER_SECOND),
        WriteProbe.following(
            Polling.after(most, Caches::finalReads), number -> Op.invoke("write", 0L, number)),
        checker.vocabulary().speaker(),
        checker);
  }

  /** The staleness bound has passed before these reads, so the first response must be current. */
  private static List<FinalRead> finalReads(Written written) {
    return KEYS.all(written.time())
        .filter(written::mayHold)
        .map(key -> FinalRead.of(Op.invoke("read", Arrays.asList(key, null))))
        .toList();
  }
}
