package dev.ordeal.workloads.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.audit.CheckerAudit;
import dev.ordeal.checkers.internal.custom.Composite;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.history.History;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.workloads.conformance.Entry.Bug;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Runs one {@link Entry} of the conformance suite with many seeds, and compares each verdict with
 * the reference service's own record of whether it violated its guarantee.
 */
final class Conformance {
  private static final double REQUIRED = 0.95;

  /** A bug that quirks mask in most runs would test nothing. */
  private static final double OBSERVABLE = 0.1;

  /** A few runs cannot show whether a miss is rare, so a miss enlarges the sample to this size. */
  private static final int SAMPLE = 40;

  private static final int SHOWN = 2;

  private final Entry entry;
  private final Path store;

  /** A run, and whether a client could have observed a violation in it. */
  private record Result(
      String label, Outcome outcome, String anomaly, boolean isViolated, String text) {}

  Conformance(Entry entry, Path store) {
    this.entry = entry;
    this.store = store;
  }

  /**
   * Asserts that the correct service is never INVALID, and is VALID with at least 95 % of the
   * seeds.
   */
  void checkCorrect(LongStream seeds) {
    var results = new ArrayList<Result>();
    long last = 0;
    for (long seed : seeds.toArray()) {
      results.add(run(seed, Set.of()));
      last = seed;
    }
    while (results.size() < SAMPLE
        && results.stream().anyMatch(one -> one.outcome != Outcome.VALID)) {
      results.add(run(++last, Set.of()));
    }
    var misses = results.stream().filter(one -> one.outcome != Outcome.VALID).toList();
    System.out.printf(
        "%s, correct: %d of %d VALID%n", entry, results.size() - misses.size(), results.size());
    assertNone(
        "the reference service is not correct",
        results.stream().filter(Result::isViolated).toList());
    assertNone(
        "false alarm", misses.stream().filter(one -> one.outcome == Outcome.INVALID).toList());
    assertRare("not VALID", misses, results.size());
  }

  /**
   * Asserts that an observable violation is never VALID, and is reported as the right anomaly with
   * at least 95 % of the seeds. If none of the runs has an observable violation, up to 20 seeds are
   * tried.
   */
  void checkBuggy(Bug bug, long firstSeed, int runs) {
    var violations = new ArrayList<Result>();
    int tried = 0;
    Predicate<Result> isMiss = one -> !bug.anomalies().contains(one.anomaly);
    while (tried < runs
        || (violations.isEmpty() && tried < 20)
        || (violations.stream().anyMatch(isMiss) && tried < SAMPLE)) {
      Result result = run(firstSeed + tried++, Set.of(bug.trait()));
      if (result.isViolated) {
        violations.add(result);
      }
    }
    var misses = violations.stream().filter(isMiss).toList();
    System.out.printf(
        "%s, %s: %d of %d observable violations reported, in %d runs%n",
        entry, bug.trait(), violations.size() - misses.size(), violations.size(), tried);
    assertNone(
        "false pass", violations.stream().filter(one -> one.outcome == Outcome.VALID).toList());
    assertRare("not reported as " + bug.anomalies(), misses, violations.size());
    assertThat(violations.size())
        .as("%s, %s: runs with an observable violation", entry, bug.trait())
        .isGreaterThanOrEqualTo(Math.max(1, (int) (OBSERVABLE * runs)));
  }

  private static void assertRare(String what, List<Result> misses, int total) {
    if (total - misses.size() < REQUIRED * total) {
      assertNone(what, misses);
    }
  }

  private static void assertNone(String what, List<Result> wrong) {
    if (!wrong.isEmpty()) {
      var text = new StringBuilder("%s in %d runs".formatted(what, wrong.size()));
      wrong.stream()
          .limit(SHOWN)
          .forEach(one -> text.append("\n").append(one.label).append("\n").append(one.text));
      throw new AssertionError(text);
    }
  }

  /** Runs on a new thread: the services throw often, and JUnit's deep stack makes that slow. */
  private Result run(long seed, Set<Enum<?>> bugs) {
    return CompletableFuture.supplyAsync(
            () -> runHere(seed, bugs), task -> new Thread(task).start())
        .join();
  }

  /** A trial that is ready to run, and what it consists of. */
  record Prepared(Trial trial, Workload workload, Testbed testbed, String label) {}

  Prepared prepare(long seed, Set<Enum<?>> bugs) {
    var random = new SplittableRandom(seed);
    var traits = new LinkedHashSet<>(bugs);
    entry.quirks().stream().filter(any -> random.nextBoolean()).forEach(traits::add);
    var testbed =
        new Testbed(random, entry.nodes().get(random.nextInt(entry.nodes().size())), traits);
    Workload workload = entry.workload().apply(testbed);
    Trial trial =
        Trial.named(workload.name())
            .on(testbed.cluster)
            .workload(workload)
            .faults(testbed.outage())
            .time(Testbed.TIME)
            .seed(seed)
            .store(RunStore.at(store).withoutReports())
            .quiet();
    // Only a slow recovery needs more than the default recovery time, which is extensible.
    if (testbed.has(Quirk.SLOW_RECOVERY) || seed % 2 == 1) {
      trial = trial.recovery(Testbed.RECOVERY);
    }
    String label = "%s, seed %d, %s on %s".formatted(entry, seed, traits, testbed.nodes());
    return new Prepared(entry.trial().apply(testbed, trial), workload, testbed, label);
  }

  private Result runHere(long seed, Set<Enum<?>> bugs) {
    Prepared prepared = prepare(seed, bugs);
    Run run = prepared.trial().run();
    var anomalies = run.verdict().anomalies();
    if (bugs.isEmpty() && run.outcome() == Outcome.VALID) {
      assertConfirmed(prepared.workload().checker(), run.history(), prepared.label());
    }
    delete(run.directory());
    String first = anomalies.isEmpty() ? Entry.INCONCLUSIVE : anomalies.get(0).name();
    return new Result(
        prepared.label(), run.outcome(), first, prepared.testbed().isViolated(), run.text());
  }

  /**
   * Trials audit only custom checkers, so each built-in one is audited here as if it were custom.
   */
  private static void assertConfirmed(Checker builtIn, History history, String label) {
    if (builtIn instanceof Composite<?> whole) {
      whole
          .parts()
          .forEach((name, part) -> assertConfirmed((Checker) part, history, label + ", " + name));
    } else {
      Verdict audited = CheckerAudit.of(builtIn::check, history, Verdict.valid());
      assertThat(audited).as(label).isEqualTo(Verdict.valid());
    }
  }

  private static void delete(Path directory) {
    try (var files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
