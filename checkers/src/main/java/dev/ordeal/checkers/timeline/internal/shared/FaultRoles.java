package dev.ordeal.checkers.timeline.internal.shared;

import dev.ordeal.history.History;
import java.util.Map;

/** Which functions of a nemesis begin a fault, and which end which. */
interface FaultRoles {
  /** What the harness does at the end of every trial: it ends each fault that is still there. */
  String HEAL_ALL = "heal";

  /** Whether this function injects a fault. */
  boolean begins(String f);

  /**
   * Whether this function heals faults that the function {@code kind} injected; one may heal its
   * own, as a restart does.
   */
  boolean ends(String f, String kind);

  /** Whether what the nemesis did at this position healed all faults that there were. */
  boolean endsAll(History history, int at);

  /**
   * The position at which the nemesis had done what it began at this one, as it reported; negative
   * if that does not count, as it never did.
   */
  int done(History history, int invocation);

  /** Those of a plan, which names for each function that injects the one that heals it. */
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
        return history.f(at).equals(HEAL_ALL);
      }

      @Override
      public int done(History history, int invocation) {
        return history.partner(invocation);
      }
    };
  }
}
