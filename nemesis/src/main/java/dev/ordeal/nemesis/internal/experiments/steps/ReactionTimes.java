package dev.ordeal.nemesis.internal.experiments.steps;

import dev.ordeal.harness.internal.run.configure.ExperimentOptions.Declared;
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
  private final boolean isTimeLimited;
  private final Map<String, Optional<Duration>> measured = new ConcurrentHashMap<>();

  /**
   * Begins without a measurement.
   *
   * @param isTimeLimited whether the trial's time caps the list
   */
  public ReactionTimes(Declared declared, boolean isTimeLimited) {
    this.declared = declared;
    this.isTimeLimited = isTimeLimited;
  }

  /** Returns those of a list that is a part of another plan. */
  static ReactionTimes nested() {
    return new ReactionTimes(Declared.NOTHING, true);
  }

  /** Returns whether another node must replace a lost leader. */
  public boolean expectsFailover() {
    return declared.failsOver();
  }

  /** Returns whether an experiment may run only to measure, which can take a minute. */
  public boolean needsMeasurement() {
    return declared.equals(Declared.NOTHING) && !isTimeLimited;
  }

  /** Records the result of a measurement, unless the service already has a time. */
  public void record(String service, Optional<Duration> time) {
    measured.merge(service, time, (earlier, later) -> earlier.or(() -> later));
  }

  /**
   * Returns whether a service has neither a declaration nor a measurement, even one without a
   * result.
   */
  public boolean isUnmeasured(String service) {
    return declared.equals(Declared.NOTHING) && !measured.containsKey(service);
  }

  /** Returns the reaction time of a service, if it is known. */
  public Optional<Duration> of(String service) {
    return declared.time().or(() -> measured.getOrDefault(service, Optional.empty()));
  }
}
