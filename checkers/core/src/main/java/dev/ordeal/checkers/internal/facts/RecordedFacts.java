package dev.ordeal.checkers.internal.facts;

import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Obligation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a run that neither its history nor its configuration contains. They are stored, so
 * that a recheck reaches the same verdict.
 *
 * @param declared the obligations that follow from the topology, listed before the first operation
 * @param waivers the codes of the findings that the user accepts
 * @param omissions one sentence for each part of the plan that does not apply to the cluster
 * @param measurements what was measured on the running cluster, as plain data by name
 * @param interruption why the run ended early, if it did
 */
public record RecordedFacts(
    List<Obligation> declared,
    List<String> waivers,
    List<String> omissions,
    Map<String, @Nullable Object> measurements,
    Optional<Gap> interruption) {
  /** The facts of a run that recorded only its history. */
  public static final RecordedFacts NONE =
      new RecordedFacts(List.of(), List.of(), List.of(), Map.of(), Optional.empty());

  /** Copies the collections. */
  public RecordedFacts {
    declared = List.copyOf(declared);
    waivers = List.copyOf(waivers);
    omissions = List.copyOf(omissions);
    measurements = Collections.unmodifiableMap(new LinkedHashMap<>(measurements));
  }

  /** Returns a copy with one more measurement. */
  public RecordedFacts with(String name, Object measurement) {
    var all = new LinkedHashMap<String, @Nullable Object>(measurements);
    all.put(name, measurement);
    return new RecordedFacts(declared, waivers, omissions, all, interruption);
  }

  /** Returns a copy for a run that ended early. An earlier reason is kept. */
  public RecordedFacts interruptedBy(Gap reason) {
    return new RecordedFacts(
        declared, waivers, omissions, measurements, Optional.of(interruption.orElse(reason)));
  }

  /** Returns a copy with further waivers. */
  public RecordedFacts waiving(List<String> codes) {
    var all = Stream.concat(waivers.stream(), codes.stream()).toList();
    return new RecordedFacts(declared, all, omissions, measurements, interruption);
  }
}
