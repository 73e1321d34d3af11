package dev.ordeal.nemesis.internal.experiments.planner;

import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.names.NamePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Translates the patterns that a trial has for the names of an earlier release.
 *
 * @param byName the former names of each experiment of the list
 */
public record FormerNames(Map<String, List<String>> byName) {
  /**
   * Returns the former names of some experiments.
   *
   * @param ofEvents the former names of each request that they may be named after
   */
  public static FormerNames of(List<Experiment> list, Map<String, List<String>> ofEvents) {
    var byName = new LinkedHashMap<String, List<String>>();
    for (Experiment one : list) {
      String name = one.name();
      byName.put(
          name,
          ofEvents.entrySet().stream()
              .filter(any -> name.endsWith(any.getKey()) || name.contains(any.getKey() + " to "))
              .flatMap(any -> any.getValue().stream().map(old -> name.replace(any.getKey(), old)))
              .toList());
    }
    return new FormerNames(byName);
  }

  /** Returns a selection whose patterns match the current names. */
  public Selection translate(Selection given) {
    return new Selection(
        given.only().flatMap(one -> current(one).findFirst()),
        given.isQuick(),
        given.shard(),
        given.exclusions().stream()
            .flatMap(
                one -> current(one.experiments()).map(names -> new Exclusion(names, one.reason())))
            .toList(),
        given.acceptances().stream()
            .flatMap(one ->
                current(one.experiments())
                    .map(names -> new Acceptance(names, one.symptom(), one.reason())))
            .toList(),
        given.cap(),
        given.failsFast(),
        given.measuresReaction());
  }

  /** A pattern that matches a current name means only that. */
  private Stream<NamePattern> current(NamePattern pattern) {
    var renamed =
        byName.entrySet().stream()
            .filter(one -> one.getValue().stream().anyMatch(pattern::matches))
            .map(one -> new NamePattern(one.getKey()))
            .toList();
    return renamed.isEmpty() || byName.keySet().stream().anyMatch(pattern::matches)
        ? Stream.of(pattern)
        : renamed.stream();
  }
}
