package dev.ordeal.bench.histories;

import dev.ordeal.history.Op;
import org.jspecify.annotations.Nullable;

/** The mutable state of a simulated client's current operation. Each client reuses one instance. */
final class Running {

  /** Whether and when an operation takes effect, and whether its client crashes. */
  enum Fate {
    /** The operation takes effect, and its client receives the response. */
    SEEN,
    /** The operation takes effect, and then its client crashes. */
    CRASHED,
    /** The client crashes, and then the operation takes effect. */
    LATE,
    /** The client crashes, and the operation never takes effect. */
    LOST;

    boolean crashes() {
      return this != SEEN;
    }
  }

  /** The progress of an operation: not yet invoked, awaiting its effect, or awaiting completion. */
  enum Phase {
    FREE,
    OPEN,
    EFFECTIVE
  }

  Phase phase = Phase.FREE;
  Fate fate = Fate.SEEN;
  int process;

  String f = "";
  @Nullable Object input;
  @Nullable Object output;
  Op.Type outcome = Op.Type.OK;

  /** The key and value, stored by the simulated object so that it need not unpack the input. */
  int key;

  int value;

  /** Whether the client holds the lock. */
  boolean holds;

  /**
   * The invocation and completion times as recorded in the history, in nanoseconds. The completion
   * time is set when the operation completes.
   */
  long call;

  long end;

  /** The scheduled completion time, not rounded to the clock's resolution. */
  long dueEnd;

  void begin(String newF, @Nullable Object newInput) {
    f = newF;
    input = newInput;
    output = newInput;
    outcome = Op.Type.OK;
  }

  void setOutput(@Nullable Object newOutput) {
    output = newOutput;
  }
}
