package dev.ordeal.nemesis.internal.experiments.catalogue;

import static dev.ordeal.nemesis.internal.experiments.catalogue.ClusterExperiments.served;
import static dev.ordeal.nemesis.internal.experiments.catalogue.ServiceExperiments.MOMENT;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Shape;
import dev.ordeal.nemesis.Targets;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.AwaitRestart;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Heal;
import dev.ordeal.nemesis.internal.experiments.catalogue.Instruction.Join;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The experiments in which all nodes of a cluster are down, and do not return together. */
record ColdStartExperiments(ClusterExperiments cluster) {
  Stream<Procedure> all() {
    return cluster.ifKeepingWrites(
        Stream.of(duringPartition(), oneByOne()).filter(any -> cluster.nodes().size() > 2));
  }

  private static Fault kill(List<String> nodes) {
    return Fault.kill(Targets.named(nodes.toArray(String[]::new)));
  }

  /** The machines return before their network, so the first connections of each node time out. */
  private Procedure duringPartition() {
    Fault cut = Fault.partition(ClusterExperiments.among(cluster.nodes(), Shape.EVERYBODY));
    Fault kill = kill(cluster.nodes());
    return served(
        cluster
            .begin("kill all replicas during a partition")
            .inject(cut)
            .inject(kill)
            .then(new Heal(kill, false), new AwaitRestart())
            .outlastingReaction(MOMENT)
            .heal(cut)
            .then(new Join())
            .reaching(Goal.REACTION));
  }

  /**
   * The nodes of a minority crash in turn, so each has missed other writes, and then all others.
   * The most outdated node starts first. The second is the only one of the new majority that has
   * all writes, so a system fails that prefers the first or the latest arrival.
   */
  private Procedure oneByOne() {
    List<String> nodes = cluster.nodes();
    int outdated = nodes.size() - cluster.minority();
    Procedure all = cluster.begin("kill all replicas one by one");
    var returns = new ArrayList<Fault>();
    for (String node : nodes.subList(outdated, nodes.size())) {
      Fault kill = kill(List.of(node));
      all = RecoveryExperiments.missing(all.inject(kill), MOMENT);
      returns.add(kill);
    }
    Fault current = kill(nodes.subList(cluster.minority(), outdated));
    all = all.inject(kill(nodes.subList(0, cluster.minority()))).inject(current);
    returns.add(1, current);
    for (Fault kill : returns) {
      all = all.then(new Heal(kill, false), new AwaitRestart());
    }
    return cluster.replaced(all, cluster.first());
  }
}
