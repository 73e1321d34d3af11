package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Processes.Deed;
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
import java.util.List;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Faults that kill, pause or stop the processes of nodes until the heal. */
public final class ProcessFaults {
  /** Kills nodes; the heal restarts them. */
  public static final FaultKind KILL =
      FaultKind.of(
          "kill targets",
          "restart",
          () ->
              new ProcessMechanism(
                  Deed.KILL,
                  always(Processes::killTogether),
                  ProcessFaults::restart,
                  NodeProbe::gone));

  /** Pauses nodes; the heal resumes them. */
  public static final FaultKind PAUSE =
      FaultKind.of(
          "pause targets",
          "resume",
          () ->
              new ProcessMechanism(
                  Deed.PAUSE,
                  always(Processes::pauseTogether),
                  ProcessFaults::resume,
                  NodeProbe::silent));

  /**
   * Stops nodes gracefully; the heal restarts them. It is not confirmed if a node has to be killed.
   */
  public static final FaultKind STOP =
      FaultKind.of(
          "stop targets",
          "start",
          () ->
              new ProcessMechanism(
                  Deed.STOP, ProcessFaults::stop, ProcessFaults::restart, NodeProbe::gone));

  static final List<FaultKind> KINDS = List.of(KILL, PAUSE, STOP);

  private ProcessFaults() {}

  private static void restart(ChosenNodes chosen, Undo undo) {
    var outage = undo.outage(chosen.processes());
    undo.add(() -> outage.end(chosen.nodes()));
    outage.hold(chosen.nodes());
  }

  private static void resume(ChosenNodes chosen, Undo undo) {
    chosen.nodes().forEach(node -> undo.add(() -> chosen.processes().resume(node)));
  }

  private static BiFunction<Processes, List<Node>, List<String>> always(
      BiConsumer<Processes, List<Node>> hit) {
    return (processes, nodes) -> {
      hit.accept(processes, nodes);
      return List.of();
    };
  }

  /** Stops nodes gracefully. Returns a message for each node that had to be killed. */
  static List<String> stop(Processes processes, List<Node> nodes) {
    return processes.stopTogether(nodes).stream()
        .map(node ->
            "%s did not stop within %d s of the request, and was killed"
                .formatted(node.name(), Processes.PATIENCE.toSeconds()))
        .toList();
  }

  /**
   * Applies one action to the processes of all target nodes simultaneously.
   *
   * @param hit applies it, and returns the reasons why the fault cannot be confirmed
   * @param back registers the steps that undo it
   * @param look probes a node after the action has been applied to all targets
   */
  private record ProcessMechanism(
      Deed action,
      BiFunction<Processes, List<Node>, List<String>> hit,
      BiConsumer<ChosenNodes, Undo> back,
      BiFunction<NodeProbe, Node, ProbeResult> look)
      implements Mechanism {

    private String verb() {
      return action.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      Capabilities.require(cluster, Processes.class, verb() + " nodes");
    }

    @Override
    public void requireSupport(Node node, Cluster cluster) {
      Capabilities.requireAction(cluster, action, node, verb() + " nodes");
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      var chosen = ChosenNodes.of(parameters, cluster, verb() + " nodes");
      if (chosen.isEmpty()) {
        return chosen.noTarget();
      }
      var results = new ArrayList<ProbeResult>();
      back.accept(chosen, undo);
      hit.apply(chosen.processes(), chosen.nodes())
          .forEach(why -> results.add(new ProbeResult(false, why)));
      chosen.nodes().forEach(node -> results.add(look.apply(chosen.probe(), node)));
      return new Effect(chosen.done(), ProbeResult.all(results));
    }
  }
}
