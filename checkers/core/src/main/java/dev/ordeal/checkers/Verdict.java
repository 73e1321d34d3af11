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
 * @param anomalies the violations with their witnesses, data loss first. An invalid verdict has at
 *     least one, and other verdicts have none
 * @param reason why the verdict is unknown, or a sentence on what was verified; may be empty
 * @param evidence the facts that support the verdict
 * @param stats statistics as JSON-like data, such as search steps, operations or the linearization
 *     order
 * @param parts the verdicts that this one is composed of, by name
 * @param counts how often each anomaly occurred, by name, in the order of {@code anomalies}. A
 *     checker may keep fewer witnesses than it counts. If it gives no count for a name, the number
 *     of witnesses with that name is used as a lower bound.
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
   * The three possible results of a check, from best to worst. When verdicts are combined, the
   * worst result wins.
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

    /** Returns a count that states that an anomaly occurred exactly {@code number} times. */
    public static Count exactly(long number) {
      return new Count(number, true);
    }

    /** Returns a count that states that an anomaly occurred at least {@code number} times. */
    public static Count atLeast(long number) {
      return new Count(number, false);
    }

    /**
     * Returns this count as text, such as {@code 464} if it is exact, or {@code at least 3} if it
     * is a lower bound.
     */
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

  /**
   * Creates a verdict without explicit anomaly counts. The number of witnesses of each anomaly is
   * used as a lower bound.
   */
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

  /** Returns a verdict that states that the checker could not decide, with a coded cause. */
  public static Verdict unknown(Gap.Cause cause, String reason) {
    return unknown(cause, "", reason);
  }

  /** Returns an undecided verdict whose cause concerns a subject, such as an observer or a node. */
  public static Verdict unknown(Gap.Cause cause, String subject, String reason) {
    var causes = List.of(Gap.of(cause, subject, reason));
    return unknown(reason)
        .withEvidence(
            new Evidence(Map.of(), Map.of(), List.of(), List.of(), causes, Map.of(), List.of()));
  }

  /** Returns an invalid verdict with the given anomalies, or a valid one if the list is empty. */
  public static Verdict of(List<Anomaly> anomalies) {
    var validity = anomalies.isEmpty() ? Validity.VALID : Validity.INVALID;
    return new Verdict(validity, anomalies, "", Evidence.none(), Map.of(), Map.of());
  }

  /**
   * Combines named verdicts into one. The result has the worst validity of the parts, and all their
   * anomalies and evidence. Its reason is taken from the first part with that worst validity, and
   * is empty if all parts are valid.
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

  /**
   * Merges two checkers' counts of the same anomaly into a lower bound: the greater of the two. The
   * counts cannot be added, because both checkers may have counted the same occurrences.
   */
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

  /**
   * Returns a copy of this verdict that records how often each anomaly occurred. The map is keyed
   * by anomaly name, and names that are not among this verdict's anomalies are ignored.
   */
  public Verdict withCounts(Map<String, Count> newCounts) {
    return new Verdict(validity, anomalies, reason, evidence, stats, parts, newCounts);
  }
}
