package dev.ordeal.harness.internal.run.experiments;

import dev.ordeal.checkers.internal.experiments.Acceptance;
import dev.ordeal.checkers.internal.experiments.Exclusion;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.harness.cluster.internal.capabilities.Experiment;
import dev.ordeal.harness.cluster.internal.capabilities.LinkRequests;
import dev.ordeal.harness.internal.run.configure.ExperimentOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Translates the patterns that a trial has for the names of an earlier release, which named a
 * commit after only the last write of its transaction.
 *
 * @param byName the former names of each experiment of the list
 */
record FormerNames(Map<String, List<String>> byName) {
  static FormerNames of(List<? extends Experiment> list, List<LinkRequests.Request> requests) {
    var byName = new LinkedHashMap<String, List<String>>();
    for (Experiment one : list) {
      String name = one.name();
      byName.put(
          name,
          requests.stream()
              .filter(any -> name.endsWith(any.name()) || name.contains(any.name() + " to "))
              .flatMap(any -> any.formerNames().stream().map(old -> name.replace(any.name(), old)))
              .toList());
    }
    return new FormerNames(byName);
  }

  ExperimentOptions translate(ExperimentOptions options) {
    return options.with(
        options.acceptances().stream()
            .flatMap(
                one ->
                    current(one.experiments())
                        .map(names -> new Acceptance(names, one.symptom(), one.reason())))
            .toList(),
        translate(options.exclusions()));
  }

  Selection translate(Selection selection) {
    return new Selection(
        selection.only().flatMap(one -> current(one).findFirst()),
        selection.isQuick(),
        selection.shard(),
        translate(selection.exclusions()));
  }

  private List<Exclusion> translate(List<Exclusion> exclusions) {
    return exclusions.stream()
        .flatMap(one -> current(one.experiments()).map(names -> new Exclusion(names, one.reason())))
        .toList();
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
