package dev.ordeal.nemesis.internal.faults;

import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Processes.Deed;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import dev.ordeal.nemesis.internal.injection.ChosenNodes;
import dev.ordeal.nemesis.internal.injection.Effect;
import dev.ordeal.nemesis.internal.injection.FaultKind;
import dev.ordeal.nemesis.internal.injection.Mechanism;
import dev.ordeal.nemesis.internal.injection.Parameters;
import dev.ordeal.nemesis.internal.injection.Undo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/** The faults that kill nodes and damage their files for good. Their heals only start the nodes. */
public final class FileFaults {
  /** Flips bits in the data that files hold. */
  public static final FaultKind CORRUPT_FILE =
      FaultKind.of(
          "corrupt-file targets files bytes count",
          "start-corrupted",
          () -> whileDown(FileDamage::corrupt));

  /** Cuts files within their data. */
  public static final FaultKind TRUNCATE_FILE =
      FaultKind.of(
          "truncate-file targets files count",
          "start-truncated",
          () -> whileDown(FileDamage::truncate));

  /** Deletes files. */
  public static final FaultKind DELETE_FILE =
      FaultKind.of(
          "delete-file targets files count", "start-deleted", () -> whileDown(FileDamage::delete));

  /** Copies files when it begins, and puts these older versions back when it ends. */
  public static final FaultKind REVERT_FILE =
      FaultKind.of("revert-file targets files count", "start-reverted", Reversion::new);

  static final List<FaultKind> KINDS =
      List.of(CORRUPT_FILE, TRUNCATE_FILE, DELETE_FILE, REVERT_FILE);

  private FileFaults() {}

  private static Mechanism whileDown(Function<FileDamage, ProbeResult> damage) {
    return new NodeEnding(
        Deed.KILL,
        FileDamage::requireSupport,
        strike -> {
          strike.processes().killTogether(strike.nodes());
          var damaged = FileDamage.of(strike.chosen(), strike.cluster()).stream().map(damage);
          return combined(strike.chosen(), damaged.toList());
        });
  }

  /** Names the targets that were not damaged, if others were, so that nothing is excused there. */
  private static ProbeResult combined(ChosenNodes chosen, List<ProbeResult> results) {
    var named = new ArrayList<>(results);
    for (int i = 0; i < named.size() && ProbeResult.any(results).confirmed(); i++) {
      if (!results.get(i).confirmed()) {
        named.set(i, new ProbeResult(false, ProbeReason.intact(chosen.nodes().get(i).name())));
      }
    }
    return ProbeResult.any(named);
  }

  /** The nodes keep running until the heal, so that their files change. */
  private static final class Reversion implements Mechanism {
    private final Mechanism kills = whileDown(FileDamage::delete);

    /** A node has only one copy of each file, so it gets one reversion at a time. */
    private final Set<String> copied = new HashSet<>();

    @Override
    public void requireSupport(Parameters parameters, Cluster cluster) {
      kills.requireSupport(parameters, cluster);
    }

    @Override
    public void requireSupport(Node node, Cluster cluster) {
      kills.requireSupport(node, cluster);
    }

    @Override
    public Effect inject(Parameters parameters, Cluster cluster, Undo undo) {
      var chosen = ChosenNodes.of(parameters, cluster, "kill nodes");
      if (chosen.isEmpty()) {
        return chosen.noTarget();
      }
      var names = chosen.nodes().stream().map(Node::name).toList();
      if (!reserve(names)) {
        return Effect.noTarget(parameters);
      }
      undo.add(() -> release(names));
      List<Supplier<ProbeResult>> reversions = new ArrayList<>();
      FileDamage.of(chosen, cluster).forEach(files -> reversions.add(files.save()));
      var outage = undo.outage(chosen.processes());
      var pending = new ProbeResult(false, ProbeReason.AT_HEAL.text());
      var result = new AtomicReference<>(pending);
      undo.add(() -> outage.end(chosen.nodes()));
      undo.probeAtHeal(
          () -> {
            outage.hold(chosen.nodes());
            chosen.processes().killTogether(chosen.nodes());
            result.set(combined(chosen, reversions.stream().map(Supplier::get).toList()));
          },
          result::get);
      return new Effect(chosen.done(), pending);
    }

    private synchronized boolean reserve(List<String> nodes) {
      return Collections.disjoint(copied, nodes) && copied.addAll(nodes);
    }

    private synchronized void release(List<String> nodes) {
      nodes.forEach(copied::remove);
    }
  }
}
