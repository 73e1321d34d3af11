package dev.ordeal.history.formats.internal.mapping;

import static dev.ordeal.history.formats.internal.syntax.Tape.ABSENT;

import dev.ordeal.history.Op.Type;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields that only the checker of logs with offsets knows: those that the Kafka workloads of
 * Jepsen and Maelstrom add to their ops, and the offset in a file with one row for each record.
 */
public record LogFields(Tape tape, Signatures signatures) {
  /** Marks an {@code assign} that rewinds, which the checker calls {@code seek}. */
  public static final String REWINDS = "seek-to-beginning?";

  private static final String OFFSET = "offset";
  private static final String REBALANCES = "rebalance-log";
  private static final Set<String> FIELDS =
      Set.of(REWINDS, OFFSET, REBALANCES, "poll-ms", "unseen", "end-process?");

  /** Returns whether a file is read for the checker of logs. */
  public static boolean areExpected(Signatures signatures) {
    return signatures.of("seek").isPresent();
  }

  /** Returns the fields that are known to have no {@link Meaning} in a file for this check. */
  public static Set<String> names(Signatures signatures) {
    return areExpected(signatures) ? FIELDS : Set.of();
  }

  /**
   * Returns the position of a value that includes these fields and the key, or {@code ABSENT} if
   * the op's value is complete.
   *
   * @param map the op's fields; {@code ABSENT} in a format without fields
   */
  public int merged(RecordedOp op, int map, int key, int value) {
    Object merged =
        tape.kind(value) == Tape.LIST
            ? withRebalances(op, map, value)
            : map == ABSENT ? null : ofRow(op, tape.find(map, OFFSET), key, tape.object(value));
    if (merged == null) {
      return ABSENT;
    }
    int position = tape.size();
    tape.add(merged);
    return position;
  }

  /** Adds the step {@code [rebalance keys]} to several polls. Its keys are nil if unknown. */
  private @Nullable Object withRebalances(RecordedOp op, int map, int value) {
    int log = map == ABSENT ? ABSENT : tape.find(map, REBALANCES);
    if (op.type == Type.INVOKE || tape.count(value) < 2 || (map != ABSENT && tape.isNil(log))) {
      return null;
    }
    var steps = new ArrayList<@Nullable Object>(items(tape.object(value)));
    if (steps.stream().filter(step -> items(step).indexOf("poll") == 0).count() < 2) {
      return null;
    }
    var keys = new ArrayList<@Nullable Object>();
    for (Object event : items(tape.object(log))) {
      keys.addAll(items(event instanceof Map<?, ?> fields ? fields.get("keys") : null));
    }
    steps.add(list("rebalance", map == ABSENT ? null : keys));
    return steps;
  }

  private @Nullable Object ofRow(RecordedOp op, int offsetAt, int keyAt, @Nullable Object value) {
    String f = signatures.of(op.f).map(Signatures.Signature::name).orElse(op.f);
    Object offset = tape.object(offsetAt);
    if (f.equals("poll") && !(value instanceof Map) && op.type != Type.OK) {
      return list(list("poll"));
    } else if (f.equals("poll") && offsetAt != ABSENT && offset == null && value == null) {
      return list(list("poll", Map.of()));
    } else if (tape.isNil(keyAt)) {
      return null;
    }
    String key =
        tape.object(keyAt) instanceof List<?> parts
            ? parts.stream().map(String::valueOf).collect(Collectors.joining("-"))
            : String.valueOf(tape.object(keyAt));
    return switch (f) {
      case "send" -> list(list("send", key, op.type == Type.OK ? list(offset, value) : value));
      case "poll" -> list(list("poll", Map.of(key, list(list(offset, value)))));
      case "seek", "commit" -> offset == null ? null : Map.of(key, offset);
      default -> null;
    };
  }

  private static List<@Nullable Object> list(@Nullable Object... items) {
    return Arrays.asList(items);
  }

  private static List<?> items(@Nullable Object value) {
    return value instanceof List<?> list ? list : List.of();
  }
}
