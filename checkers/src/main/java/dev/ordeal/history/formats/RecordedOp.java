package dev.ordeal.history.formats;

import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Op;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An op as it was parsed from a file, before it is placed in a history.
 *
 * @param line the line number, from 1
 * @param index the index that the file gives it, or {@link #NONE}
 * @param time a {@link Long} of nanoseconds or a {@link Double} of seconds; null if it has none
 * @param tied whether it has exactly the time of the previous op
 * @param process the number that {@link Clients} assigned
 */
record RecordedOp(
    int line,
    long index,
    @Nullable Number time,
    boolean tied,
    int process,
    Op.Type type,
    String f,
    @Nullable Object value,
    @Nullable Object error) {

  /** The index of an op that has none. */
  static final long NONE = -1;

  private static final int SHOWN_CHARS = 60;

  /** Returns an op without index and time. */
  static RecordedOp untimed(
      int line,
      int process,
      Op.Type type,
      String f,
      @Nullable Object value,
      @Nullable Object error) {
    return new RecordedOp(line, NONE, null, false, process, type, f, value, error);
  }

  /** Parses the type of an op, ignoring case. */
  static Op.Type typeOf(@Nullable Object form) {
    String word = form instanceof String text ? text.strip().toLowerCase(Locale.ROOT) : "";
    return switch (word.startsWith(":") ? word.substring(1) : word) {
      case "invoke" -> Op.Type.INVOKE;
      case "ok" -> Op.Type.OK;
      case "fail" -> Op.Type.FAIL;
      case "info" -> Op.Type.INFO;
      default ->
          throw new MalformedHistoryException(
              "type "
                  + (form instanceof String && word.isEmpty() ? "\"\"" : shown(form))
                  + " is unknown: write invoke, ok, fail or info");
    };
  }

  /** Returns a value for a message, truncated because imported values can be long. */
  static String shown(@Nullable Object form) {
    String text = form instanceof String string ? string : EdnPrinter.text(form);
    return text.length() <= SHOWN_CHARS ? text : text.substring(0, SHOWN_CHARS) + "...";
  }

  /** Converts this to an op of a history. */
  Op op(long newTime, int newProcess, Op.Type newType) {
    return new Op(Op.UNPLACED, newTime, newProcess, newType, f, value, error);
  }

  /** Returns an invocation for this completion, without a time. */
  RecordedOp invocation() {
    return untimed(line, process, Op.Type.INVOKE, f, value, null);
  }

  /** Returns a copy with the given process. */
  RecordedOp by(int newProcess) {
    return new RecordedOp(line, index, time, tied, newProcess, type, f, value, error);
  }
}
