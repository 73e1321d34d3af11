package dev.ordeal.harness.internal.interpreter;

import dev.ordeal.history.Op;

/** Receives the events that an interpreter records. Called on the interpreter's thread. */
@FunctionalInterface
public interface OpLog {

  /** Appends an invocation or a completion. Events arrive in history order. */
  void add(Op op);

  /**
   * Writes out the events added so far. Called before a client or the nemesis sees an invocation,
   * and before the interpreter waits. The default does nothing.
   */
  default void flush() {}
}
