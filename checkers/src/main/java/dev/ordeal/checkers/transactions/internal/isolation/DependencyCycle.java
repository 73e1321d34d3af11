package dev.ordeal.checkers.transactions.internal.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Transactions of which each comes before the next, and the last before the first.
 *
 * @param steps from one to the next
 */
record DependencyCycle(List<Step> steps) {

  /** No key, or no version. */
  static final int NONE = -2;

  /**
   * Why one comes before the next.
   *
   * @param key where; {@link #NONE} if that does not matter
   * @param earlier the version that was replaced, or read; {@link Transactions#INITIAL} or {@link
   *     #NONE}
   * @param later the version that replaced it, or {@link #NONE}
   */
  record Step(int from, int to, Link link, int key, int earlier, int later) {}

  /** How many of its steps are of a kind. */
  long count(Link link) {
    return steps.stream().filter(step -> step.link() == link).count();
  }

  /**
   * The transactions that prove it: those of the cycle, and who wrote what they read there.
   *
   * @param writers per version who wrote it
   */
  IntStream proof(int[] writers) {
    return steps.stream()
        .flatMapToInt(
            step ->
                step.earlier() >= 0
                    ? IntStream.of(step.from(), writers[step.earlier()])
                    : IntStream.of(step.from()))
        .distinct();
  }

  /** Finds out on which versions the steps rest. */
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

    void add(int from, int to, Link link) {
      steps.add(
          switch (link) {
            case OVERWROTE -> overwrote(from, to);
            case MISSED -> missed(from, to);
            case SAW -> saw(from, to);
            default -> new Step(from, to, link, NONE, NONE, NONE);
          });
    }

    private Step overwrote(int from, int to) {
      for (int later = txns.writes()[to]; later < txns.writes()[to + 1]; later++) {
        int key = txns.writeKeys()[later];
        int earlier = txns.versionOf(from, key);
        if (earlier != Transactions.INITIAL
            && (order.after(key, earlier) == later || order.isSure(earlier, later))) {
          return new Step(from, to, Link.OVERWROTE, key, earlier, later);
        }
      }
      throw new IllegalStateException("nothing of " + from + " was replaced by " + to);
    }

    private Step missed(int from, int to) {
      for (int read = txns.reads()[from]; read < txns.reads()[from + 1]; read++) {
        int key = txns.readKeys()[read];
        int later = order.after(key, txns.readVersions()[read]);
        if (later != VersionOrder.NONE && writers[later] == to) {
          return new Step(from, to, Link.MISSED, key, txns.readVersions()[read], later);
        }
      }
      throw new IllegalStateException("nothing that " + from + " read was replaced by " + to);
    }

    private Step saw(int from, int to) {
      for (int read = txns.reads()[to]; read < txns.reads()[to + 1]; read++) {
        int version = txns.readVersions()[read];
        if (version != Transactions.INITIAL && writers[version] == from) {
          return new Step(from, to, Link.SAW, txns.readKeys()[read], version, NONE);
        }
      }
      throw new IllegalStateException("nothing of " + from + " was read by " + to);
    }

    DependencyCycle build() {
      return new DependencyCycle(List.copyOf(steps));
    }
  }
}
