package dev.ordeal.harness.generator;

import dev.ordeal.harness.internal.PartFunctions;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.List;

/**
 * A generator that takes each operation from one of several generators, chosen at random in
 * proportion to its weight. The weight of an exhausted generator is set to 0.
 */
record Mix(List<Generator> parts, int[] weights, int total, PartFunctions functions, long count)
    implements Generator {

  static Mix of(List<Generators.Weighted> weighted) {
    int[] weights = weighted.stream().mapToInt(Generators.Weighted::weight).toArray();
    var parts = weighted.stream().map(Generators.Weighted::generator).toList();
    return new Mix(parts, weights, sum(weights), PartFunctions.none(weights.length), 0);
  }

  private static int sum(int[] weights) {
    int sum = 0;
    for (int weight : weights) {
      sum = Math.addExact(sum, weight);
    }
    return sum;
  }

  @Override
  public Next next(Context context) {
    if (total == 0) {
      return Nothing.EXHAUSTED;
    }
    for (int part = 0; part < weights.length; part++) {
      if (weights[part] == 0) {
        functions.reportEnded(part);
      }
    }
    int at = at(Draws.below(context.draw(count), total));
    Next next = parts.get(at).next(context.salted(at));
    if (next instanceof Emit emit) {
      var after = new Mix(parts, weights, total, functions.with(at, emit.op().f()), count + 1);
      return new Emit(emit.op(), after.with(at, emit.rest()));
    }
    return next instanceof Exhausted
        ? without(at).next(context)
        : next.withRest(rest -> with(at, rest));
  }

  private int at(int share) {
    int left = share;
    int at = 0;
    while (left >= weights[at]) {
      left -= weights[at++];
    }
    return at;
  }

  private Mix with(int at, Generator part) {
    if (part == parts.get(at)) {
      return this;
    }
    var copy = new ArrayList<>(parts);
    copy.set(at, part);
    return new Mix(copy, weights, total, functions, count);
  }

  private Mix without(int at) {
    int[] copy = weights.clone();
    copy[at] = 0;
    return new Mix(parts, copy, total - weights[at], functions, count);
  }

  @Override
  public Generator update(Context context, Op event) {
    Mix updated = this;
    for (int i = 0; i < parts.size(); i++) {
      updated = updated.with(i, parts.get(i).update(context.salted(i), event));
    }
    return updated;
  }
}
