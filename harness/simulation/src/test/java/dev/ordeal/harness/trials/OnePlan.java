package dev.ordeal.harness.trials;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A fault plan with a single injection, which is harmless by default. A test can set the capability
 * that it requires, its injection or its healing.
 */
public final class OnePlan implements FaultPlan, Nemesis {
  private final Class<?> need;
  private final Healing healing;
  private final AtomicInteger healings = new AtomicInteger();

  private final Consumer<Cluster> action;

  private OnePlan(Class<?> need, Consumer<Cluster> action, Healing healing) {
    this.need = need;
    this.action = action;
    this.healing = healing;
  }

  /** The action that heals the fault. */
  public interface Healing {
    /** Performs the heal attempt with this number, counting from 1. */
    void heal(int number) throws Exception;
  }

  /** Returns a plan that requires this capability of the cluster. */
  public static OnePlan needing(Class<?> capability) {
    return new OnePlan(capability, cluster -> {}, number -> {});
  }

  /** Returns a plan that heals with this action. */
  public static OnePlan healing(Healing healing) {
    return new OnePlan(Object.class, cluster -> {}, healing);
  }

  /** Returns a plan whose single injection performs this action. */
  public static OnePlan doing(Consumer<Cluster> action) {
    return new OnePlan(Object.class, action, number -> {});
  }

  /** Returns the number of heal attempts so far. */
  public int healings() {
    return healings.get();
  }

  @Override
  public String text() {
    return "a scare";
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    return Generators.invoke("scare");
  }

  @Override
  public Map<String, String> kinds() {
    return Map.of("scare", "calm");
  }

  @Override
  public Set<String> fs() {
    return Set.of("scare", "calm");
  }

  @Override
  public void requireSupport(Cluster cluster) {
    if (need != Object.class && cluster.capability(need).isEmpty()) {
      throw new SetupFailure(cluster.backend() + " has no " + need.getSimpleName());
    }
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    action.accept(cluster);
    return Map.of("said", "boo", "bit", true);
  }

  @Override
  public void heal(Cluster cluster) throws Exception {
    healing.heal(healings.incrementAndGet());
  }
}
