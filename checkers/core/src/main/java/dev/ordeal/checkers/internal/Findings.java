package dev.ordeal.checkers.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.experiments.Symptom;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Collects the anomalies that one checker finds in a history. For each anomaly name and observer it
 * keeps only the first few witnesses, but counts all the distinct elements, jobs, keys or reads
 * that are affected.
 */
public final class Findings {
  private static final int DEFAULT_WITNESSES = 3;

  private final int witnesses;
  private final Map<String, Kind> byName = new LinkedHashMap<>();

  private record Kind(Set<Object> affected, Map<String, Map<Object, Anomaly>> keptByObserver) {}

  /** Creates a collector that keeps three witnesses of each name. */
  public Findings() {
    this(DEFAULT_WITNESSES);
  }

  /** Creates a collector that keeps this many witnesses of each name. */
  public Findings(int witnesses) {
    if (witnesses < 1) {
      throw new IllegalArgumentException("witnesses must be positive, but was " + witnesses);
    }
    this.witnesses = witnesses;
  }

  /**
   * Adds an anomaly.
   *
   * @param about the affected thing; equal things count once per anomaly name
   */
  public void add(Object about, Anomaly anomaly) {
    add(about, Symptom.of(anomaly), () -> anomaly);
  }

  /**
   * Adds an anomaly whose witness is built only if it is kept.
   *
   * @param about the affected thing; equal things count once per anomaly name
   * @throws IllegalArgumentException if the supplied anomaly has another name
   */
  public void add(Object about, String name, Supplier<Anomaly> anomaly) {
    add(about, new Symptom(name, ""), anomaly);
  }

  /** Adds an anomaly whose witness is built only if it is among the first of its symptom. */
  public void add(Object about, Symptom symptom, Supplier<Anomaly> anomaly) {
    String name = symptom.anomaly();
    Kind kind =
        byName.computeIfAbsent(name, any -> new Kind(new HashSet<>(), new LinkedHashMap<>()));
    var kept =
        kind.keptByObserver.computeIfAbsent(symptom.observer(), any -> new LinkedHashMap<>());
    kind.affected.add(about);
    if (kept.size() < witnesses && !kept.containsKey(about)) {
      Anomaly built = anomaly.get();
      if (!built.name().equals(name)) {
        throw new IllegalArgumentException(
            "the anomaly must be named " + name + ", but was named " + built.name());
      }
      kept.put(about, built);
    }
  }

  /** Returns a copy of a verdict whose counts say "at least", as some things were not checked. */
  public static Verdict asLowerBounds(Verdict verdict) {
    var bounds = new LinkedHashMap<>(verdict.counts());
    bounds.replaceAll((name, count) -> Verdict.Count.atLeast(count.number()));
    return verdict.withCounts(bounds);
  }

  /** Returns whether nothing was added. */
  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Returns an invalid verdict with the witnesses and exact counts, or a valid one if empty. */
  public Verdict verdict() {
    var anomalies = new ArrayList<Anomaly>();
    var counts = new LinkedHashMap<String, Verdict.Count>();
    byName.forEach((name, kind) -> {
      kind.keptByObserver.values().forEach(kept -> anomalies.addAll(kept.values()));
      counts.put(name, Verdict.Count.exactly(kind.affected.size()));
    });
    return Verdict.of(anomalies).withCounts(counts);
  }

  /** Returns a copy of a verdict with each anomaly changed, also those of its parts. */
  public static Verdict changed(Verdict verdict, UnaryOperator<Anomaly> change) {
    var parts = new LinkedHashMap<>(verdict.parts());
    parts.replaceAll((name, part) -> changed(part, change));
    return new Verdict(
        verdict.validity(),
        verdict.anomalies().stream().map(change).toList(),
        verdict.reason(),
        verdict.evidence(),
        verdict.stats(),
        parts,
        verdict.counts());
  }

  /** Returns a copy of a verdict with each op of its witnesses changed. */
  public static Verdict withOps(Verdict verdict, UnaryOperator<Op> change) {
    return changed(
        verdict,
        one ->
            new Anomaly(
                one.name(),
                one.because(),
                one.witness().stream().map(change).toList(),
                one.argument(),
                change.apply(one.breaks())));
  }
}
