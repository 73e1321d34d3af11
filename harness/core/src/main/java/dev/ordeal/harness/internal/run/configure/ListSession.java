package dev.ordeal.harness.internal.run.configure;

import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.function.Consumer;

/** Makes a run one session of a list of experiments. */
public interface ListSession {
  /** Returns the plan of the session, as {@link FaultPlan#fittedTo} does for any other run. */
  FaultPlan planFor(Cluster cluster, Consumer<String> leftOut);

  /** Returns whether it has only one experiment, which its final phase then checks. */
  boolean isSolitary();

  /** Returns whether the load only continues for late damage, because no experiment is left. */
  boolean isTrailing();

  /** Returns the symptoms that earlier sessions had even without faults. */
  List<String> knownSymptoms();

  /** Takes note of an event of the run. */
  void record(Op event);

  /** Returns the facts of a run that has ended, with those that follow from its experiments. */
  RecordedFacts addedTo(RecordedFacts facts);
}
