package dev.ordeal.harness.internal.interpreter;

/**
 * A snapshot of the operation counts of an interpreter.
 *
 * @param time the time of the last event, in nanoseconds since the trial began
 * @param invoked the number of client operations that were invoked, without observations
 * @param ok the number of those that succeeded
 * @param fail the number of those that definitely did not take effect
 * @param info the number of those that are indeterminate
 * @param faults the number of nemesis operations that were invoked
 */
public record Progress(long time, long invoked, long ok, long fail, long info, long faults) {

  /** Returns the number of client operations in flight. */
  public long open() {
    return invoked - ok - fail - info;
  }
}
