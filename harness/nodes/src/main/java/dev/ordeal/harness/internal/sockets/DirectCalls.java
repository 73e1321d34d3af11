package dev.ordeal.harness.internal.sockets;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The times of the probes of nodes, and of the queries for the leader. They connect to the nodes
 * directly, like an observer, but the history does not show them. Thread-safe.
 */
public final class DirectCalls {
  /** A client library may close its connections in the background. */
  private static final long CLOSING = Duration.ofMillis(100).toNanos();

  private final List<Interval> completed = new ArrayList<>();
  private final Map<Object, Long> inFlight = new IdentityHashMap<>();

  /** Records that a call begins, and returns the task that records its end. */
  public synchronized Runnable begin() {
    var query = new Object();
    inFlight.put(query, System.nanoTime());
    return () -> end(query);
  }

  private synchronized void end(Object query) {
    Long start = inFlight.remove(query);
    if (start != null) {
      completed.add(new Interval(start, System.nanoTime() + CLOSING));
    }
  }

  /** Returns the calls so far, including those in flight. */
  synchronized List<Interval> times() {
    var all = new ArrayList<>(completed);
    inFlight.values().forEach(start -> all.add(new Interval(start, Long.MAX_VALUE)));
    return all;
  }
}
