package dev.ordeal.history.formats;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * An op as a file has it, before it is added to {@link RecordedOps}. A parser fills one instance
 * again for each op.
 */
final class RecordedOp {
  /** The index or the time of an op that has none. */
  static final long NONE = -1;

  private static final int SHOWN_CHARS = 60;

  int line;
  long index;

  /** A whole number in any unit, the bits of a double, or {@link #NONE}. */
  long time;

  boolean isDecimalTime;

  /** Whether the file says that it has exactly the time of the previous op. */
  boolean isTied;

  /** Whether it is the start of a record of a whole operation, whose end is the next op. */
  boolean beginsSpan;

  /** The number that {@link Clients} assigned. */
  int process;

  Op.Type type = Op.Type.INVOKE;
  String f = "";
  @Nullable FailureCause cause;

  /** The position of the packed value, which the error follows. */
  int value;

  /** Begins an op without index and time. */
  void begin(int newLine, int newProcess, Op.Type newType, String newF) {
    line = newLine;
    process = newProcess;
    type = newType;
    f = newF;
    index = NONE;
    time = NONE;
    isDecimalTime = false;
    isTied = false;
    beginsSpan = false;
    cause = null;
  }

  /** Sets the time to one that {@link Timestamps} returned. */
  void setTime(@Nullable Number newTime) {
    isDecimalTime = newTime instanceof Double;
    if (newTime == null) {
      time = NONE;
    } else {
      time = isDecimalTime ? Double.doubleToLongBits(newTime.doubleValue()) : newTime.longValue();
    }
  }

  /** Returns a value for a message, truncated because imported values can be long. */
  static String shown(@Nullable Object form) {
    String text =
        form instanceof String string
            ? string.replace("\n", "\\n").replace("\r", "\\r")
            : EdnPrinter.text(form);
    return text.length() <= SHOWN_CHARS ? text : text.substring(0, SHOWN_CHARS) + "...";
  }
}
