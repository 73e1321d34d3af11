package dev.ordeal.workloads.internal;

import dev.ordeal.checkers.internal.timeline.ClientNodes;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.generator.Context;
import java.time.Duration;

/**
 * Which client polls which node in the final phase, and how often.
 *
 * @param clients the number of clients
 */
public record Schedule(FinalWindow window, int clients) {
  static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();
  private static final long EAGER_PAUSE = Duration.ofMillis(10).toNanos();
  private static final long LONGEST_PAUSE = Duration.ofSeconds(1).toNanos();
  private static final int PAUSE_SHARE = 4;

  /** Returns the number of nodes to poll. With fewer clients than nodes, each has its own. */
  public int nodes() {
    return window.settings().nodes().isEmpty() ? clients : window.settings().nodes().size();
  }

  /** Returns the node that a process polls. */
  public int node(int process) {
    return ClientNodes.unnamed(nodes()).indexOf(process);
  }

  /** Returns whether a process of the phase uses a node, unlike one that has refused to start. */
  public boolean isPolled(int node, Context context) {
    return context.processes().clients().stream().anyMatch(process -> node(process) == node);
  }

  /** Returns the client of a process. A process that replaces another has the same one. */
  public int client(int process) {
    return process % clients;
  }

  /** Returns when to poll next: less often as time passes, and once just before the deadline. */
  public long nextPoll(long now) {
    return after(now, (now - window.start()) / PAUSE_SHARE);
  }

  /** Returns when to poll next while actions are in flight, when no poll can end the phase. */
  public long nextInterimPoll(long now) {
    return Math.max(nextPoll(now), after(now, window.stability() / PAUSE_SHARE));
  }

  private long after(long now, long wanted) {
    long pause = Math.min(LONGEST_PAUSE, wanted);
    long left =
        now < window.deadline()
            ? window.deadline() - SHORTEST_PAUSE - now
            : window.stability() / PAUSE_SHARE;
    return now + Math.max(SHORTEST_PAUSE, Math.min(pause, left));
  }

  /** Returns when to poll next in a phase that ends as soon as the state is complete. */
  public long nextEagerPoll(long now) {
    return now + Math.max(EAGER_PAUSE, (now - window.start()) / 2);
  }

  /**
   * Returns when to poll a state that is not changing. A phase that was extended may wait for
   * minutes, and only its last recovery time needs frequent polls.
   */
  public long nextIdlePoll(long now) {
    long relaxed = now + window.recovery() / PAUSE_SHARE;
    return Math.max(nextPoll(now), Math.min(relaxed, window.deadline() - window.recovery()));
  }
}
