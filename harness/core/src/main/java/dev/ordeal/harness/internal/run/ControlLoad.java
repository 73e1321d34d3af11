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
