package dev.ordeal.checkers.internal.recovery;

import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.internal.timeline.FaultTimeline;
import dev.ordeal.history.History;
import java.util.Map;

/** Computes from a history how available a system was while faults were active. */
public final class AvailabilityOf {
  private AvailabilityOf() {}

  /**
   * Returns the availability during each fault.
   *
   * @param faultKinds maps each nemesis function that injects a fault to the one that heals it
   */
  public static Availability history(History history, Map<String, String> faultKinds) {
    return history(history, faultKinds, Expectations.standard());
  }

  /**
   * Returns how many client operations were attempted and succeeded during each fault. If {@code
   * expected} does not require a function to succeed, only its successful operations are counted.
   */
  public static Availability history(
      History history, Map<String, String> faultKinds, Expectations expected) {
    return AvailabilityMeter.measure(FaultTimeline.of(history, faultKinds), expected.exempt());
  }
}
