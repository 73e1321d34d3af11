package dev.ordeal.checkers.models;

import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Illegal;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Structure;

/**
 * A model of a lock that its holder may acquire again. It is free after as many releases as
 * acquires, and only the holder can release it.
 */
final class ReentrantMutex extends StandardModel<ReentrantMutex.Hold> {
  private static final OwnerAwareMutex PLAIN = new OwnerAwareMutex();
  private static final Hold FREE = new Hold(OwnerAwareMutex.FREE, 0);

  /** The holder, and the number of its acquires that it has not released. */
  record Hold(int owner, int depth) {}

  ReentrantMutex() {
    super(PLAIN.vocabulary().spokenBy("reentrant-mutex"), new Structure.None());
  }

  @Override
  public Hold initial() {
    return FREE;
  }

  @Override
  public boolean isAnonymous() {
    return false;
  }

  @Override
  public Step<Hold> step(Hold hold, Call call) {
    int depth = hold.depth + (call.f().equals("acquire") ? 1 : -1);
    if (hold.owner == call.process() && depth > 0 && knows(call.f())) {
      return Step.to(new Hold(hold.owner, depth));
    }
    Step<Integer> plain = PLAIN.step(hold.owner, call);
    return plain instanceof Illegal<Integer> rule
        ? Step.illegal(rule.name(), rule.because())
        : Step.to(depth == 0 ? FREE : new Hold(call.process(), depth));
  }
}
