package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Processes.Ending;
import dev.ordeal.nemesis.internal.evidence.NodeProbe;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.ChosenNodes;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Faults of the processes of nodes that last until they are healed: killed, paused, stopped. */
public final class ProcessFaults {
  /** Nodes are killed, and started again. */
  public static final FaultKind KILL =
      FaultKind.of(
          "kill targets",
          "restart",
          () ->
              new Blow(
                  Deed.KILL, always(Processes::kill), ProcessFaults::restart, NodeProbe::gone));

  /** Nodes are paused, and go on. */
  public static final FaultKind PAUSE =
      FaultKind.of(
          "pause targets",
          "resume",
          () ->
              new Blow(
                  Deed.PAUSE, always(Processes::pause), ProcessFaults::resume, NodeProbe::silent));

  /** Nodes end by themselves, and are started again. One that must be killed does not count. */
  public static final FaultKind STOP =
      FaultKind.of(
          "stop targets",
          "start",
          () -> new Blow(Deed.STOP, ProcessFaults::stop, ProcessFaults::restart, NodeProbe::gone));

  private ProcessFaults() {}

  private static void restart(ChosenNodes chosen, Undo undo) {
    var outage = undo.outage(chosen.processes());
    undo.add(() -> outage.end(chosen.nodes()));
    outage.hold(chosen.nodes());
  }

  private static void resume(ChosenNodes chosen, Undo undo) {
    chosen.nodes().forEach(node -> undo.add(() -> chosen.processes().resume(node)));
  }

  private static BiFunction<Processes, Node, Optional<String>> always(
      BiConsumer<Processes, Node> hit) {
    return (processes, node) -> {
      hit.accept(processes, node);
      return Optional.empty();
    };
  }

  /** Ends a node in order; in words, how it did not. */
  static Optional<String> stop(Processes processes, Node node) {
    return processes.stop(node) == Ending.BY_ITSELF
        ? Optional.empty()
        : Optional.of(
            node.name()
                + " did not end within "
                + Processes.PATIENCE.toSeconds()
                + " s of being asked to, and was killed");
  }

  /**
   * Does one thing to the processes of nodes.
   *
   * @param hit does it to a node; answers in words why it does not count, if so
   * @param back registers the steps that take it back
   * @param look looks whether it bites, when all are hit
   */
  private record Blow(
      Deed deed,
      BiFunction<Processes, Node, Optional<String>> hit,
      BiConsumer<ChosenNodes, Undo> back,
      BiFunction<NodeProbe, Node, ProbeResult> look)
      implements Mechanism {

    private String verb() {
      return deed.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      Capabilities.processes(cluster, deed, verb() + " nodes");
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      var chosen = ChosenNodes.of(parameters, cluster, verb() + " nodes");
      if (chosen.isEmpty()) {
        return Effect.nobody(verb(), parameters);
      }
      var bites = new ArrayList<ProbeResult>();
      back.accept(chosen, undo);
      for (Node node : chosen.nodes()) {
        hit.apply(chosen.processes(), node)
            .ifPresent(why -> bites.add(new ProbeResult(false, why)));
      }
      chosen.nodes().forEach(node -> bites.add(look.apply(chosen.probe(), node)));
      return new Effect(chosen.done(), ProbeResult.all(bites));
    }
  }
}
