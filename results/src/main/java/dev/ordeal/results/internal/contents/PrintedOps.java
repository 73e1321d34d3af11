package dev.ordeal.results.internal.contents;

import dev.ordeal.checkers.internal.events.EventDetails;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.List;

/** Prints ops for a reader, in the notation of histories. */
public final class PrintedOps {
  private PrintedOps() {}

  /** Returns the ops in columns. Omits the stack traces of points, which no checker reads. */
  public static String of(List<Op> ops) {
    return Notation.printAligned(ops.stream().map(EventDetails::withoutStacks).toList());
  }
}
