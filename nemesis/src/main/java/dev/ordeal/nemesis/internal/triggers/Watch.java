package dev.ordeal.nemesis.internal.triggers;

import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.nemesis.internal.time.BackgroundTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A pending wait for one trigger, an event that starts a fault plan. A watch fires at most once,
 * and can be closed from any thread.
 */
public final class Watch {
  private final InjectionId id;
  private final BiConsumer<Watch, RunEvent.Hit> listener;
  private final List<Runnable> closing = new ArrayList<>();
  private boolean hasReported;
  private boolean closed;

  Watch(InjectionId id, BiConsumer<Watch, RunEvent.Hit> listener) {
    this.id = id;
    this.listener = listener;
  }

  /** Fires the watch for this node, unless it has already fired or is closed. */
  void saw(Node node, String what) {
    saw(node, what, Optional.empty(), false);
  }

  /** Fires the watch with a sweep's next fault, and returns whether it was still open. */
  boolean saw(Node node, String what, Optional<String> fault, boolean isIsolated) {
    boolean isFirst = isFirst();
    if (isFirst) {
      listener.accept(
          this, new RunEvent.Hit(id, Optional.of(node.name()), what, fault, isIsolated));
    }
    return isFirst;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private synchronized boolean isFirst() {
    boolean first = !hasReported && !closed;
    hasReported = true;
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

  /** Runs a step in the background, at once and then as it requests, until this watch is closed. */
  void poll(Cluster cluster, String name, BackgroundTask.Step step) {
    var polling = new BackgroundTask(cluster, name, step);
    closes(polling::end);
    polling.begin(Duration.ZERO);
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
