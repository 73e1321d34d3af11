package dev.ordeal.workloads.internal.actions;

import dev.ordeal.workloads.internal.actions.ContentMatch.Zero;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures which zero values a server omits from the rows of one observer. Each pair of a field and
 * a value is measured by itself. Thread-safe.
 *
 * <p>The server omits a value if an otherwise correct row lacked it before any fault, and no row
 * has had it.
 */
final class OmittedZeros {
  private final Set<Zero> omitted;
  private final Set<Zero> returned = ConcurrentHashMap.newKeySet();

  /** Starts a run, given what the earlier sessions of its workload have measured. */
  OmittedZeros(Set<Zero> omitted) {
    this.omitted = omitted;
  }

  /** Records the rows of one observation. */
  void measure(List<ContentMatch> rows, boolean isFaultFree) {
    for (ContentMatch row : rows) {
      returned.addAll(row.present());
      if (isFaultFree && row.matches()) {
        omitted.addAll(row.absent());
      }
    }
    omitted.removeAll(returned);
  }

  /** Returns the values that the server has returned in this run, and so does not omit. */
  Set<Zero> returned() {
    return returned;
  }

  /** Returns why a row that matches may still be damaged, and how the user can decide that. */
  Optional<String> doubt(long action, ContentMatch row) {
    return row.absent().stream()
        .filter(zero -> !omitted.contains(zero))
        .findFirst()
        .map(zero ->
            ("the row of action %d lacks the value %s%s, and no row from before a fault shows"
                    + " whether the server omits it. If it does, expect null for it in"
                    + " stores(...). Otherwise, send that value more often")
                .formatted(
                    action,
                    zero.value().isEmpty() ? "\"\"" : zero.value(),
                    zero.path().isEmpty() ? "" : " at " + zero.path()));
  }
}
