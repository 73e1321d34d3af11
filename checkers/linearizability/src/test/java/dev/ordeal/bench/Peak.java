package dev.ordeal.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.List;

/**
 * Measures the heap memory that a task uses, relative to the usage after a full garbage collection
 * just before the task.
 *
 * <p>{@link #bytesOf} gives an upper bound: the sum of the peaks of the heap's memory pools. The
 * pools do not peak at the same moment, and garbage counts until it is collected, as it does in the
 * resident size of any process. The result therefore depends on the collector and on the heap size.
 *
 * <p>{@link #liveBytesOf} gives a lower bound: the reachable memory, sampled by repeated
 * collections while the task runs. It can miss a short peak between two collections. The smallest
 * {@code -Xmx} with which the task completes lies between the two bounds.
 */
final class Peak {
  private static final List<MemoryPoolMXBean> HEAP =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .toList();

  private Peak() {}

  /** Runs a task and returns an upper bound on the additional heap bytes that it uses. */
  static long bytesOf(Runnable work) {
    collect();
    long before = HEAP.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
    HEAP.forEach(MemoryPoolMXBean::resetPeakUsage);
    work.run();
    return HEAP.stream().mapToLong(pool -> pool.getPeakUsage().getUsed()).sum() - before;
  }

  /**
   * Runs a task and returns the largest observed number of additional reachable bytes.
   *
   * @param every the interval between garbage collections
   */
  static long liveBytesOf(Runnable work, Duration every) {
    long before = retainedBytes();
    var running = new Thread(work, "measured");
    running.start();
    long most = 0;
    try {
      while (running.isAlive()) {
        running.join(Math.max(1, every.toMillis()));
        System.gc();
        most = Math.max(most, HEAP.stream().mapToLong(Peak::reachable).sum());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    return Math.max(0, most - before);
  }

  /** Returns the bytes in use in a pool after the last collection. */
  private static long reachable(MemoryPoolMXBean pool) {
    MemoryUsage collected = pool.getCollectionUsage();
    return collected == null ? pool.getUsage().getUsed() : collected.getUsed();
  }

  /** Returns the heap bytes in use after a full collection. */
  static long retainedBytes() {
    collect();
    return HEAP.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum();
  }

  private static void collect() {
    for (int i = 0; i < 3; i++) {
      System.gc();
    }
  }
}
