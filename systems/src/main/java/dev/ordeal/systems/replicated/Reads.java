package dev.ordeal.systems.replicated;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reads that wait until the leader has confirmed that it is still the leader. A quorum must respond
 * to a message that was sent after the read arrived (ReadIndex, Ongaro 2014, section 6.4).
 */
public final class Reads {
  private final Deque<Read> waiting = new ArrayDeque<>();

  private record Read(long round, Runnable answer) {}

  /**
   * Queues a read, which is served once the given round of messages or a later one is confirmed.
   */
  public void add(long round, Runnable answer) {
    waiting.add(new Read(round, answer));
  }

  /** Returns whether any read is waiting. */
  public boolean isWaiting() {
    return !waiting.isEmpty();
  }

  /** Serves the reads up to the given round, to which a quorum has responded. */
  public void confirmed(long round) {
    for (Read next = waiting.peek(); next != null && next.round <= round; next = waiting.peek()) {
      waiting.remove();
      next.answer.run();
    }
  }
}
