package dev.ordeal.toxiproxy.internal.toxic;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The pipeline of toxics through which the data in one direction of a proxied connection passes.
 * Each toxic has an input queue, and the last toxic feeds the queue of the outgoing socket. Toxics
 * can be added and removed while data is in flight, without losing or reordering bytes.
 */
public final class Chain {
  private final Holdings holdings;
  private final ChunkQueue outbox;
  private final List<Stage> stages = new ArrayList<>();

  /**
   * Creates a chain without toxics. Its output goes to {@code outbox}, the queue of data to be
   * written to the socket.
   */
  public Chain(Holdings holdings, ChunkQueue outbox) {
    this.holdings = holdings;
    this.outbox = outbox;
  }

  /** Returns whether the chain has no toxics, so that data goes straight to the socket. */
  public boolean isEmpty() {
    return stages.isEmpty();
  }

  /** Returns the queue that receives newly read data. */
  public ChunkQueue inlet() {
    return inlet(0);
  }

  private ChunkQueue inlet(int stage) {
    return stage < stages.size() ? stages.get(stage).in() : outbox;
  }

  /**
   * Lets each toxic in the chain forward the data that is due, in one pass.
   *
   * @return the latest time at which to run again, or {@link Behaviour#NEVER}
   */
  public long sweep(long now) {
    long wake = Behaviour.NEVER;
    for (int i = 0; i < stages.size(); i++) {
      wake = Math.min(wake, stages.get(i).run(inlet(i + 1), now));
    }
    return wake;
  }

  /** Appends a toxic to the chain. */
  public void add(Toxic toxic, SplittableRandom random, long now) {
    Stage stage = new Stage(toxic, holdings, random, now);
    End past = outbox.end();
    if (past != null) {
      // If the stream has already ended, the new toxic sees it as ended too.
      stage.in().end(past);
    }
    stages.add(stage);
  }

  /** Updates the settings of a toxic in the chain. */
  public void update(Toxic toxic, long now) {
    int i = indexOf(toxic.name());
    stages.get(i).update(toxic, inlet(i + 1), now);
  }

  /** Removes a toxic, and forwards the data in its input queue. */
  public void remove(String toxic) {
    int i = indexOf(toxic);
    stages.remove(i).remove(inlet(i));
  }

  /** Discards all queued data when the link has ended. */
  public void clear() {
    stages.forEach(stage -> stage.in().clear());
    outbox.clear();
  }

  private int indexOf(String toxic) {
    for (int i = 0; i < stages.size(); i++) {
      if (stages.get(i).runs(toxic)) {
        return i;
      }
    }
    throw new IllegalStateException("no toxic " + toxic + " on this link");
  }
}
