package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The outcome of injecting a fault: what was done, and whether it took effect.
 *
 * @param done what the injection did, as plain data for the history
 * @param probe whether the fault was confirmed
 */
public record Effect(Map<String, Object> done, ProbeResult probe) {

  /** Copies the map, keeping its order. */
  public Effect {
    done = new LinkedHashMap<>(done);
  }

  /** Returns the outcome of an injection that found no target. */
  public static Effect noTarget(Parameters parameters) {
    return noTarget(parameters, List.of());
  }

  /** Returns the outcome of an injection whose targets, if there are any, are all down. */
  public static Effect noTarget(Parameters parameters, List<String> down) {
    String why =
        down.isEmpty()
            ? ""
            : ": " + String.join(", ", down) + (down.size() == 1 ? " is down" : " are down");
    var done = new LinkedHashMap<String, Object>();
    done.put("failed", "no node matches '" + parameters.text(Parameters.TARGETS) + "'" + why);
    done.put("nodes", List.of());
    if (!down.isEmpty()) {
      done.put("down", down);
    }
    return new Effect(done, new ProbeResult(false, ""));
  }

  /** Returns the value for the completion of the nemesis operation. */
  Map<String, Object> value() {
    var value = new LinkedHashMap<>(done);
    if (!done.containsKey("failed")) {
      // Without a probe, the checker decides from the clients' failures.
      if (!"effect".equals(done.get("unverified"))) {
        value.put("bit", probe.confirmed());
      }
      value.put("probe", probe.observation());
    }
    return value;
  }
}
