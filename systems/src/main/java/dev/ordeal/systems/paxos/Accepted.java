package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.Bodies;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The value that is accepted, or known to be chosen, for one slot of the Paxos log.
 *
 * @param ballot the ballot in which the value was accepted, or {@link #CHOSEN} if it is final
 * @param commands the commands; an empty list is a no-op that fills a gap
 */
record Accepted(long ballot, List<Map<String, @Nullable Object>> commands) {
  /** Greater than every real ballot, so that a proposer always adopts a chosen value. */
  static final long CHOSEN = Long.MAX_VALUE;

  static Accepted chosen(List<Map<String, @Nullable Object>> commands) {
    return new Accepted(CHOSEN, commands);
  }

  boolean isChosen() {
    return ballot == CHOSEN;
  }

  Map<String, @Nullable Object> body(long slot) {
    return Bodies.of("slot", slot, "ballot", ballot, "commands", commands);
  }

  static Accepted of(Map<String, @Nullable Object> body) {
    return new Accepted(Bodies.number(body, "ballot"), Bodies.records(body, "commands"));
  }
}
