package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.ArenaWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The ops of a file as columns, before they are placed in a history. An op takes 24 bytes, and 8
 * more if it has an index. Its value is packed already, and is not copied again. Ops are addressed
 * by their position in the current order, which is at first that of the file.
 */
public final class RecordedOps {
  private static final Op.Type[] TYPES = Op.Type.values();
  private static final FailureCause[] CAUSES = FailureCause.values();

  private static final int TYPE_MASK = 3;
  private static final int DECIMAL_TIME = 4;
  private static final int TIED = 8;
  private static final int BEGINS_SPAN = 16;
  private static final int CAUSE_SHIFT = 5;
  private static final int F_SHIFT = 8;
  private static final int MOST_FUNCTIONS = 1 << 20;

  public final SourceLines lines = new SourceLines();
  private final ArenaWriter values = new ArenaWriter();
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> functions = new ArrayList<>();
  private final LongColumn times = new LongColumn();
  private final LongColumn indexes = new LongColumn();
  private final LongColumn linesAndProcesses = new LongColumn();

  /** The position of the value in the upper half; below it the function, the cause and flags. */
  private final LongColumn contents = new LongColumn();

  /** The row of each position, unless they are equal. */
  private int @Nullable [] order;

  private boolean hasDecimalTimes;

  public ArenaWriter values() {
    return values;
  }

  public int size() {
    return times.size();
  }

  void add(RecordedOp op) {
    if (op.index != RecordedOp.NONE && indexes.size() == size()) {
      indexes.add(op.index);
    }
    int flags =
        op.type.ordinal()
            | (op.isDecimalTime ? DECIMAL_TIME : 0)
            | (op.isTied ? TIED : 0)
            | (op.beginsSpan ? BEGINS_SPAN : 0)
            | (op.cause == null ? 0 : op.cause.ordinal() + 1) << CAUSE_SHIFT;
    contents.add((long) op.value << 32 | (long) number(op.f) << F_SHIFT | flags);
    linesAndProcesses.add((long) op.line << 32 | Integer.toUnsignedLong(op.process));
    times.add(op.time);
    hasDecimalTimes |= op.isDecimalTime;
  }

  private int number(String f) {
    Integer known = numbers.get(f);
    if (known != null) {
      return known;
    } else if (functions.size() == MOST_FUNCTIONS) {
      throw new MalformedHistoryException(
          "the history exceeds the limit of " + MOST_FUNCTIONS + " different functions");
    }
    numbers.put(f, functions.size());
    // Models compare the name with literals, which is fastest if they are identical.
    functions.add(f.intern());
    return functions.size() - 1;
  }

  /** Returns the position that an op had when it was added. */
  int row(int at) {
    int[] rows = order;
    return rows == null || at >= rows.length ? at : rows[at];
  }

  int line(int at) {
    return (int) (linesAndProcesses.get(row(at)) >>> 32);
  }

  /** Returns an error that names a line. */
  public MalformedHistoryException error(int line, String why) {
    return new MalformedHistoryException(lines.place(line) + ": " + why);
  }

  int process(int at) {
    return (int) linesAndProcesses.get(row(at));
  }

  boolean hasClientInSeveralFiles() {
    var last = new ByProcess(0);
    return IntStream.range(0, size())
        .anyMatch(at ->
            Clients.isClient(process(at))
                && lines.isInEarlierFile((int) last.put(process(at), line(at)), line(at)));
  }

  void setProcess(int at, int process) {
    linesAndProcesses.set(row(at), (long) line(at) << 32 | Integer.toUnsignedLong(process));
  }

  /** Returns whether every op has an index. */
  boolean isIndexed() {
    return size() > 0 && indexes.size() == size();
  }

  long index(int at) {
    return indexes.get(row(at));
  }

  public long time(int at) {
    return times.get(row(at));
  }

  void setTime(int at, long time) {
    times.set(row(at), time);
  }

  private int content(int at) {
    return (int) contents.get(row(at));
  }

  Op.Type type(int at) {
    return TYPES[content(at) & TYPE_MASK];
  }

  boolean hasDecimalTimes() {
    return hasDecimalTimes;
  }

  boolean isDecimalTime(int at) {
    return (content(at) & DECIMAL_TIME) != 0;
  }

  boolean isTied(int at) {
    return (content(at) & TIED) != 0;
  }

  @Nullable FailureCause cause(int at) {
    int cause = content(at) >>> CAUSE_SHIFT & 7;
    return cause == 0 ? null : CAUSES[cause - 1];
  }

  public String f(int at) {
    return functions.get(content(at) >>> F_SHIFT);
  }

  /** Returns the position of an op's packed value. */
  int value(int at) {
    return (int) (contents.get(row(at)) >>> 32);
  }

  void setValue(int at, int value) {
    contents.set(row(at), (long) value << 32 | Integer.toUnsignedLong(content(at)));
  }

  /** Returns an op as an object, with the given time. */
  public Op op(int at, long time) {
    return values.read(value(at), time, process(at), type(at), f(at));
  }

  /** Returns the time at which the record of an op starts; for an event, its own time. */
  long start(int at) {
    int row = row(at);
    return times.get(row > 0 && (contents.get(row - 1) & BEGINS_SPAN) != 0 ? row - 1 : row);
  }

  /** Returns the time at which the record of an op ends; for an event, its own time. */
  long end(int at) {
    int row = row(at);
    return times.get((contents.get(row) & BEGINS_SPAN) != 0 ? row + 1 : row);
  }

  /** Puts the ops at the given positions, which must be all, into that order. */
  void reorder(int[] positions) {
    order = Arrays.stream(positions).map(this::row).toArray();
  }

  /** Sorts the ops by a key of their positions. Ops with equal keys keep their order. */
  void sortBy(IntToLongFunction key) {
    long[] keys = new long[size()];
    Arrays.setAll(keys, key);
    int[] positions = IntStream.range(0, size()).toArray();
    mergeSort(positions.clone(), positions, 0, positions.length, keys);
    reorder(positions);
  }

  /** Sorts a range into {@code to}. Both arrays must hold the same items in that range. */
  private static void mergeSort(int[] from, int[] to, int low, int high, long[] keys) {
    if (high - low < 2) {
      return;
    }
    int middle = (low + high) >>> 1;
    mergeSort(to, from, low, middle, keys);
    mergeSort(to, from, middle, high, keys);
    for (int at = low, left = low, right = middle; at < high; at++) {
      boolean isLeft = right == high || (left < middle && keys[from[left]] <= keys[from[right]]);
      to[at] = isLeft ? from[left++] : from[right++];
    }
  }
}
