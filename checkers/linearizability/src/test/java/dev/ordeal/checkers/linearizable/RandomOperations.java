package dev.ordeal.checkers.linearizable;

import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.To;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Generates small random histories of a model. Each operation takes effect at some instant, but
 * occasionally a result is arbitrary, an effect is lost, or timestamps are equal.
 */
final class RandomOperations<S> {

  /** Generates the invocations and results for one model. */
  interface Vocabulary<S> {
    /** Returns a random invocation for a process; the state is only a hint. */
    Op invocation(Random random, int process, S state);

    /** Returns the correct result of an invocation in the given state. */
    @Nullable Object result(S state, Op invocation);

    /** Returns a plausible random result, which need not be correct. */
    @Nullable Object anyResult(Random random, Op invocation);
  }

  private static final int WORKERS = 3;

  private final Random random;
  private final Model<S> model;
  private final Vocabulary<S> vocabulary;
  private S state;
  private final int[] process = new int[WORKERS];
  private final Op[] open = new Op[WORKERS];
  private final boolean[] effected = new boolean[WORKERS];
  private final Object[] result = new Object[WORKERS];

  RandomOperations(long seed, Model<S> model, Vocabulary<S> vocabulary) {
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.model = model;
    this.vocabulary = vocabulary;
    this.state = model.initial();
  }

  History history(int operations) {
    var builder = History.builder();
    double wild = List.of(0.0, 0.05, 0.3).get(random.nextInt(3));
    int fresh = WORKERS;
    for (int i = 0; i < WORKERS; i++) {
      process[i] = i;
    }
    long time = 0;
    int begun = 0;
    for (int step = 0; step < 60; step++) {
      int worker = random.nextInt(WORKERS);
      if (open[worker] == null) {
        if (begun++ < operations) {
          time += random.nextInt(3);
          Op op = vocabulary.invocation(random, process[worker], state);
          open[worker] = op.withProcess(process[worker]).withTime(time);
          builder.add(open[worker]);
          effected[worker] = false;
        }
      } else if (!effected[worker] && random.nextBoolean()) {
        takeEffect(worker, wild);
      } else if (random.nextInt(3) > 0) {
        time += random.nextInt(3);
        Op end = completion(worker, wild).withProcess(process[worker]).withTime(time);
        builder.add(end);
        open[worker] = null;
        if (end.type() == Type.INFO) {
          process[worker] = fresh++;
        }
      }
    }
    return builder.build();
  }

  private void takeEffect(int worker, double wild) {
    Op op = open[worker];
    result[worker] = vocabulary.result(state, op);
    var call = new Call(process[worker], op.f(), op.value(), true, result[worker]);
    if (model.step(state, call) instanceof To<S> to) {
      effected[worker] = true;
      if (random.nextDouble() >= wild) {
        state = to.state();
      }
    }
  }

  private Op completion(int worker, double wild) {
    Op op = open[worker];
    if (random.nextInt(8) == 0) {
      return op.info("timeout");
    }
    if (random.nextDouble() < wild) {
      return op.ok(vocabulary.anyResult(random, op));
    }
    if (!effected[worker]) {
      return random.nextDouble() < wild ? op.ok() : op.fail("refused");
    }
    return op.ok(result[worker]);
  }
}
