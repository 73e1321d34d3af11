package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.harness.cluster.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * A pending wait for one trigger, an event that starts a fault plan. A watch fires at most once,
 * and can be closed from any thread.
 */
public final class Watch {
  private final Teller teller;
  private final List<Runnable> closing = new ArrayList<>();
  private boolean told;
  private boolean closed;

  /** Is notified when the trigger fires. */
  interface Teller {
    void tell(Watch watch, Node node, String saw);
  }

  Watch(Teller teller) {
    this.teller = teller;
  }

  /** Fires the watch for this node, unless it has already fired or is closed. */
  void saw(Node node, String what) {
    if (isFirst()) {
      teller.tell(this, node, what);
    }
  }

  private synchronized boolean isFirst() {
    boolean first = !told && !closed;
    told = true;
    return first;
  }

  /**
   * Registers an action to run when this watch is closed. Runs it now if the watch is already
   * closed.
   */
  void closes(Runnable close) {
    synchronized (this) {
      if (!closed) {
        closing.add(close);
        return;
      }
    }
    close.run();
  }

  /** Closes this watch. Idempotent. */
  void close() {
    List<Runnable> all;
    synchronized (this) {
      closed = true;
      all = List.copyOf(closing);
      closing.clear();
    }
    all.forEach(Runnable::run);
  }
}
