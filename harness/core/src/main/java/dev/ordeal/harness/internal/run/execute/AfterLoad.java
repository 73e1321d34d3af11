package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.harness.generator.Context;
import dev.ordeal.harness.generator.FinalPhase;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.generator.Load;
import dev.ordeal.harness.internal.phases.LivenessProbe;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import java.util.Optional;

/**
 * Runs a workload's {@link LivenessProbe#windDown} between the final heal and the final phase. Like
 * that phase, it gets the earlier history, and at most the recovery time.
 */
record AfterLoad(Generator windDown, FinalPhase phase) implements Generator {
  static Generator of(TrialSettings settings, HistoryBuilder history) {
    if (!(settings.workload().finalGenerator() instanceof LivenessProbe probe)) {
      return Generators.nothing();
    }
    return context -> {
      var phase = new FinalPhase(history.build(), context.time() + settings.recovery().toNanos());
      return new AfterLoad(probe.windDown(), phase).timeLimit(settings.recovery()).next(context);
    };
  }

  @Override
  public Next next(Context context) {
    return windDown.next(inPhase(context)).withRest(rest -> new AfterLoad(rest, phase));
  }

  @Override
  public Generator update(Context context, Op event) {
    return new AfterLoad(windDown.update(inPhase(context), event), phase);
  }

  private Context inPhase(Context context) {
    return new Context(
        context.time(),
        context.processes().clients(),
        context.free().clients(),
        context.seed(),
        context.disturbed(),
        Optional.of(phase),
        Load.UNCHANGED);
  }
}
