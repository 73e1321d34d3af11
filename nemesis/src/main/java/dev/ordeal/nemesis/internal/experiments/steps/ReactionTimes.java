package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.checkers.internal.events.Goal;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Declared;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Tolerance;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long each cluster of a run takes until its other nodes do the work of a silent one. It is
 * declared, or measured once for all sessions and copies. Thread-safe.
 */
public final class ReactionTimes {
  private final Declared declared;
  private final boolean isNested;

  /** Empty for a service whose measurement has shown no reaction to outlast. */
  private final Map<String, Optional<Duration>> measured = new ConcurrentHashMap<>();

  /**
   * Begins without a measurement.
   *
   * @param isNested whether the list is a part of another plan, which cannot wait for a measurement
   *     that takes a minute
   */
  public ReactionTimes(Declared declared, boolean isNested) {
    this.declared = declared;
    this.isNested = isNested;
  }

  /** Returns what each cluster is declared to survive. */
  Optional<Tolerance> tolerance() {
    return declared.tolerance();
  }

  /** Returns whether another node must replace a lost leader. */
  boolean expectsFailover() {
    return declared.failsOver();
  }

  /** Returns whether an experiment may run only to measure. */
  boolean needsMeasurement() {
    return declared.needsMeasurement() && !isNested;
  }

  /** Returns false for a goal that a service is declared or measured not to have. */
  boolean asksFor(Goal goal, String service) {
    return switch (goal) {
      case REACTION -> of(service).isPresent() || (isUnmeasured(service) && !isNested);
      case SOLE_LEADER -> declared.needsMeasurement();
      case SUCCESSOR,
          POSSIBLE_SUCCESSOR,
          SERVICE,
          APPLICATION_SERVICE,
          APPLICATION_WORK,
          DEPOSED_CLIENTS,
          TAKEOVER,
          POSSIBLE_TAKEOVER ->
          expectsFailover();
      default -> true;
    };
  }

  /** Records the result of a measurement, unless the service already has a time. */
  void record(String service, Optional<Duration> time) {
    measured.merge(service, time, (earlier, later) -> earlier.or(() -> later));
  }

  /** Returns whether a service has neither a declaration nor a measurement. */
  boolean isUnmeasured(String service) {
    return declared.needsMeasurement() && !measured.containsKey(service);
  }

  /** Returns the reaction time of a service, if it is known. */
  Optional<Duration> of(String service) {
    return declared.time().or(() -> measured.getOrDefault(service, Optional.empty()));
  }
}
