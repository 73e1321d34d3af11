package dev.ordeal.harness.internal.run;

import dev.ordeal.checkers.internal.judge.ControlledChecker.Need;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.history.Op;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The plan of a control: it injects nothing, and ends the load once that is large enough. */
record ControlLoad(Need need) implements FaultPlan {
  @Override
  public String text() {
    return NoFaults.PLAN.text();
  }

  @Override
  public Nemesis nemesis() {
    return NoFaults.PLAN.nemesis();
  }

  @Override
  public Map<String, String> kinds() {
    return Map.of();
  }

  @Override
  public boolean endsTrial() {
    return true;
  }

  @Override
  public Generator schedule() {
    return new Remaining(need.time().toNanos(), need.actions());
  }

  /**
   * Returns a load that spreads the needed actions over the needed time. Faults have kept the run's
   * load down, and at its full rate a long control would have far more rows to observe.
   */
  Generator paced(Generator load) {
    long all = need.actions().values().stream().mapToLong(Long::longValue).sum();
    return all == 0
        ? load
        : new Paced(load, need.actions().keySet(), need.time().toNanos() / all, 0);
  }

  private record Paced(Generator load, Set<String> fs, long interval, long done)
      implements Generator {
    @Override
    public Next next(Context context) {
      Next next = load.next(context);
      long due = done * interval;
      return next instanceof Emit emit && fs.contains(emit.op().f()) && context.time() < due
          ? new Pending(due, this)
          : next.withRest(rest -> new Paced(rest, fs, interval, done));
    }

    @Override
    public Generator update(Context context, Op event) {
      boolean isDone = event.type() == Op.Type.OK && fs.contains(event.f());
      return new Paced(load.update(context, event), fs, interval, done + (isDone ? 1 : 0));
    }
  }

  private record Remaining(long until, Map<String, Long> actions) implements Generator {
    @Override
    public Next next(Context context) {
      if (context.time() < until) {
        return new Pending(until, this);
      }
      return actions.isEmpty() ? new Exhausted() : new Pending(Long.MAX_VALUE, this);
    }

    @Override
    public Generator update(Context context, Op event) {
      if (event.type() != Op.Type.OK || !actions.containsKey(event.f())) {
        return this;
      }
      var fewer = new HashMap<>(actions);
      fewer.computeIfPresent(event.f(), (f, count) -> count > 1 ? count - 1 : null);
      return new Remaining(until, fewer);
    }
  }
}
