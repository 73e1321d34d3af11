package dev.ordeal.harness.internal.run.execute;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Lease;
import dev.ordeal.checkers.internal.facts.RecordedFacts;
import dev.ordeal.checkers.internal.facts.RunFacts;
import dev.ordeal.checkers.internal.judge.Judge;
import dev.ordeal.harness.cluster.Cluster;
import dev.ordeal.harness.cluster.VirtualTime;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.internal.phases.WatchesFaults;
import dev.ordeal.harness.internal.run.configure.TrialSettings;
import dev.ordeal.harness.internal.run.execute.LoadDeadline.Extension;
import dev.ordeal.harness.internal.time.CpuShare;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.results.internal.environment.Daemons;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The phase in which the load and the faults run together. */
record MainPhase(TrialSettings settings, Cluster cluster, HistoryBuilder history, LoadWatch watch) {
  /**
   * A list of experiments keeps its own time once an operation has succeeded, and waits this long
   * for that.
   */
  private static final Duration FIRST_SUCCESS = Duration.ofSeconds(20);

  Generator generator() {
    boolean isList = settings.session().isPresent();
    Generator own = settings.workload().generator();
    var load = WatchesFaults.like(own, watch.watch(settings.load().applyTo(own))).onClients();
    var deadline =
        new LoadDeadline(
            isList ? Collections.max(List.of(settings.time(), FIRST_SUCCESS)) : settings.time(),
            this::review);
    var schedule =
        CrashesDuringHolds.of(settings.faults().schedule(cluster, settings.time()), keptLease());
    var faults = new IgnoringObservers(deadline.watch(schedule)).onNemesisHearingAll();
    var work =
        settings.faults().endsTrial()
            ? new UntilFaultsEnd(faults, load, false)
            : Generators.any(load, faults);
    boolean isReal = cluster.capability(VirtualTime.class).isEmpty();
    return (isReal && !settings.faults().kinds().isEmpty()) || isList
        ? deadline.limit(work)
        : work.timeLimit(settings.time());
  }

  /** Only a workload that sees the crashes can keep its lease across one. */
  private Optional<Lease> keptLease() {
    boolean seesCrashes = settings.workload().generator() instanceof WatchesFaults;
    return settings.workload().expected().lease().filter(any -> seesCrashes);
  }

  /** Finds out in the background whether the run needs more time to collect its evidence. */
  private CompletableFuture<Extension> review() {
    History soFar = history.build();
    return CompletableFuture.supplyAsync(
        () -> Extension.of(coverage(soFar).and(holds(soFar)), CpuShare::isBusy),
        task -> Daemons.start("ordeal-review", task));
  }

  /** Returns what the crashes have shown about a lock. A violation needs no further evidence. */
  private Evidence holds(History soFar) {
    return keptLease().isPresent() ? CrashesDuringHolds.evidence(soFar) : Evidence.none();
  }

  private Evidence coverage(History soFar) {
    var planned =
        new RecordedFacts(
            settings.faults().obligations(cluster),
            List.of(),
            List.of(),
            Map.of(),
            Optional.empty());
    return Judge.coverage(
        new RunFacts(
            settings.timeline(soFar),
            settings.workload().expected(),
            List.of(),
            Duration.ZERO,
            planned));
  }
}
