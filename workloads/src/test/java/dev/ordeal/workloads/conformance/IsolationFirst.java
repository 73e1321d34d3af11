package dev.ordeal.workloads.conformance;

import static dev.ordeal.harness.generator.Generators.sequence;
import static dev.ordeal.harness.generator.Generators.sleep;
import static java.time.Duration.ofMillis;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A plan that isolates n1 within the first second, and has an outage after that. */
record IsolationFirst(Outage outage, Consumer<Boolean> isIsolated) implements FaultPlan, Nemesis {
  private static final String CUT = "partition";
  private static final String HEAL = "heal-partition";

  @Override
  public String text() {
    return "partition n1|rest; " + outage.text();
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    return Generators.any(
        sequence(
            sleep(ofMillis(120)),
            Generators.invoke(CUT),
            sleep(ofMillis(560)),
            Generators.invoke(HEAL)),
        outage.schedule());
  }

  @Override
  public Map<String, String> kinds() {
    var kinds = new TreeMap<>(outage.kinds());
    kinds.put(CUT, HEAL);
    return kinds;
  }

  @Override
  public Set<String> fs() {
    var fs = new HashSet<>(outage.fs());
    fs.addAll(List.of(CUT, HEAL));
    return fs;
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    if (outage.fs().contains(op.f())) {
      return outage.invoke(op, cluster);
    }
    isIsolated.accept(op.f().equals(CUT));
    return Map.of(
        "grudge", Map.of("n1", outage.testbed().nodes().stream().skip(1).toList()), "bit", true);
  }

  @Override
  public void heal(Cluster cluster) {
    outage.heal(cluster);
  }
}
