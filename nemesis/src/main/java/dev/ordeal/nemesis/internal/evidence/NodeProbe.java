package dev.ordeal.nemesis.internal.evidence;

import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Probes;
import dev.ordeal.harness.cluster.Probes.Answer;
import dev.ordeal.harness.cluster.Processes;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Probes whether a node is down, paused or responsive. */
public final class NodeProbe {
  private final Processes processes;
  private final Optional<Probes> probes;
  private final boolean isBlind;

  /** How the targets responded before the fault, if the backend cannot see their processes. */
  private final Map<Node, Answer> before = new HashMap<>();

  /** Creates a probe, before the fault is applied to these targets. */
  public NodeProbe(Cluster cluster, Processes processes, List<Node> targets) {
    this.processes = processes;
    this.probes = cluster.capability(Probes.class);
    this.isBlind = probes.isEmpty() && !targets.stream().allMatch(processes::isObserved);
    if (probes.isPresent()) {
      targets.stream()
          .filter(node -> !processes.isObserved(node))
          .forEach(node -> before.put(node, probes.orElseThrow().node(node).answer()));
    }
  }

  /** Confirms that none of the nodes has a process or responds. */
  public ProbeResult gone(Collection<Node> nodes) {
    return ProbeResult.all(nodes.stream().map(this::gone).toList());
  }

  /** Confirms that the node has no process and does not respond. */
  public ProbeResult gone(Node node) {
    return look(node, false);
  }

  /** Confirms that the node has a process but does not respond. */
  public ProbeResult silent(Node node) {
    return look(node, true);
  }

  /** Returns whether the backend can see neither the processes nor the responses of its nodes. */
  public boolean isBlind() {
    return isBlind;
  }

  private ProbeResult look(Node node, boolean leavesProcess) {
    boolean isAlive = processes.alive(node);
    var state = isAlive ? " has a process" : " has no process";
    var process =
        node.name() + (processes.isObserved(node) ? state : ": the kill or pause action ran");
    if (isBlind()) {
      return new ProbeResult(
          false,
          "cannot detect whether "
              + node.name()
              + " is down; set .readyWhen(...) on the backend to a check that fails while the node"
              + " is down");
    }
    if (probes.isEmpty()) {
      return new ProbeResult(!isAlive && !leavesProcess, process);
    }
    var reply = probes.get().node(node);
    if (reply.answer() != Answer.ANSWERED && reply.answer() == before.get(node)) {
      return new ProbeResult(
          false,
          node.name()
              + " did not respond to probes before the fault either; set .probe(...) to a request"
              + " that it responds to");
    }
    boolean isAsExpected =
        leavesProcess
            ? isAlive && reply.answer() == Answer.SILENT
            : !isAlive && reply.answer() != Answer.ANSWERED;
    return new ProbeResult(isAsExpected, process + "; probe: " + reply.words());
  }

  /** Returns whether the node is alive and responds, even if slowly. */
  public boolean responds(Node node) {
    return processes.alive(node)
        && probes
            .map(
                looking -> looking.node(node, LinkProbe.LONGER_TIMEOUT).answer() == Answer.ANSWERED)
            .orElse(true);
  }
}
