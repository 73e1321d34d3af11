package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.FirstStartReport;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.ReportFirstStart;
import dev.ordeal.checkers.internal.events.RunEvent.RunControl;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.internal.run.store.RunOutput;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.results.Journal;
import java.util.List;
import java.util.Optional;

/** Records a run without load, whose nodes did not survive the crashes of their first start. */
final class FailedFirstStart {
  private static final Gap NO_LOAD =
      new Gap(Gap.Cause.INTERRUPTED, "the load did not run, because a node did not start");

  private FailedFirstStart() {}

  static Execution record(FirstStartReport report, RunOutput output) {
    String mark = EventCodec.function(ReportFirstStart.class);
    Object result = new RunEvent.FirstStart(report).value();
    var ops =
        List.of(
            new Op(0, 0, Op.NEMESIS, Op.Type.INVOKE, mark, null, null),
            new Op(1, 0, Op.NEMESIS, Op.Type.INFO, mark, result, null));
    try (Journal journal = output.journal().orElse(null)) {
      if (journal != null) {
        ops.forEach(journal::add);
      }
    }
    return new Execution(
        History.of(ops),
        RecordedFacts.NONE.interruptedBy(NO_LOAD),
        Optional.empty(),
        Optional.empty(),
        true,
        RunControl.PLAIN);
  }
}
