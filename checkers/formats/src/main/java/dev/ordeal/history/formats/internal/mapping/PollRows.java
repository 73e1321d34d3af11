package dev.ordeal.history.formats.internal.mapping;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Joins the rows of one poll in a file with one row for each record. They have the same client,
 * start and end, so as separate operations they would overlap. This class is mutable.
 */
public final class PollRows {
  private record Poll(Number start, Number end, int completion, List<Map<?, ?>> rows) {}

  private final RecordedOps ops;
  private final Map<Integer, Poll> byProcess = new HashMap<>();

  public PollRows(RecordedOps ops) {
    this.ops = ops;
  }

  /**
   * Returns whether a successful operation was joined to its client's last poll. If not, the caller
   * must add its invocation and its completion next.
   */
  public boolean join(int process, Number start, Number end, @Nullable Object result) {
    if (start.equals(end)
        || !(result instanceof List<?> steps && steps.size() == 1)
        || !(steps.get(0) instanceof List<?> step && step.size() == 2)
        || !(step.get(1) instanceof Map<?, ?> row)) {
      return false;
    }
    Poll poll = byProcess.get(process);
    if (poll != null && poll.start.equals(start) && poll.end.equals(end)) {
      poll.rows.add(row);
      return true;
    } else if (poll != null) {
      write(poll);
    }
    byProcess.put(process, new Poll(start, end, ops.size() + 1, new ArrayList<>(List.of(row))));
    return false;
  }

  /** Completes the last poll of each client. */
  public void finish() {
    byProcess.values().forEach(this::write);
  }

  private void write(Poll poll) {
    if (poll.rows.size() == 1) {
      return;
    }
    var byKey = new LinkedHashMap<Object, List<Object>>();
    for (Map<?, ?> row : poll.rows) {
      row.forEach((key, records) ->
          byKey.computeIfAbsent(key, any -> new ArrayList<>()).addAll((List<?>) records));
    }
    ops.setValue(poll.completion, ops.values().size());
    ops.values().write(List.of(List.of("poll", byKey)));
    ops.values().write(null);
  }
}
