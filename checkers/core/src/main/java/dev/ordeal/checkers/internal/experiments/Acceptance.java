package dev.ordeal.checkers.internal.experiments;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.names.NamePattern;

/** A known failure that does not fail the trial. */
public record Acceptance(NamePattern experiments, Symptom symptom, String reason) {
  /** Returns whether this accepts an anomaly of an experiment. */
  public boolean covers(String experiment, Anomaly anomaly) {
    return experiments.matches(experiment) && symptom.covers(anomaly);
  }
}
