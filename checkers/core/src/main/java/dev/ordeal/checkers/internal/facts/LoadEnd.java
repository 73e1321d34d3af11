package dev.ordeal.checkers.internal.facts;

import dev.ordeal.history.internal.fields.PlainFields;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether the workload's generator, or parts of it, ended before the trial stopped it.
 *
 * @param whole the size of the history when the generator ended, or -1
 * @param parts for each function of a part that has ended, the size of the history when the parts
 *     beside it last ran without it
 */
public record LoadEnd(long whole, Map<String, Long> parts) {
  private static final String KEY = "load-end";
  private static final LoadEnd NONE = new LoadEnd(-1, Map.of());

  /** Returns that of a run. Runs of earlier releases have not recorded one. */
  public static LoadEnd in(RecordedFacts recorded) {
    return PlainFields.lenient(recorded.measurements())
        .maybeObject(KEY)
        .map(end -> new LoadEnd(end.number("whole"), end.entries("parts", PlainFields::number)))
        .orElse(NONE);
  }

  /** Returns the recorded facts with this measurement, if anything has ended. */
  public RecordedFacts addedTo(RecordedFacts recorded) {
    return equals(NONE)
        ? recorded
        : recorded.with(KEY, new TreeMap<>(Map.of("whole", whole, "parts", new TreeMap<>(parts))));
  }

  /** Returns whether the whole generator had ended at a position. */
  public boolean isBefore(int position) {
    return whole >= 0 && whole <= position;
  }
}
