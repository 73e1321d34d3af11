package dev.ordeal.history.formats;

import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.ids.internal.shared.NemesisIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the nemesis ops of an imported history; mutable.
 *
 * <p>Jepsen's nemesis records two infos per op, and the first becomes the invocation. An op that is
 * never reported is completed, without a value, when the next one begins. The exception is an op
 * with an {@code id}: it stays open beside explicit invocations, as Ordeal's own ops do.
 */
final class ImportedNemesis {
  private final List<RecordedOp> open = new ArrayList<>();

  void add(RecordedOp op, long time, HistoryBuilder builder) {
    Optional<RecordedOp> invocation = op.type() == Type.INVOKE ? Optional.empty() : reportedBy(op);
    if (invocation.isPresent()) {
      open.remove(invocation.get());
      builder.add(op.op(time, Op.NEMESIS, Type.INFO));
      return;
    }
    boolean overlaps = op.type() == Type.INVOKE && open.stream().allMatch(one -> id(one) != null);
    if (!overlaps) {
      open.forEach(
          one ->
              builder.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Type.INFO, one.f(), null, null)));
      open.clear();
    }
    open.add(op);
    builder.add(op.op(time, Op.NEMESIS, Type.INVOKE));
  }

  /** Returns the open op with this function and id, or else the oldest with this function. */
  private Optional<RecordedOp> reportedBy(RecordedOp report) {
    var candidates = open.stream().filter(one -> one.f().equals(report.f())).toList();
    return NemesisIds.invocation(candidates, report.value(), ImportedNemesis::id);
  }

  private static @Nullable Object id(RecordedOp op) {
    return NemesisIds.in(op.value());
  }
}
