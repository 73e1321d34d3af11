package dev.ordeal.checkers.internal.timeline;

import dev.ordeal.checkers.internal.events.FaultTargets;
import dev.ordeal.checkers.internal.events.Impact;
import dev.ordeal.checkers.internal.events.Impact.Caveat;
import dev.ordeal.checkers.internal.events.InjectionId;
import dev.ordeal.checkers.internal.events.ProbeReason;
import dev.ordeal.checkers.internal.events.ProbeReport;
import dev.ordeal.checkers.internal.events.RunEvent.FaultRequest;
import dev.ordeal.checkers.internal.events.RunEvent.FaultResult;
import dev.ordeal.checkers.timeline.FaultTrait;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Optional;

/**
 * One fault that the nemesis applied. It may be active from {@code began} to {@code healed}, and is
 * certainly active from {@code applied} to {@code healing}.
 *
 * @param request the injection as the plan requested it
 * @param result what the injection did
 * @param planned the scheduled time of the injection, in nanoseconds since the trial began
 * @param began the invocation of the injection
 * @param applied the completion of the injection
 * @param healing the first attempt to heal the fault, but not before {@code applied}
 * @param healed the completion of the heal that succeeded
 * @param healLateness how long after its scheduled time the first heal began
 * @param injection the op at {@code applied}
 */
public record AppliedFault(
    FaultRequest request,
    FaultResult result,
    long planned,
    Moment began,
    Moment applied,
    Moment healing,
    Moment healed,
    Duration healLateness,
    FaultTargets targets,
    Probe probe,
    Op injection) {
  /** Returns the nemesis function that injected the fault, such as {@code partition}. */
  public String kind() {
    return request.f();
  }

  /** Returns the fault's name in the plan; empty if it has none. */
  public InjectionId id() {
    return request.id();
  }

  /** Returns what the injection did. */
  public Impact impact() {
    return result.impact();
  }

  /** Returns whether the injection reported a caveat. */
  public boolean has(Caveat caveat) {
    return impact().caveats().contains(caveat);
  }

  /** Returns whether it has a trait, by its kind or as a custom fault declares. */
  public boolean has(FaultTrait trait) {
    return FaultTraits.has(kind(), impact().parameters(), trait);
  }

  /** Returns whether a probe saw it take effect. */
  public boolean isConfirmed() {
    return probe.result() == Probe.Result.CONFIRMED;
  }

  /** Returns when a probe confirmed it, or {@link Moment#NEVER}. */
  public Moment confirmed() {
    return isConfirmed() ? probe.reported() : Moment.NEVER;
  }

  /** Returns whether it was probed, and no probe saw an effect. */
  public boolean isIneffective() {
    return probe.result() == Probe.Result.UNCONFIRMED;
  }

  /** Returns whether it had no effect because it rejects writes, and the system only read. */
  public boolean metOnlyReads() {
    return isIneffective() && probe.reason() == ProbeReason.ONLY_READS;
  }

  /** Returns whether it was to damage files, and a probe has found those of a node unchanged. */
  public boolean leftFilesIntact(String node) {
    return has(FaultTrait.LEAVES_DAMAGE)
        && (isIneffective() || ProbeReason.namesIntact(probe.observation(), node));
  }

  /** Returns whether a heal succeeded. */
  public boolean isHealed() {
    return healed.happened();
  }

  /** Returns whether it makes a node lose its memory, and perhaps data on disk too. */
  public boolean isCrash() {
    return has(FaultTrait.ENDS_PROCESS);
  }

  /** Returns whether its random shape could have selected the link between two nodes. */
  public boolean maySelect(String one, String other) {
    return !targets.links().isEmpty() && impact().maySelect(one, other);
  }

  /** Returns whether it can make a node lose data on disk. */
  public boolean losesDiskData() {
    return has(FaultTrait.LOSES_DATA) && !has(Caveat.APPLIED_AS_KILL);
  }

  /** Returns whether it may have been active between two times, both inclusive. */
  public boolean overlaps(long from, long to) {
    return began.time() <= to && healed.time() >= from;
  }

  /**
   * Returns whether this is the hold with which an experiment has caught work for a later fault.
   */
  public boolean prepares(AppliedFault later) {
    long time = later.began.time();
    return id().isOfExperiment()
        && kind().equals("hold")
        && !later.kind().equals(kind())
        && overlaps(time, time);
  }

  /** Returns how late its injection or its heal began, whichever was later. */
  public Duration lateness() {
    var injected = Duration.ofNanos(began.time() - planned);
    return injected.compareTo(healLateness) > 0 ? injected : healLateness;
  }

  /** Returns this fault after an attempt to heal it. Only the first attempt counts. */
  AppliedFault healingFrom(Moment attempt, Duration lateness) {
    Moment from = attempt.position() < applied.position() ? applied : attempt;
    return healing.happened() ? this : with(from, healed, lateness, probe);
  }

  /** Returns this fault after a heal that succeeded. */
  AppliedFault healedAt(Moment end, ProbeReport report) {
    Moment at = end.position() < applied.position() ? applied : end;
    return with(healing, at, healLateness, probe.then(report, at));
  }

  AppliedFault probed(Probe seen) {
    return with(healing, healed, healLateness, seen);
  }

  private AppliedFault with(Moment from, Moment to, Duration lateness, Probe seen) {
    return new AppliedFault(
        request, result, planned, began, applied, from, to, lateness, targets, seen, injection);
  }

  /** Returns the point of a JVM at which the fault was injected, if there is one. */
  public Optional<String> point() {
    return result.point();
  }
}
