package dev.ordeal.nemesis.internal.schedule;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Swizzle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The steps of a {@code Swizzle} plan, which in each round applies a fault to nodes one by one, and
 * then heals them in a different order. If no fault of a round was confirmed, the next round starts
 * early, without waiting for the end of the period.
 *
 * @param eligible the nodes that can take the fault
 * @param size the number of nodes per round; it is constant, unlike the nodes and their order
 * @param begun the number of steps that have begun
 * @param advance how much earlier than planned the rounds start, in nanoseconds
 * @param seen what the completed injections and heals of this round have reported
 */
record SwizzleSteps(
    Swizzle swizzle,
    List<String> eligible,
    Place place,
    int size,
    long begun,
    long advance,
    Reports seen)
    implements Steps {

  /** The number of completions so far, and whether any of this round had each result. */
  record Reports(long completed, boolean hasConfirmed, boolean hasMissed) {}

  /** Returns a generator whose clock starts when it is first polled. */
  static Generator of(Swizzle plan, Scope scope) {
    Fault fault = scope.listingNodes(plan.fault());
    var listed = new Swizzle(fault, plan.step(), plan.calm(), plan.period(), plan.during());
    var eligible = scope.eligible(fault);
    int size = fault.names(eligible, new SplittableRandom(0)).size();
    var none = new Reports(0, false, false);
    return FaultExecutor.of(new SwizzleSteps(listed, eligible, scope.place(), size, 0, 0, none));
  }

  private long plannedStart(long round) {
    long period = Math.max(swizzle.period().toNanos(), 2L * size * swizzle.step().toNanos());
    return swizzle.calm().toNanos() + period * round;
  }

  @Override
  public Offer next(long now, Context context) {
    if (size == 0 || plannedStart(begun / size) >= swizzle.during().toNanos()) {
      return new Done();
    }
    long round = begun / size;
    int index = (int) (begun % size);
    long step = swizzle.step().toNanos();
    long at = plannedStart(round) - advance + index * step;
    if (at > now) {
      return new Wait(at);
    }
    long seed = context.seed();
    var order = order(round, seed);
    String node = order.get(index);
    FaultOps fault = FaultOps.of(swizzle.fault().on(node));
    long draw = new SplittableRandom(seed ^ (node.hashCode() + 31 * round)).nextLong();
    long lasting = (size + another(order, round, seed).indexOf(node) - index) * step;
    return new Begin(
        Step.timed(place.id(fault.words(), round), fault, draw, at, lasting),
        new SwizzleSteps(swizzle, eligible, place, size, begun + 1, advance, seen));
  }

  @Override
  public Steps after(Op event, long now, Context context) {
    if (!FaultOps.completes(event)) {
      return this;
    }
    var result = EventCodec.result(event.value()).probe().tookEffect();
    var all =
        new Reports(
            seen.completed + 1,
            seen.hasConfirmed || result.orElse(false),
            seen.hasMissed || !result.orElse(true));
    if (all.completed % (2L * size) != 0) {
      return new SwizzleSteps(swizzle, eligible, place, size, begun, advance, all);
    }
    boolean isEarly = all.hasMissed && !all.hasConfirmed && 2 * begun == all.completed;
    long gain = isEarly ? plannedStart(begun / size) - now - Turn.RETRY_DELAY.toNanos() : 0;
    var none = new Reports(all.completed, false, false);
    return new SwizzleSteps(swizzle, eligible, place, size, begun, Math.max(advance, gain), none);
  }

  private List<String> order(long round, long seed) {
    var random = new SplittableRandom(seed + 2 * round);
    var nodes = new ArrayList<>(swizzle.fault().names(eligible, random));
    Collections.shuffle(nodes, new Random(random.nextLong()));
    return nodes;
  }

  /** Returns a different random order, if there is one. */
  private static List<String> another(List<String> order, long round, long seed) {
    var other = new ArrayList<>(order);
    var random = new Random(new SplittableRandom(seed + 2 * round + 1).nextLong());
    do {
      Collections.shuffle(other, random);
    } while (other.equals(order) && order.size() > 1);
    return other;
  }
}
