package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Computes the time and the target node of each injection and heal in a {@code Swizzle} plan, which
 * applies a fault to nodes one by one and then heals them in a different order.
 */
record SwizzleTimetable(Swizzled swizzle, Place place) implements Timetable {

  /** Returns the number of nodes per round. It is constant, unlike the nodes and their order. */
  int size() {
    return swizzle.nodes(new SplittableRandom(0)).size();
  }

  @Override
  public Optional<Op> at(long n, long seed) {
    int size = size();
    if (size == 0) {
      return Optional.empty();
    }
    long round = n / (2L * size);
    int step = (int) (n % (2L * size));
    var whole = swizzle.step().multipliedBy(2L * size);
    var period = whole.compareTo(swizzle.period()) > 0 ? whole : swizzle.period();
    var begins = swizzle.calm().plus(period.multipliedBy(round));
    if (begins.compareTo(swizzle.during()) >= 0) {
      return Optional.empty();
    }
    var order = order(round, seed);
    var op =
        step < size
            ? injection(order.get(step), round, seed)
            : healing(another(order, round, seed).get(step - size), round);
    Duration due = begins.plus(swizzle.step().multipliedBy(step));
    return Optional.of(op.withTime(due.toNanos()));
  }

  private Op injection(String node, long round, long seed) {
    long draw = new SplittableRandom(seed ^ (node.hashCode() + 31 * round)).nextLong();
    return swizzle.on(node).injection(id(node, round), draw);
  }

  private Op healing(String node, long round) {
    return swizzle.on(node).healing(id(node, round));
  }

  private String id(String node, long round) {
    return place.id(swizzle.on(node).words(), round);
  }

  private List<String> order(long round, long seed) {
    var random = new SplittableRandom(seed + 2 * round);
    var nodes = new ArrayList<>(swizzle.nodes(random));
    Collections.shuffle(nodes, new Random(random.nextLong()));
    return nodes;
  }

  /** Returns a different random order, if there is one. */
  private List<String> another(List<String> order, long round, long seed) {
    var other = new ArrayList<>(order);
    var random = new Random(new SplittableRandom(seed + 2 * round + 1).nextLong());
    do {
      Collections.shuffle(other, random);
    } while (other.equals(order) && order.size() > 1);
    return other;
  }
}
