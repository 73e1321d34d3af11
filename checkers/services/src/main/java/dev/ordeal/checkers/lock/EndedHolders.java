package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Budget;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the grants whose {@linkplain Lease#HOLDER_NODE holder} was ended by a fault. */
final class EndedHolders {
  private EndedHolders() {}

  /** Returns the history in which those grants and their releases have failed. */
  static History withoutTheirGrants(History history, FaultTimeline timeline) {
    if (history.oks("acquire").allMatch(grant -> node(grant) == null)) {
      return history;
    }
    var ends = timeline.faults().stream().filter(AppliedFault::isCrash).toList();
    var voided = new HashSet<Integer>();
    var held = new HashMap<Integer, Op>();
    for (Op op : history.clientOps().filter(any -> any.type().completes()).toList()) {
      Budget.spend(1);
      boolean isGrant = op.f().equals("acquire") && op.type() == Type.OK;
      boolean isRelease = op.f().equals("release") && op.type() != Type.FAIL;
      Op grant = isGrant || isRelease ? held.remove(op.process()) : null;
      if (grant != null && hasEnded(grant, op.index(), history, ends)) {
        voided.add(grant.index());
        if (isRelease) {
          voided.add(op.index());
        }
      }
      if (isGrant) {
        held.put(op.process(), op);
      }
    }
    held.values().stream()
        .filter(grant -> hasEnded(grant, history.size(), history, ends))
        .forEach(grant -> voided.add(grant.index()));
    return NonHolderReleases.failed(history, voided);
  }

  private static boolean hasEnded(Op grant, int until, History history, List<AppliedFault> ends) {
    int requested = history.invocation(grant).index();
    return node(grant) instanceof String node
        && ends.stream()
            .filter(end -> end.targets().nodes().contains(node))
            .anyMatch(
                end -> end.began().position() < until && end.applied().position() > requested);
  }

  private static @Nullable Object node(Op grant) {
    return grant.value() instanceof Map<?, ?> fields ? fields.get(Lease.HOLDER_NODE) : null;
  }
}
