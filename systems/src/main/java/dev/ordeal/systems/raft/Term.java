package dev.ordeal.systems.raft;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.WriteAhead;
import org.jspecify.annotations.Nullable;

/** The latest term that a node has seen, and its vote in that term (Raft paper, figure 2). */
final class Term {
  private static final String RECORD = "term";

  private final WriteAhead storage;
  private final boolean remembered;
  private long number;
  private @Nullable String vote;

  /** Loads the stored term and vote. If {@code remembered} is false, they are never stored. */
  Term(WriteAhead storage, boolean remembered) {
    this.storage = storage;
    this.remembered = remembered;
    storage
        .read(RECORD)
        .ifPresent(saved -> {
          number = Bodies.number(saved, "number");
          vote = Bodies.textOrNull(saved, "vote");
        });
  }

  long number() {
    return number;
  }

  /** Enters a later term, in which this node has not voted yet. */
  void enter(long later) {
    number = later;
    vote = null;
    save();
  }

  /**
   * Votes for a candidate and returns true, unless this node has voted for another in this term.
   */
  boolean voteFor(String candidate) {
    if (vote == null) {
      vote = candidate;
      save();
    }
    return vote.equals(candidate);
  }

  private void save() {
    if (remembered) {
      storage.write(RECORD, Bodies.of("number", number, "vote", vote));
    }
  }
}
