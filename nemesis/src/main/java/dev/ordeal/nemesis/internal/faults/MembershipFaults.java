package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Membership;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.harness.cluster.Storage;
import dev.ordeal.nemesis.internal.evidence.MembershipProbe;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.Capabilities;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import dev.ordeal.nemesis.internal.time.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Membership changes. They are confirmed when both the system and the node report the change. */
public final class MembershipFaults {
  /** Removes members; the heal adds them again. */
  public static final FaultKind LEAVE =
      FaultKind.of("leave targets", "rejoin", () -> new Change("remove", false, false));

  /** Adds nodes that are not members; the heal removes them again. */
  public static final FaultKind JOIN =
      FaultKind.of("join targets", "unjoin", () -> new Change("add", true, false));

  /** Removes members and erases their data; the heal adds them as new members. */
  public static final FaultKind REPLACE =
      FaultKind.of("replace targets", "join-new", () -> new Change("replace", false, true));

  static final List<FaultKind> KINDS = List.of(LEAVE, JOIN, REPLACE);

  /** The pause before a heal repeats a request that the system has rejected. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private MembershipFaults() {}

  /**
   * Changes the membership.
   *
   * @param joins whether nodes join; otherwise they leave
   * @param replaces whether the nodes that leave also lose their data
   */
  private record Change(String verb, boolean joins, boolean replaces) implements Mechanism {

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      Capabilities.membership(cluster, verb + " nodes");
      if (replaces) {
        Capabilities.require(cluster, Processes.class, "replace nodes");
        Capabilities.require(
            cluster, Storage.class, "replace nodes, because it cannot erase their data");
      }
    }

    @Override
    public void requireSupport(Node node, Cluster cluster) {
      if (replaces) {
        var what = "replace nodes";
        Capabilities.requireAction(cluster, Deed.KILL, node, what);
        var storage = Capabilities.require(cluster, Storage.class, what);
        Capabilities.requireNo(cluster, what, storage.obstacle(node));
      }
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) throws Exception {
      requireSupport(parameters, cluster);
      var membership = Capabilities.membership(cluster, verb + " nodes");
      var before = Set.copyOf(membership.members());
      var chosen =
          parameters.nodes(cluster).stream()
              .filter(node -> before.contains(node.name()) != joins)
              .toList();
      if (chosen.isEmpty()) {
        return Effect.noTarget(parameters);
      }
      for (Node node : chosen) {
        var probe = new MembershipProbe(cluster, membership, node);
        undo.add(() -> changeBack(probe, parameters.request().id(), undo));
        request(membership, node, joins);
      }
      var results = new ArrayList<ProbeResult>();
      for (Node node : chosen) {
        results.add(new MembershipProbe(cluster, membership, node).becomes(joins));
        if (replaces) {
          erase(node, cluster, undo);
        }
      }
      if (!ProbeResult.all(results).confirmed()) {
        // Another fault may hold the change up until its own heal.
        var later = new ArrayList<ProbeResult>();
        for (Node node : chosen) {
          undo.add(() -> later.add(new MembershipProbe(cluster, membership, node).is(joins)));
        }
        undo.probeAtHeal(() -> ProbeResult.all(later));
      }
      return new Effect(
          Impact.onNodes(chosen.stream().map(Node::name).toList(), Map.of()),
          ProbeResult.all(results));
    }

    /**
     * Call only after the node has left; otherwise the system would lose a member that it relies
     * on.
     */
    private static void erase(Node node, Cluster cluster, Undo undo) {
      var processes = cluster.capability(Processes.class).orElseThrow();
      var outage = undo.outage(processes);
      undo.add(() -> outage.end(List.of(node)));
      outage.hold(List.of(node));
      processes.kill(node);
      cluster.capability(Storage.class).orElseThrow().erase(node);
    }

    /** A system may reject a change for some time after another one, or after an election. */
    private void changeBack(MembershipProbe probe, InjectionId id, Undo undo)
        throws InterruptedException {
      Supplier<Optional<RuntimeException>> attempt =
          () -> {
            Optional<RuntimeException> result = requestBack(probe);
            result.ifPresent(any -> undo.rejected(id));
            return result;
          };
      Optional<RuntimeException> rejection =
          Polling.lookUntil(probe.cluster(), probe.timeout(), RETRY, attempt, Optional::isEmpty);
      if (rejection.isPresent()) {
        throw rejection.get();
      } else if (probe.isReportedAs(!joins)) {
        return;
      }
      undo.inProgress(id);
      if (!probe.awaitMembership(!joins)) {
        throw new IllegalStateException(
            probe.node().name()
                + (joins ? " did not leave" : " did not join")
                + " the cluster within "
                + probe.timeout().toSeconds()
                + " s of the request");
      }
    }

    /** Returns the rejection of the request, unless the members are already as it wants them. */
    private Optional<RuntimeException> requestBack(MembershipProbe probe) {
      try {
        request(probe.membership(), probe.node(), !joins);
        return Optional.empty();
      } catch (RuntimeException rejection) {
        return Optional.of(rejection).filter(any -> !probe.isReportedAs(!joins));
      }
    }

    private static void request(Membership membership, Node node, boolean joins) {
      if (joins) {
        membership.join(node);
      } else {
        membership.leave(node);
      }
    }
  }
}
