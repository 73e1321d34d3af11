package dev.ordeal.checkers.transactions.internal.registers;

import dev.ordeal.checkers.transactions.internal.Txn;
import dev.ordeal.checkers.transactions.internal.Txn.Version;
import dev.ordeal.checkers.transactions.internal.registers.RegisterTransactions.Read;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An index that tells by binary search whether a register may have a stale read after a given time.
 * Without it, each write would have to be compared with each read.
 *
 * <p>It has no false negatives. It may treat operations whose endpoints have equal times as
 * sequential, so a positive result must be confirmed against the reads.
 */
final class LateReads {
  private final List<Read> reads;

  /** For each suffix of the reads, the earliest completion of a writer whose value they return. */
  private final long[] oldest;

  private final Map<Version, Integer> last = new HashMap<>();

  LateReads(List<Read> reads, Function<Version, Optional<Txn>> writers) {
    this.reads = reads;
    this.oldest = new long[reads.size() + 1];
    oldest[reads.size()] = Long.MAX_VALUE;
    for (int i = reads.size() - 1; i >= 0; i--) {
      Version version = reads.get(i).version();
      last.putIfAbsent(version, i);
      oldest[i] = Math.min(oldest[i + 1], written(version, writers.apply(version)));
    }
  }

  /** Returns the time by which a value was definitely written, or the maximum if it is unknown. */
  private static long written(Version version, Optional<Txn> writer) {
    if (writer.isEmpty()) {
      return version.value() == null ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return writer.get().isOk() ? writer.get().end() : Long.MAX_VALUE;
  }

  Read last(Version version) {
    return reads.get(Objects.requireNonNull(last.get(version)));
  }

  boolean isRead(Version version) {
    return last.containsKey(version);
  }

  /**
   * Returns whether a read that began at or after {@code since} may have returned a value that
   * {@code replacing} had overwritten.
   *
   * @param found the value that {@code replacing} itself read from the register, or null
   */
  boolean mayBeStale(long since, Txn replacing, @Nullable Version found) {
    int first = firstSince(since);
    return oldest[first] <= replacing.begin()
        || found != null && last.getOrDefault(found, -1) >= first;
  }

  private int firstSince(long since) {
    int low = 0;
    int high = reads.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (reads.get(middle).txn().begin() < since) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
