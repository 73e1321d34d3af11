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
 * Pairs the nemesis ops of an imported history into invocations and completions. This class is
 * mutable.
 *
 * <p>Jepsen records each nemesis operation as two {@code info} ops, and the first becomes the
 * invocation. If the second is missing, a completion without a value is added when the next nemesis
 * operation begins. The exception is an operation with an {@code id}: it stays pending when another
 * explicit invocation follows, because Ordeal's own nemesis operations may overlap.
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
