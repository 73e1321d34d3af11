package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A cycle of dependencies: each transaction must come before the next, and the last before the
 * first.
 *
 * @param steps the dependencies, in cycle order
 */
record DependencyCycle(List<Step> steps) {

  /** No key, or no version. */
  static final int NONE = -2;

  /**
   * A dependency that orders one transaction before the next.
   *
   * @param key the key that causes it, or {@link #NONE}
   * @param earlier the version that was overwritten or read, {@link Transactions#INITIAL}, or
   *     {@link #NONE}
   * @param later the version that overwrote it, or {@link #NONE}
   */
  record Step(int from, int to, Dependency dependency, int key, int earlier, int later) {}

  /** Returns the number of steps of the given kind. */
  long count(Dependency dependency) {
    return steps.stream().filter(step -> step.dependency() == dependency).count();
  }

  /**
   * Returns the transactions that prove this cycle: its members and the writers of the versions
   * that they read.
   *
   * @param writers the writer of each version
   */
  IntStream proof(int[] writers) {
    return steps.stream()
        .flatMapToInt(step ->
            step.earlier() >= 0
                ? IntStream.of(step.from(), writers[step.earlier()])
                : IntStream.of(step.from()))
        .distinct();
  }

  /** Builds a cycle, looking up the key and versions that cause each dependency. */
  static final class Builder {
    private final Transactions txns;
    private final VersionOrder order;
    private final int[] writers;
    private final List<Step> steps = new ArrayList<>();

    Builder(Transactions txns, VersionOrder order, int[] writers) {
      this.txns = txns;
      this.order = order;
      this.writers = writers;
    }

    void add(int from, int to, Dependency dependency) {
      steps.add(
          switch (dependency) {
            case WW -> overwrote(from, to);
            case RW -> missed(from, to);
            case WR -> saw(from, to);
            default -> new Step(from, to, dependency, NONE, NONE, NONE);
          });
    }

    private Step overwrote(int from, int to) {
      for (int later = txns.writes()[to]; later < txns.writes()[to + 1]; later++) {
        int key = txns.writeKeys()[later];
        int earlier = txns.versionOf(from, key);
        if (earlier != Transactions.INITIAL
            && (order.after(key, earlier) == later || order.isSure(earlier, later))) {
          return new Step(from, to, Dependency.WW, key, earlier, later);
        }
      }
      throw new IllegalStateException(
          "no write of transaction " + from + " was overwritten by transaction " + to);
    }

    private Step missed(int from, int to) {
      for (int read = txns.reads()[from]; read < txns.reads()[from + 1]; read++) {
        int key = txns.readKeys()[read];
        int later = order.after(key, txns.readVersions()[read]);
        if (later != VersionOrder.NONE && writers[later] == to) {
          return new Step(from, to, Dependency.RW, key, txns.readVersions()[read], later);
        }
      }
      throw new IllegalStateException(
          "no version that transaction " + from + " read was overwritten by transaction " + to);
    }

    private Step saw(int from, int to) {
      for (int read = txns.reads()[to]; read < txns.reads()[to + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL && writers[version] == from) {
          return new Step(from, to, Dependency.WR, txns.readKeys()[read], version, NONE);
        }
      }
      throw new IllegalStateException(
          "no write of transaction " + from + " was read by transaction " + to);
    }

    DependencyCycle build() {
      return new DependencyCycle(List.copyOf(steps));
    }
  }
}
