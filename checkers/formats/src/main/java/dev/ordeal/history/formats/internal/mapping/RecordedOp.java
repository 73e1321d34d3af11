package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.FailureCause;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.syntax.Timestamps;
import org.jspecify.annotations.Nullable;

/**
 * An op as a file has it, before it is added to {@link RecordedOps}. A parser fills one instance
 * again for each op.
 */
public final class RecordedOp {
  /** The index or the time of an op that has none. */
  public static final long NONE = -1;

  int line;
  public long index;

  /** A whole number in any unit, the bits of a double, or {@link #NONE}. */
  public long time;

  boolean isDecimalTime;

  /** Whether the file says that it has exactly the time of the previous op. */
  public boolean isTied;

  /** Whether it is the start of a record of a whole operation, whose end is the next op. */
  public boolean beginsSpan;

  /** The number that {@link Clients} assigned. */
  public int process;

  public Op.Type type = Op.Type.INVOKE;
  public String f = "";
  public @Nullable FailureCause cause;

  /** The position of the packed value, which the error follows. */
  public int value;

  /** Begins an op without index and time. */
  public void begin(int newLine, int newProcess, Op.Type newType, String newF) {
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
  public void setTime(@Nullable Number newTime) {
    isDecimalTime = newTime instanceof Double;
    long whole = newTime == null ? NONE : newTime.longValue();
    time = newTime instanceof Double decimal ? Double.doubleToLongBits(decimal) : whole;
  }
}
