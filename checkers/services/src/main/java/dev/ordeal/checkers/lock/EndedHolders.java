package dev.ordeal.checkers.lock;

import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.timeline.AppliedFault;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Ends a grant at the crash of the {@linkplain Lease#HOLDER_NODE node that holds it}. The model of
 * a mutex has no such event, so a grant that overlapped no other until its crash is left out.
 */
final class EndedHolders {
  /** A grant, and the positions of the crash that ends it and of its release. */
  private static final class Hold {
    final Op grant;
    final int crash;
    int releasing = Integer.MAX_VALUE;
    int released = Integer.MAX_VALUE;
    boolean isVoid;

    Hold(Op grant, int crash) {
      this.grant = grant;
      this.crash = crash;
    }
  }

  private EndedHolders() {}

  /**
   * Returns the history in which the ended grants and their releases have failed. If one of them
   * overlapped another grant, that pair stays as the witness, and all later grants fail.
   *
   * @param endsLateGrants whether a crash also ends a grant that was requested before it, but
   *     arrived only after the restart had begun. Either incarnation may have made that grant.
   */
  static History withoutTheirGrants(
      History history, FaultTimeline timeline, boolean endsLateGrants) {
    if (history.oks("acquire").allMatch(grant -> node(grant) == null)) {
      return history;
    }
    var crashes =
        timeline.faults().stream().filter(one -> one.isCrash() && !one.isIneffective()).toList();
    List<Hold> holds = holds(history, crashes, endsLateGrants);
    Hold previous = null;
    boolean isViolated = false;
    for (Hold hold : holds) {
      // The response to an acquire may arrive after the crash, and after the next grant.
      boolean isOvertaken = previous != null && hold.crash < previous.grant.index();
      hold.isVoid = isViolated || isOvertaken || hold.crash < hold.released;
      if (isViolated || isOvertaken) {
        continue;
      }
      if (previous != null && hold.grant.index() < Math.min(previous.crash, previous.releasing)) {
        isViolated = true;
        previous.isVoid = false;
        hold.isVoid = false;
      }
      previous = hold;
    }
    var voided = new HashSet<Integer>();
    holds.stream()
        .filter(hold -> hold.isVoid)
        .forEach(hold -> voided.addAll(List.of(hold.grant.index(), hold.released)));
    return NonHolderReleases.failed(history, voided);
  }

  private static List<Hold> holds(
      History history, List<AppliedFault> crashes, boolean endsLateGrants) {
    var holds = new ArrayList<Hold>();
    var open = new HashMap<Integer, Hold>();
    for (Op op : history.clientOps().toList()) {
      Budget.spend(1);
      if (op.f().equals("acquire") && op.type() == Type.OK) {
        var ending =
            crashes.stream().filter(one -> endsLateGrants || one.healing().position() > op.index());
        var hold = new Hold(op, end(op, history, ending.toList()));
        holds.add(hold);
        open.put(op.process(), hold);
      } else if (op.f().equals("release") && op.type() == Type.INVOKE) {
        Op completion = history.completion(op).orElse(null);
        Hold hold =
            completion == null || completion.type() != Type.FAIL ? open.remove(op.process()) : null;
        if (hold != null) {
          hold.releasing = op.index();
          hold.released = completion == null ? Integer.MAX_VALUE : completion.index();
        }
      }
    }
    return holds;
  }

  /** Returns where the first crash begins that may end a grant, or a position after all others. */
  static int end(Op grant, History history, List<AppliedFault> crashes) {
    if (!(node(grant) instanceof String node)) {
      return Integer.MAX_VALUE;
    }
    Budget.spend(crashes.size());
    int requested = history.invocation(grant).index();
    return crashes.stream()
        .filter(crash -> hits(crash, node, history))
        .filter(crash -> crash.applied().position() > requested)
        .mapToInt(crash -> crash.began().position())
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /** Another tool's nemesis has the nodes as its input, or as the keys of its result. */
  private static boolean hits(AppliedFault crash, String node, History history) {
    if (!crash.targets().nodes().isEmpty()) {
      return crash.targets().nodes().contains(node);
    }
    return Stream.of(crash.began(), crash.applied())
        .map(moment -> history.get(moment.position()))
        .anyMatch(op ->
            node.equals(op.value())
                || (op.value() instanceof List<?> names && names.contains(node))
                || (op.value() instanceof Map<?, ?> results && results.containsKey(node)));
  }

  private static @Nullable Object node(Op grant) {
    return grant.value() instanceof Map<?, ?> fields ? fields.get(Lease.HOLDER_NODE) : null;
  }
}
