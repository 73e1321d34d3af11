import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.nemesis.Plan;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An example for the manual: a fault plan that can contain custom faults. */
record CustomPlan(Plan plan, Supplier<Nemesis> custom) implements FaultPlan {
  @Override
  public Nemesis nemesis() {
    return new CombinedNemesis(custom.get(), plan.nemesis());
  }

  @Override
  public FaultPlan fittedTo(Cluster cluster, Consumer<String> leftOut) {
    return new CustomPlan(plan.fittedTo(cluster, leftOut), custom);
  }

  @Override
  public Generator schedule(Cluster cluster) {
    return plan.schedule(cluster);
  }

  @Override
  public Generator schedule() {
    return plan.schedule();
  }

  @Override
  public Map<String, String> kinds() {
    return plan.kinds();
  }

  @Override
  public String text() {
    return plan.text();
  }
}
