package dev.ordeal.workloads.conformance;

import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.checkers.internal.events.RunEvent.AgendaEnd;
import dev.ordeal.checkers.internal.events.RunEvent.Recovered;
import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A plan that repeats an outage, and has the recovery checked before the first and after each. */
record OutageSteps(Outage outage, int count, boolean isIdle, Duration pause)
    implements FaultPlan, Nemesis {
  /** An op that completes between the beginning of each step and its fault. */
  static final String UNRELATED = "unrelated";

  private static final Duration BASELINE = Duration.ofMillis(500);

  OutageSteps(Outage outage, int count, boolean isIdle) {
    this(outage, count, isIdle, BASELINE);
  }

  @Override
  public String text() {
    return count + " x " + outage.text();
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    var steps =
        IntStream.rangeClosed(1, count)
            .mapToObj(step ->
                sequence(
                    mark(
                        new RunEvent.Step(
                            InjectionId.NONE,
                            "",
                            Optional.empty(),
                            Optional.of("kill").filter(any -> isIdle))),
                    Generators.invoke(UNRELATED, Map.of()),
                    outage.schedule(),
                    recovered(step)));
    return sequence(
        mark(new RunEvent.Agenda(true, "", List.of(), List.of(), List.of(), false, false)),
        recovered(0),
        sequence(steps.toArray(Generator[]::new)),
        mark(new AgendaEnd(true, List.of(), List.of(), List.of(), false)));
  }

  private Generator recovered(int step) {
    return sequence(
        sleep(step == 0 ? BASELINE : pause), mark(new Recovered(new InjectionId("step " + step))));
  }

  private static Generator mark(RunEvent.Request event) {
    return Generators.invoke(event.op().f(), event.value());
  }

  @Override
  public boolean endsTrial() {
    return true;
  }

  @Override
  public Map<String, String> kinds() {
    return outage.kinds();
  }

  @Override
  public Set<String> fs() {
    return outage.fs();
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    return fs().contains(op.f()) ? outage.invoke(op, cluster) : op.value();
  }

  @Override
  public void heal(Cluster cluster) {
    outage.heal(cluster);
  }
}
