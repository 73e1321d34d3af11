package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.ids.NemesisIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Pairs the nemesis ops of an imported history into invocations and completions. This class is
 * mutable.
 *
 * <p>Jepsen records each nemesis operation as two {@code info} ops, and the first becomes the
 * invocation. If the second is missing, a completion without a value is added when the next nemesis
 * operation begins. The exception is an operation with an {@code id}: it stays pending when another
 * explicit invocation follows, because Ordeal's own nemesis operations may overlap.
 */
final class ImportedNemesis {
  private final List<Op> open = new ArrayList<>();

  /**
   * Adds an op of the nemesis.
   *
   * @param isPaired whether the file has a completion for each invocation that completed
   */
  void add(Op op, boolean isPaired, HistoryBuilder builder) {
    Optional<Op> invocation = op.type() == Type.INVOKE ? Optional.empty() : reportedBy(op);
    if (invocation.isPresent()) {
      open.remove(invocation.get());
      builder.add(as(Type.INFO, op));
      return;
    }
    boolean overlaps =
        op.type() == Type.INVOKE
            && (isPaired || open.stream().allMatch(one -> NemesisIds.in(one.value()) != null));
    if (!overlaps) {
      for (Op one : open) {
        builder.add(new Op(Op.UNPLACED, op.time(), Op.NEMESIS, Type.INFO, one.f(), null, null));
      }
      open.clear();
    }
    open.add(op);
    builder.add(as(Type.INVOKE, op));
  }

  private static Op as(Type type, Op op) {
    return new Op(Op.UNPLACED, op.time(), Op.NEMESIS, type, op.f(), op.value(), op.error());
  }

  /** Returns the open op with this function and id, or else the oldest with this function. */
  private Optional<Op> reportedBy(Op report) {
    var candidates = open.stream().filter(one -> one.f().equals(report.f())).toList();
    return NemesisIds.invocation(candidates, report.value(), one -> NemesisIds.in(one.value()));
  }
}
