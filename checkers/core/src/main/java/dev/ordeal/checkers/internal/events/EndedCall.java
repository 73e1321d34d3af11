package dev.ordeal.checkers.internal.events;

import dev.ordeal.checkers.internal.events.SilencedCall.Wait;
import java.util.Optional;

/**
 * A silenced request that outlasted the recovery time, and what its sender did when the harness
 * ended the connection. An open connection alone does not show that a caller still waits.
 *
 * @param wasRead whether the sender noticed the end, and closed the connection
 * @param areThreadsKnown whether thread dumps showed all threads of the sender
 * @param thread a thread that was blocked in a call until then, and then continued
 * @param client the library in the stack of the caller, as {@link TimeoutSettings} names it
 */
public record EndedCall(
    SilencedCall call,
    boolean wasRead,
    boolean areThreadsKnown,
    Optional<String> thread,
    Optional<String> client) {

  /**
   * Returns whether a caller was still waiting. An SQL driver's thread is known by its frames, and
   * counts even if the driver then leaks the socket.
   */
  public boolean isHung() {
    return areThreadsKnown
        ? thread.isPresent() && (wasRead || call.isSql())
        : wasRead && call.waiting() == Wait.EXCLUSIVE;
  }

  /**
   * Returns whether the caller had given up. A relay that acknowledges packets may also keep the
   * sender from noticing the end.
   */
  public boolean isAbandoned() {
    return thread.isEmpty()
        && (wasRead
            ? areThreadsKnown && call.waiting() == Wait.SHARED
            : !call.isUndetectable() || (areThreadsKnown && call.waiting() != Wait.UNKNOWN));
  }
}
