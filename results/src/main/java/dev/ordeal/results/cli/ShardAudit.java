package dev.ordeal.results.cli;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Omission;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.experiments.ExperimentRow;
import dev.ordeal.checkers.internal.experiments.Shard;
import dev.ordeal.checkers.internal.judge.ExperimentJudge;
import dev.ordeal.checkers.internal.judge.Untested;
import dev.ordeal.checkers.internal.judge.UntestedGroup;
import dev.ordeal.results.NoSuchRunException;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.internal.store.StoredExperiments;
import dev.ordeal.results.report.internal.text.RowText;
import dev.ordeal.results.report.internal.text.Screen;
import dev.ordeal.results.report.internal.text.UntestedText;
import dev.ordeal.results.run.CorruptRunException;
import dev.ordeal.results.run.RunInfo;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the shards of one trial have together run its whole list of experiments. */
final class ShardAudit {
  private record Share(
      Path directory,
      RunInfo info,
      Shard shard,
      ExperimentJudge judge,
      boolean isFinished,
      StoredExperiments stored) {
    Untested.Share measured() {
      return new Untested.Share(
          judge.log(), judge.rows(), judge.verdict().evidence(), stored.facts());
    }
  }

  private final List<Share> shares;

  private ShardAudit(List<Share> shares) {
    this.shares = shares;
  }

  /** Returns an audit for each trial of which shards are among the merged runs of a store. */
  static List<ShardAudit> of(Set<Path> merged, RunStore store) {
    var byTrial =
        merged.stream()
            .sorted()
            .flatMap(run -> share(run).stream())
            .collect(
                Collectors.groupingBy(
                    one -> one.info().trial(), TreeMap::new, Collectors.toList()));
    return byTrial.values().stream()
        .map(given -> new ShardAudit(completed(given, merged, store)))
        .toList();
  }

  /**
   * Adds the shards that the store had before, so that they can be merged one by one. If it has
   * another run of a given shard, those of the other shards may belong to an earlier build too.
   */
  private static List<Share> completed(List<Share> given, Set<Path> merged, RunStore store) {
    Share first = given.get(0);
    var earlier =
        store.runs().stream()
            .filter(run ->
                Objects.equals(run.getParent(), first.directory().getParent())
                    && !merged.contains(run))
            .flatMap(run -> share(run).stream())
            .filter(one ->
                one.info().commit().equals(first.info().commit())
                    && one.shard().count() == first.shard().count())
            .toList();
    var shards = given.stream().map(Share::shard).toList();
    return earlier.stream().map(Share::shard).anyMatch(shards::contains)
        ? given
        : Stream.concat(given.stream(), earlier.stream()).toList();
  }

  private static Optional<Share> share(Path directory) {
    try {
      return StoredExperiments.in(directory)
          .flatMap(all ->
              all.log()
                  .shard()
                  .map(shard -> {
                    StoredRun run = StoredRun.open(directory);
                    return new Share(
                        directory,
                        run.info(),
                        shard,
                        all.judge(),
                        run.interruption().or(run::missing).isEmpty(),
                        all);
                  }));
    } catch (CorruptRunException | NoSuchRunException unreadable) {
      // The other shards report this one as missing.
      return Optional.empty();
    }
  }

  /** Returns the joint count of the results. */
  String summary() {
    var joint = new LinkedHashMap<String, ExperimentRow>();
    shares.forEach(one ->
        one.judge()
            .rows()
            .forEach(row ->
                joint.merge(
                    row.name(),
                    row,
                    BinaryOperator.maxBy(Comparator.comparing(ExperimentRow::status)))));
    var rows = List.copyOf(joint.values());
    return "%s: %s in %d of %d shards: %s"
        .formatted(
            shares.get(0).info().trial(),
            RowText.coverage(rows),
            shares.stream().map(Share::shard).distinct().count(),
            shares.get(0).shard().count(),
            RowText.counts(rows));
  }

  /** Returns what no shard has tested, as escaped lines. */
  String untested() {
    var all = shares.stream().map(Share::measured).toList();
    var screen = new Screen();
    UntestedText.addTo(screen, UntestedGroup.actionable(Untested.in(all)), true);
    return screen.text();
  }

  /** Returns why the shards do not add up to one run of the list. */
  List<String> problems() {
    var counts = shares.stream().map(one -> one.shard().count()).distinct().sorted().toList();
    if (counts.size() > 1) {
      return List.of("the jobs disagree on the number of shards: " + counts);
    }
    var problems = new ArrayList<String>();
    int next = 1;
    var byIndex =
        shares.stream()
            .collect(
                Collectors.groupingBy(
                    one -> one.shard().index(), TreeMap::new, Collectors.toList()));
    for (List<Share> alike : byIndex.values()) {
      Shard shard = alike.get(0).shard();
      missing(next, shard.index() - 1, shard.count()).ifPresent(problems::add);
      next = shard.index() + 1;
      if (alike.size() > 1) {
        problems.add(
            "shard %s is duplicated: %s"
                .formatted(shard.text(), alike.stream().map(Share::directory).toList()));
      } else if (!alike.get(0).isFinished()) {
        problems.add(
            "shard %s is incomplete: %s".formatted(shard.text(), alike.get(0).directory()));
      }
    }
    missing(next, counts.get(0), counts.get(0)).ifPresent(problems::add);
    return problems.isEmpty() ? dropped() : problems;
  }

  private static Optional<String> missing(int from, int to, int count) {
    return from > to
        ? Optional.empty()
        : Optional.of(
            from == to
                ? "shard %d/%d is missing".formatted(from, count)
                : "shards %d/%d to %d/%d are missing".formatted(from, count, to, count));
  }

  /** Each shard discovers its own list, so one may lack an experiment that is in its share. */
  private List<String> dropped() {
    var left = new LinkedHashSet<String>();
    var settled = new HashSet<String>();
    for (Share one : shares) {
      one.judge().rows().stream()
          .filter(row -> row.attempt().isPresent())
          .forEach(row -> settled.add(row.name()));
      for (var entry : one.judge().log().entries()) {
        entry
            .omission()
            .map(Omission::reason)
            .filter(reason -> reason != Reason.STOPPED)
            .ifPresent(reason -> (reason == Reason.OTHER_SHARD ? left : settled).add(entry.name()));
      }
    }
    left.removeAll(settled);
    return left.stream()
        .map(name -> "\"" + name + "\" was left to a shard that did not run it")
        .toList();
  }
}
