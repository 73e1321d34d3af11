package dev.ordeal.nemesis.internal.experiments.sessions;

import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment;
import dev.ordeal.nemesis.internal.experiments.planner.Experiment.Trait;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The experiment that kills a node during its first start, and so needs a fresh stack. One start
 * can meet several, because a restart continues it.
 *
 * @param change the durable change after which it does, counted from 1
 */
record FirstStartCrash(String service, int change) {
  private static final String FORM = "kill during the first start";

  String name() {
    return service + ": " + FORM + " after change " + change;
  }

  Experiment describe() {
    return new Experiment(
        name(),
        FirstStartReport.SUBJECT,
        FirstStartReport.FAULT,
        FORM,
        Duration.ZERO,
        Experiment.Repair.RESTART,
        Optional.of(new Experiment.Sharing(FORM, true)),
        Set.of(Trait.NEEDS_OWN_STACK, Trait.OPTIONAL));
  }
}
