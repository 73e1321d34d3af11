package dev.ordeal.systems.paxos;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.replicated.Majority;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Phase 1 of Multi-Paxos, run for all slots at once (Paxos Made Simple, section 3). A majority
 * promises to accept no lower ballot, and reports the values that it has accepted.
 */
final class Candidacy {
  private final long ballot;
  private final TreeMap<Long, Accepted> greatest = new TreeMap<>();
  private final Set<String> promised = new HashSet<>();

  Candidacy(long ballot) {
    this.ballot = ballot;
  }

  long ballot() {
    return ballot;
  }

  /** Returns the prepare request that asks an acceptor for all slots from the given one. */
  Map<String, @Nullable Object> prepare(long from) {
    return Bodies.of("type", "prepare", "ballot", ballot, "from", from);
  }

  /**
   * Records the slots that an acceptor reported. Its promise counts only when {@code whole} is
   * true, meaning that it has reported all of them.
   */
  void promised(String acceptor, List<Map<String, @Nullable Object>> slots, boolean whole) {
    for (Map<String, @Nullable Object> slot : slots) {
      Accepted accepted = Accepted.of(slot);
      greatest.merge(
          Bodies.number(slot, "slot"),
          accepted,
          (one, other) -> one.ballot() >= other.ballot() ? one : other);
    }
    if (whole) {
      promised.add(acceptor);
    }
  }

  boolean isElected(Collection<String> nodes) {
    return Majority.isIn(promised, nodes);
  }

  /** Returns the number of acceptors that have promised. */
  int votes() {
    return promised.size();
  }

  /** Returns the last slot for which a value may have been chosen, or 0 if there is none. */
  long last() {
    return greatest.isEmpty() ? 0 : greatest.lastKey();
  }

  /**
   * Returns the value that must be proposed for a slot: the one accepted in the highest ballot,
   * because it may already be chosen (Paxos Made Simple, section 2.2, P2c). If none was accepted,
   * none is chosen, and a no-op fills the gap.
   */
  List<Map<String, @Nullable Object>> value(long slot) {
    Accepted accepted = greatest.get(slot);
    return accepted == null ? List.of() : accepted.commands();
  }
}
