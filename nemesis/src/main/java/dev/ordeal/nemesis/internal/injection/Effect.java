package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.checkers.internal.events.ProbeReport;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of injecting a fault: what was done, and whether it took effect.
 *
 * @param done what the injection did
 * @param probe whether the fault was confirmed
 */
public record Effect(Impact done, ProbeResult probe) {
  /** Returns the outcome of an injection that found no target. */
  public static Effect noTarget(Parameters parameters) {
    return noTarget(parameters, List.of());
  }

  /** Returns the outcome of an injection whose targets, if there are any, are all down. */
  public static Effect noTarget(Parameters parameters, List<String> down) {
    return noMatch(parameters.text(Parameters.TARGETS), down);
  }

  static Effect noMatch(String targets, List<String> down) {
    String why =
        down.isEmpty()
            ? ""
            : ": " + String.join(", ", down) + (down.size() == 1 ? " is down" : " are down");
    String failure = "no node matches '" + targets + "'" + why;
    return new Effect(Impact.noTarget(failure, down), new ProbeResult(false, ""));
  }

  /** Returns the result of the nemesis operation. */
  FaultResult result() {
    // Without a probe, the checker decides from the clients' failures.
    var report =
        done.caveats().contains(Caveat.EFFECT_UNVERIFIED)
            ? new ProbeReport(Optional.empty(), Optional.of(probe.observation()))
            : probe.report();
    return new FaultResult(done, done.failure().isPresent() ? ProbeReport.NONE : report);
  }
}
