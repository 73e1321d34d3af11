package dev.ordeal.checkers.linearizable.internal.problem;

import dev.ordeal.checkers.Structure.Register.Words;
import dev.ordeal.history.History;
import dev.ordeal.history.History.Pair;

/**
 * A fast path for decoding register reads and writes whose value is a pair {@code [key value]} (the
 * {@link Words#KEYED} format). It allocates no objects, but requires keys and values to be longs.
 * Other operations are decoded by the model.
 */
final class KeyedLongReader {
  private final Problem problem;
  private final History history;
  private final RegisterAccesses accesses;
  private final long[] asked = new long[2];
  private final long[] answered = new long[2];

  /** Creates a reader that records the decoded operations in {@code accesses}. */
  KeyedLongReader(Problem problem, RegisterAccesses accesses) {
    this.problem = problem;
    this.history = problem.history();
    this.accesses = accesses;
  }

  /** Decodes and records an operation. Returns false if it cannot be decoded. */
  boolean read(int operation) {
    int at = problem.invocation(operation);
    Pair pair = history.pair(at, asked);
    if (pair == Pair.NONE) {
      return false;
    }
    return switch (history.f(at)) {
      case "write" -> note(operation, true, pair, asked[1]);
      case "read" -> problem.isOptional(operation) || readAnswer(operation);
      default -> false;
    };
  }

  private boolean readAnswer(int operation) {
    Pair pair = history.pair(problem.completion(operation), answered);
    return pair != Pair.NONE
        && answered[0] == asked[0]
        && note(operation, false, pair, answered[1]);
  }

  private boolean note(int operation, boolean isWrite, Pair pair, long value) {
    if (pair == Pair.LONGS) {
      accesses.setLong(operation, isWrite, value);
    } else {
      accesses.setNull(operation, isWrite);
    }
    return true;
  }

  /** Returns the key of the most recently decoded operation. */
  long key() {
    return asked[0];
  }
}
