package dev.ordeal.nemesis.internal.injection;

import dev.ordeal.nemesis.internal.evidence.ProbeResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What an injection did, and what was seen of it.
 *
 * @param done plain data, for the history
 * @param bite whether the fault was seen to bite
 */
public record Effect(Map<String, Object> done, ProbeResult bite) {

  /** Copies what was done, in its order. */
  public Effect {
    done = new LinkedHashMap<>(done);
  }

  /** There was nobody to hit. */
  public static Effect nobody(String what, Parameters parameters) {
    var done = new LinkedHashMap<String, Object>();
    done.put("failed", "nobody to " + what + ": " + parameters.text(Parameters.TARGETS));
    done.put("nodes", List.of());
    return new Effect(done, new ProbeResult(false, ""));
  }

  /** The value of the nemesis op's completion. */
  Map<String, Object> value() {
    var value = new LinkedHashMap<>(done);
    if (!done.containsKey("failed")) {
      // Without a probe, the checker decides from the clients' failures.
      if (!"effect".equals(done.get("unverified"))) {
        value.put("bit", bite.bit());
      }
      value.put("probe", bite.how());
    }
    return value;
  }
}
