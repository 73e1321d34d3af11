package dev.ordeal.checkers.internal.experiments;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.internal.catalogue.AnomalyCatalogue;
import dev.ordeal.checkers.internal.events.Observers;

/**
 * What a failure looks like. Failures with the same symptom probably have the same cause.
 *
 * @param observer the observer that shows the anomaly; empty if none does
 */
public record Symptom(String anomaly, String observer) {
  private static final String IN = " in ";

  /** Returns the symptom of an anomaly. */
  public static Symptom of(Anomaly anomaly) {
    String f = anomaly.breaks().f();
    return new Symptom(
        anomaly.name(), Observers.isObservation(f) ? f.substring(f.indexOf(':') + 1) : "");
  }

  /** Parses a {@link #text}. */
  public static Symptom parse(String text) {
    String[] parts = text.strip().split(IN, 2);
    return new Symptom(parts[0], parts.length > 1 ? parts[1] : "");
  }

  /** Returns a text such as {@code partial-effect in shipments}. */
  public String text() {
    return observer.isEmpty() ? anomaly : anomaly + IN + observer;
  }

  /** Returns whether one of Ordeal's own checkers reports an anomaly of this name. */
  public boolean isBuiltIn() {
    return AnomalyCatalogue.ENTRIES.containsKey(anomaly);
  }

  /** Returns whether an anomaly has this symptom, for any observer if this names none. */
  public boolean covers(Anomaly found) {
    return observer.isEmpty() ? anomaly.equals(found.name()) : equals(of(found));
  }
}
