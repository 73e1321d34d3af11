package dev.ordeal.workloads.conformance;

import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fault plan of a {@link Testbed}: some nodes are killed, and restarted. */
record Outage(Testbed testbed, List<String> victims, Duration start, Duration length, int times)
    implements FaultPlan, Nemesis {
  private static final String KILL = "kill";
  private static final String RESTART = "restart";

  Outage(Testbed testbed, List<String> victims, Duration start, Duration length) {
    this(testbed, victims, start, length, 1);
  }

  @Override
  public String text() {
    return "kill " + String.join(" ", victims);
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    Generator once =
        sequence(sleep(start), Generators.invoke(KILL), sleep(length), Generators.invoke(RESTART));
    return times == 1 ? once : once.repeat(times);
  }

  @Override
  public Map<String, String> kinds() {
    return Map.of(KILL, RESTART);
  }

  @Override
  public Set<String> fs() {
    return Set.of(KILL, RESTART);
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    if (op.f().equals(KILL)) {
      testbed.kill(victims);
    } else {
      testbed.restart();
    }
    return Map.of("nodes", victims, "bit", true);
  }

  @Override
  public void heal(Cluster cluster) {
    testbed.heal();
  }
}
