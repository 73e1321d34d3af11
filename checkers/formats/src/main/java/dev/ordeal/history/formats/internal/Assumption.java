package dev.ordeal.history.formats.internal;

import static java.util.Comparator.comparingLong;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.syntax.EdnPrinter;
import dev.ordeal.history.internal.callers.Callers;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Something that an import assumed, and on which a verdict must not rest.
 *
 * @param otherwise the histories that the file would mean without it; none if they are unknown
 * @param question the assumption as a clause, followed by how the user can settle it
 */
public record Assumption(Supplier<Stream<History>> otherwise, String question) {
  /** Assumes that the ops at these positions follow the previous one, which had the same time. */
  public static Assumption ofLineOrder(History history, BitSet positions) {
    return new Assumption(
        () -> {
          var tied = History.builder();
          long time = 0;
          for (Op op : history) {
            time = positions.get(op.index()) ? time : op.time();
            tied.add(op.withTime(time));
          }
          return Stream.of(tied.build());
        },
        "lines with equal times are in the order of their events. If"
            + " one program wrote them in that order, use --order lines; if the file was merged or"
            + " sorted, --order times");
  }

  /** Assumes that the ops at these positions did not happen that many nanoseconds later. */
  public static Assumption ofTimes(
      History history, int[] positions, long[] shifts, String question) {
    return new Assumption(
        () -> {
          Op[] ops = history.stream().toArray(Op[]::new);
          for (int i = 0; i < shifts.length; i++) {
            ops[positions[i]] = ops[positions[i]].withTime(ops[positions[i]].time() + shifts[i]);
          }
          return Stream.of(History.of(Stream.of(ops).sorted(comparingLong(Op::time)).toList()));
        },
        question);
  }

  /**
   * Assumes that lines are in the order of their events, although some have an earlier time than
   * the line before.
   *
   * @param recorded the times that the file has for these lines, by their positions
   */
  public static Assumption ofLinesOverTimes(History history, Map<Integer, Long> recorded) {
    return new Assumption(
        () -> {
          var ops = new ArrayList<Op>();
          var last = new HashMap<Integer, Long>();
          for (Op op : history) {
            long time = recorded.getOrDefault(op.index(), op.time());
            // The ops of one process keep their order.
            ops.add(op.withTime(last.merge(op.process(), time, Math::max)));
          }
          return Stream.of(History.of(ops.stream().sorted(comparingLong(Op::time)).toList()));
        },
        "its lines are in the order of their events, although their times go back. If one program"
            + " wrote them in that order, use --order lines; if logs were concatenated, --order"
            + " times");
  }

  /** Assumes that a field is no key. Each invocation has the number of its value of that field. */
  public static Assumption ofNoKey(History history, String field, Supplier<int[]> numbers) {
    return new Assumption(
        () -> {
          int[] keys = numbers.get();
          return history
              .invocations()
              .map(at -> keys[at])
              .distinct()
              .mapToObj(key -> history.filter(op -> keys[op.index()] == key));
        },
        ("all values of %1$s refer to the same object. If they do,"
                + " use --ignore-field %1$s, and otherwise --field key=%1$s")
            .formatted(FieldMapping.quoted(EdnPrinter.shown(field))));
  }

  /** Assumes that the completions at these positions are not indeterminate. */
  public static Assumption ofOutcomes(History history, BitSet positions, String question) {
    return new Assumption(
        () -> {
          var open = History.builder();
          int process = history.stream().mapToInt(Op::process).max().orElse(0);
          for (Op op : history) {
            int end = op.type().completes() ? op.index() : history.partner(op.index());
            if (end < 0 || !positions.get(end) || op.isNemesis()) {
              open.add(op);
            } else if (end != op.index()) {
              open.add(Callers.marked(op.withProcess(++process), op.process()));
            }
          }
          return Stream.of(open.build());
        },
        question);
  }
}
