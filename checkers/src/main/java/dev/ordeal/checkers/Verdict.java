package dev.ordeal.checkers;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a history, with its anomalies and evidence.
 *
 * @param validity valid, unknown or invalid
 * @param anomalies the violations with their witnesses, data loss first; not empty if and only if
 *     the verdict is invalid
 * @param reason why the verdict is unknown, or a sentence on what was verified; may be empty
 * @param evidence the facts that support the verdict
 * @param stats statistics as plain data, such as search steps, operations or the linearization
 *     order
 * @param parts the verdicts that this one is composed of, by name
 * @param counts how often each anomaly occurred, by name, in the order of {@code anomalies}. A
 *     checker may keep fewer witnesses than it counts. The default for a name is "at least" the
 *     number of its witnesses.
 */
public record Verdict(
    Validity validity,
    List<Anomaly> anomalies,
    String reason,
    Evidence evidence,
    Map<String, @Nullable Object> stats,
    Map<String, Verdict> parts,
    Map<String, Count> counts) {

  /**
   * The three results of a check, from best to worst. A composed verdict has the worst of its
   * parts.
   */
  public enum Validity {
    /** The history satisfies the guarantee. */
    VALID,
    /** The checker could not decide, because its budget ran out or the evidence is insufficient. */
    UNKNOWN,
    /** The history violates the guarantee, and a witness proves it. */
    INVALID
  }

  /**
   * How often an anomaly occurred.
   *
   * @param number the number of affected things, such as elements, jobs, keys or reads
   * @param exact whether the checker counted all of them; otherwise the number is a lower bound
   */
  public record Count(long number, boolean exact) {
    /** Throws {@code IllegalArgumentException} if the number is not positive. */
    public Count {
      if (number < 1) {
        throw new IllegalArgumentException("number must be positive, but was " + number);
      }
    }

    /** Returns an exact count. */
    public static Count exactly(long number) {
      return new Count(number, true);
    }

    /** Returns a lower bound. */
    public static Count atLeast(long number) {
      return new Count(number, false);
    }

    /** Returns {@code 464} or {@code at least 3}. */
    @Override
    public String toString() {
      return (exact ? "" : "at least ") + number;
    }
  }

  /**
   * Creates a verdict, and sorts its anomalies by severity.
   *
   * @throws IllegalArgumentException if an invalid verdict has no anomaly, or any other has one
   */
  public Verdict {
    anomalies = Severity.ranked(anomalies);
    counts = completed(counts, anomalies);
    stats = Collections.unmodifiableMap(new LinkedHashMap<>(stats));
    parts = Collections.unmodifiableMap(new LinkedHashMap<>(parts));
    if ((validity == Validity.INVALID) == anomalies.isEmpty()) {
      throw new IllegalArgumentException(
          "a verdict must have anomalies if and only if it is INVALID, but was "
              + validity
              + " with "
              + anomalies.size()
              + " anomalies");
    }
  }

  /** Creates a verdict whose anomalies were not counted. */
  public Verdict(
      Validity validity,
      List<Anomaly> anomalies,
      String reason,
      Evidence evidence,
      Map<String, @Nullable Object> stats,
      Map<String, Verdict> parts) {
    this(validity, anomalies, reason, evidence, stats, parts, Map.of());
  }

  private static Map<String, Count> completed(Map<String, Count> given, List<Anomaly> anomalies) {
    var counts = new LinkedHashMap<String, Count>();
    for (Anomaly anomaly : anomalies) {
      counts.merge(anomaly.name(), Count.atLeast(1), (a, b) -> Count.atLeast(a.number() + 1));
    }
    counts.replaceAll(given::getOrDefault);
    return Collections.unmodifiableMap(counts);
  }

  /** Returns a valid verdict without evidence or statistics. */
  public static Verdict valid() {
    return new Verdict(Validity.VALID, List.of(), "", Evidence.none(), Map.of(), Map.of());
  }

  /** Returns a verdict that states that the checker could not decide, for the given reason. */
  public static Verdict unknown(String reason) {
    return new Verdict(Validity.UNKNOWN, List.of(), reason, Evidence.none(), Map.of(), Map.of());
  }

  /** Returns an invalid verdict with the given anomalies, or a valid one if the list is empty. */
  public static Verdict of(List<Anomaly> anomalies) {
    var validity = anomalies.isEmpty() ? Validity.VALID : Validity.INVALID;
    return new Verdict(validity, anomalies, "", Evidence.none(), Map.of(), Map.of());
  }

  /**
   * Combines named verdicts into one. It has the worst validity, all anomalies and all evidence of
   * the parts, and the reason of the first part with that validity unless all are valid.
   */
  public static Verdict compose(Map<String, Verdict> parts) {
    var validity = Validity.VALID;
    var anomalies = new ArrayList<Anomaly>();
    var evidence = Evidence.none();
    var counts = new LinkedHashMap<String, Count>();
    String reason = "";
    for (var part : parts.entrySet()) {
      Verdict verdict = part.getValue();
      anomalies.addAll(verdict.anomalies());
      verdict.counts().forEach((name, count) -> counts.merge(name, count, Verdict::overlapping));
      evidence = evidence.and(verdict.evidence());
      if (verdict.validity().compareTo(validity) > 0) {
        validity = verdict.validity();
        reason = verdict.reason().isEmpty() ? "" : part.getKey() + ": " + verdict.reason();
      }
    }
    return new Verdict(validity, anomalies, reason, evidence, Map.of(), parts, counts);
  }

  /** Two checkers may have counted the same things, so their counts cannot be added. */
  static Count overlapping(Count one, Count other) {
    return Count.atLeast(Math.max(one.number(), other.number()));
  }

  /** Returns a copy of this verdict with the given evidence added. */
  public Verdict withEvidence(Evidence more) {
    return new Verdict(validity, anomalies, reason, evidence.and(more), stats, parts, counts);
  }

  /** Returns a copy of this verdict with its statistics replaced by the given ones. */
  public Verdict withStats(Map<String, ? extends @Nullable Object> newStats) {
    return new Verdict(
        validity, anomalies, reason, evidence, new LinkedHashMap<>(newStats), parts, counts);
  }

  /** Returns a copy with these counts by anomaly name; names without a witness are ignored. */
  public Verdict withCounts(Map<String, Count> newCounts) {
    return new Verdict(validity, anomalies, reason, evidence, stats, parts, newCounts);
  }
}
