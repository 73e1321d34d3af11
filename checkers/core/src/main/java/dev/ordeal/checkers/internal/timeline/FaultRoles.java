package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.EventCodec;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.history.History;
import java.util.Map;
import java.util.Set;

/** Specifies which nemesis functions inject a fault, and which heal which fault. */
interface FaultRoles {

  /** Returns whether this function injects a fault. */
  boolean begins(String f);

  /**
   * Returns whether this function heals the faults that the function {@code kind} injects. A
   * function may heal its own fault, as a restart does.
   */
  boolean ends(String f, String kind);

  /** Returns whether the nemesis op at this position heals all faults. */
  boolean endsAll(History history, int at);

  /**
   * Returns the position at which the nemesis operation that is invoked at this position was done;
   * negative if it never completed.
   */
  int done(History history, int invocation);

  /** Returns the nodes to which an invocation without an id is limited; empty if none are known. */
  default Set<String> nodes(History history, int invocation) {
    return Set.of();
  }

  /** Returns the roles of a plan, which maps each injecting function to the one that heals it. */
  static FaultRoles planned(Map<String, String> kinds) {
    return new FaultRoles() {
      @Override
      public boolean begins(String f) {
        return kinds.containsKey(f);
      }

      @Override
      public boolean ends(String f, String kind) {
        return f.equals(kinds.get(kind));
      }

      @Override
      public boolean endsAll(History history, int at) {
        return EventCodec.mayHold(history.f(at), HealAll.class);
      }

      @Override
      public int done(History history, int invocation) {
        return history.partner(invocation);
      }
    };
  }
}
