package dev.ordeal.workloads.internal.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.generator.ProcessSet;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Runs the default load against a model of a server that works off one queue, also after its
 * clients have given up.
 */
class PaceTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int CLIENTS = 10;

  /** Returns the completions in the second minute. */
  private static List<Op> completions(long serviceTime, boolean isAdaptive) {
    Generator load =
        Pace.of(new ActionKind(Flows.Kind.plain("order"), node -> Op::ok, 50, isAdaptive));
    var all = ProcessSet.of(CLIENTS, false);
    var pending = new ArrayList<Op>();
    var done = new ArrayList<Op>();
    long idleAt = 0;
    for (long now = 0; now < 120 * SECOND; now += SECOND / 200) {
      var free = all;
      for (Op op : pending) {
        free = free.without(op.process());
      }
      var context = new Context(now, all, free, 1);
      while (!pending.isEmpty() && pending.get(0).time() <= now) {
        load = load.update(context, pending.get(0));
        done.add(pending.remove(0));
      }
      if (load.next(context) instanceof Generator.Emit emit) {
        Op op = emit.op();
        load = emit.rest().update(context, op);
        idleAt = Math.max(now, idleAt) + serviceTime;
        long timeout = now + 3 * SECOND;
        pending.add(
            idleAt <= timeout
                ? op.ok().withTime(idleAt)
                : op.info(FailureCause.NO_RESPONSE, "timeout").withTime(timeout));
      }
    }
    return done.stream().filter(op -> op.time() >= 60 * SECOND).toList();
  }

  @Test
  void a_server_that_the_fixed_rate_overloads_gets_what_it_can_serve() {
    assertThat(completions(SECOND / 2, false))
        .isNotEmpty()
        .noneMatch(op -> op.type() == Op.Type.OK);
    assertThat(completions(SECOND / 2, true))
        .hasSizeGreaterThan(60)
        .allMatch(op -> op.type() == Op.Type.OK);
  }

  /** Returns the actions per second of a server that rejects all between seconds 10 and 70. */
  private static long[] ratesAroundOutage() {
    Generator load = Pace.of(new ActionKind(Flows.Kind.plain("order"), node -> Op::ok, 50, true));
    var all = ProcessSet.of(CLIENTS, false);
    var rates = new long[80];
    for (long now = 0; now < rates.length * SECOND; now += SECOND / 200) {
      long disturbed = now < 10 * SECOND ? 0 : now < 70 * SECOND ? 10 * SECOND : 70 * SECOND;
      var context = new Context(now, all, all, 1, disturbed, Optional.empty(), Load.UNCHANGED);
      if (load.next(context) instanceof Generator.Emit emit && emit.op().time() <= now) {
        Op op = emit.op();
        Op result = disturbed == 10 * SECOND ? op.fail("503") : op.ok();
        load = emit.rest().update(context, op).update(context, result.withTime(now));
        rates[(int) (now / SECOND)]++;
      }
    }
    return rates;
  }

  @Test
  void a_long_outage_gets_the_full_rate_only_at_its_beginning_and_after_its_heal() {
    long[] rates = ratesAroundOutage();

    assertThat(Arrays.stream(rates, 10, 22).average().orElseThrow()).isGreaterThan(40);
    assertThat(Arrays.stream(rates, 30, 70).average().orElseThrow()).isBetween(3.0, 7.0);
    assertThat(Arrays.stream(rates, 71, 80).average().orElseThrow()).isGreaterThan(40);
  }

  @Test
  void a_fast_server_gets_the_full_rate() {
    assertThat(completions(SECOND / 200, true)).isEqualTo(completions(SECOND / 200, false));
  }
}
