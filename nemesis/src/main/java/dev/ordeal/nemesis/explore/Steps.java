package dev.ordeal.nemesis.explore;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Timeline.Step;
import dev.ordeal.nemesis.internal.injection.Parameters;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Simpler forms of a step of a timeline. */
final class Steps {
  private Steps() {}

  /** Returns a step without triggers, whose times are in seconds. */
  static Step timed(double at, Fault fault, double lasting) {
    return Step.of(Draws.millis(at), fault, Draws.millis(lasting));
  }

  /** Returns a copy of the step with another start. */
  static Step at(Step step, Duration start) {
    return new Step(
        start,
        step.when(),
        step.delay(),
        step.fault(),
        step.lasting(),
        step.until(),
        step.isReplaced());
  }

  /**
   * Returns forms of the step that are easier to read, or affect fewer nodes. Each has fewer parts
   * or digits than the step, so that simplifying ends.
   */
  static List<Step> simpler(Step step) {
    var forms = new ArrayList<Step>();
    Fault fault = step.fault();
    forms.add(
        new Step(
            step.at(), step.when(), step.delay(), fault, step.lasting(), Optional.empty(), false));
    forms.add(
        new Step(
            step.at(),
            step.when(),
            Duration.ZERO,
            fault,
            step.lasting(),
            step.until(),
            step.isReplaced()));
    for (Fault smaller : fewerTargets(fault)) {
      forms.add(
          new Step(
              step.at(),
              step.when(),
              step.delay(),
              smaller,
              step.lasting(),
              step.until(),
              step.isReplaced()));
    }
    for (Duration length : List.of(rounded(step.lasting(), 1), rounded(step.lasting(), 3))) {
      if (isSimpler(length, step.lasting())) {
        forms.add(
            new Step(
                step.at(),
                step.when(),
                step.delay(),
                fault,
                length,
                step.until(),
                step.isReplaced()));
      }
    }
    for (Duration start :
        List.of(rounded(step.at(), 1), rounded(step.at(), 2), rounded(step.at(), 4))) {
      if (isSimpler(start, step.at())) {
        forms.add(at(step, start));
      }
    }
    forms.removeIf(step::equals);
    return forms;
  }

  private static List<Fault> fewerTargets(Fault fault) {
    var names = List.of(fault.aim().getOrDefault(Parameters.TARGETS, "").split(",", -1));
    var forms = new ArrayList<Fault>();
    for (int spared = 0; names.size() > 1 && spared < names.size(); spared++) {
      var fewer = new ArrayList<>(names);
      fewer.remove(spared);
      var aim = new LinkedHashMap<>(fault.aim());
      aim.put(Parameters.TARGETS, String.join(",", fewer));
      forms.add(new Fault(fault.inject(), fault.heal(), aim));
    }
    return forms;
  }

  /** Rounds a time to a number of significant digits. */
  static Duration rounded(Duration time, int digits) {
    return Duration.ofNanos(
        BigDecimal.valueOf(time.toNanos()).round(new MathContext(digits)).longValue());
  }

  private static boolean isSimpler(Duration time, Duration other) {
    return digits(time) < digits(other);
  }

  private static int digits(Duration time) {
    return BigDecimal.valueOf(time.toNanos()).stripTrailingZeros().precision();
  }
}
