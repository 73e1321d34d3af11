package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.interpreter.Interpreter;

/** Runs the final phase, and repeats it after each release that may have changed its result. */
record FinalPhases(Interpreter interpreter, StepChecks checks, Releases releases, Heal heal) {
  /** A further final heal. */
  interface Heal {
    /** Returns whether a node that serves clients has started. */
    boolean run() throws InterruptedException;
  }

  /** Runs the phase that follows a final heal, and returns the window of the last one. */
  FinalWindow run(boolean isServed) throws InterruptedException {
    TentativeFinalPhase phase = checks.finalPhase();
    // Polls would only use up the recovery time if no node that serves clients can start.
    if (!isServed) {
      return phase.window();
    }
    var watched =
        new WatchedCheck(
            phase, releases.watch(checks.timeout(), checks.now()), checks.pausesLoad());
    while (true) {
      interpreter.run(watched, () -> watched.isComplete() ? phase.window().deadline() : 0);
      var release = releases.after(watched, checks, true);
      if (release.isEmpty()) {
        return phase.window();
      }
      interpreter.run(Healing.awaited(release.get()));
      if (!releases.isExecuted()) {
        throw new IllegalStateException("the silent connections could not be ended");
      }
      if (!releases.mayContinue()) {
        return checks.pausesLoad() ? run(heal.run()) : phase.window();
      }
    }
  }

  /** Restarts the applications if a phase has ended in an accepted stall, and checks them again. */
  FinalWindow pastAcceptedStall(FinalWindow window, NodeWatch nodes) throws InterruptedException {
    var release = releases.afterAcceptedStall(window, checks, nodes::reopen);
    if (release.isPresent()) {
      interpreter.run(Healing.awaited(release.get()));
    }
    return releases.hasRestarted() ? run(heal.run()) : window;
  }
}
