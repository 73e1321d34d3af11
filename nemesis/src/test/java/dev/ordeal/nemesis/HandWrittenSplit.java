package dev.ordeal.nemesis;

import static dev.ordeal.harness.generator.Generators.sleep;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.FaultPlan;
import dev.ordeal.harness.Nemesis;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Grudge;
import dev.ordeal.harness.cluster.Network;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.history.Op;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A user's plan and nemesis, which cut some links once and claim that this took effect. */
record HandWrittenSplit(String text, Grudge grudge, Function<Cluster, Network> network)
    implements FaultPlan, Nemesis {
  HandWrittenSplit(String text, Grudge grudge) {
    this(text, grudge, cluster -> cluster.capability(Network.class).orElseThrow());
  }

  @Override
  public Nemesis nemesis() {
    return this;
  }

  @Override
  public Generator schedule() {
    return Generators.sequence(
        sleep(ofSeconds(1)),
        Generators.invoke(text),
        sleep(ofSeconds(1)),
        Generators.invoke("heal-" + text));
  }

  @Override
  public Map<String, String> kinds() {
    return Map.of(text, "heal-" + text);
  }

  @Override
  public Set<String> fs() {
    return Set.of(text, "heal-" + text);
  }

  @Override
  public Object invoke(Op op, Cluster cluster) {
    if (op.f().equals(text)) {
      network.apply(cluster).cut(grudge, Network.Cut.BLACKHOLE);
    } else {
      heal(cluster);
    }
    return Map.of("bit", true);
  }

  @Override
  public void heal(Cluster cluster) {
    network.apply(cluster).heal();
  }
}
