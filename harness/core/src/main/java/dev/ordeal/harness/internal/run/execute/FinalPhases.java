package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.internal.timeline.FinalWindow;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.Node;
import dev.ordeal.harness.cluster.Roles;
import dev.ordeal.harness.cluster.Services;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.internal.interpreter.Interpreter;
import dev.ordeal.harness.internal.run.configure.ListSession;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.supervision.ClientTimeout;
import java.util.List;

/** Runs the final phase, and repeats it after each release that may have changed its result. */
record FinalPhases(Interpreter interpreter, StepChecks checks, Releases releases, Heal heal) {
  /** A further final heal. */
  interface Heal {
    /** Returns whether a node that serves clients has started. */
    boolean run() throws InterruptedException;
  }

  /** Returns what a final heal records about its phase. */
  static FinalHeal settings(TrialSettings settings, Cluster cluster) {
    var names = Roles.serving(cluster).stream().map(Node::name).toList();
    var standbys =
        settings
            .standbys()
            .map(all ->
                all.stream().flatMap(name -> Services.nodesNamed(cluster, name).stream()).toList());
    if (!names.containsAll(standbys.orElse(List.of()))) {
      throw new SetupFailure(
          "standbys must be among the nodes that serve clients, %s, but were %s"
              .formatted(names, standbys.orElseThrow()));
    }
    var timeout = ClientTimeout.of(cluster);
    var cap = Thresholds.DEFAULT_CAP.plus(timeout).minus(Thresholds.LONGEST_TIMEOUT);
    var session = settings.session();
    if (settings.hasDeadline() && session.isPresent()) {
      // The plan, not the user, chooses how much backlog an outage leaves, so the time that is set
      // limits only how long the system may make no progress.
      timeout = settings.recovery();
      cap = timeout.plus(Thresholds.DEFAULT_CAP);
    } else if (settings.hasDeadline()) {
      cap = settings.recovery();
    }
    return new FinalHeal(
        settings.concurrency() < names.size() ? List.of() : names,
        settings.recovery(),
        cap,
        timeout,
        standbys,
        session.map(ListSession::knownSymptoms).orElse(List.of()));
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
