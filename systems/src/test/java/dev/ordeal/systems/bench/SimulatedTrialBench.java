package dev.ordeal.systems.bench;

import static java.time.Duration.ofSeconds;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.UnstoredRuns;
import dev.ordeal.harness.internal.Folders;
import dev.ordeal.results.RunStore;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.blocks.BlockTrials;
import dev.ordeal.systems.commit.CommitTrials;
import dev.ordeal.systems.lock.LockTrials;
import dev.ordeal.systems.raft.RaftTrials;
import dev.ordeal.systems.replicated.StoreTrials;
import dev.ordeal.systems.ring.RingTrials;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.zip.CRC32;

/**
 * Measures whole simulated runs (simulation, check and evidence) per CPU second of this process.
 *
 * <p>Arguments: {@code stored|unstored everything|turnover|shifts|short [SECONDS]}. The benchmark
 * repeats a round of fixed seeds, first to warm up and then to measure, each for the given CPU
 * time. It also prints a checksum of the histories and verdicts of a round, which an optimisation
 * must not change.
 */
public final class SimulatedTrialBench {
  private static final int SEEDS = 3;
  private static final int DEFAULT_SECONDS = 12;

  private SimulatedTrialBench() {}

  /** Runs the benchmark. */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length < 2 || !List.of("stored", "unstored").contains(arguments[0])) {
      throw new IllegalArgumentException(
          "expected: stored|unstored everything|turnover|shifts|short [SECONDS]");
    }
    int seconds = arguments.length > 2 ? Integer.parseInt(arguments[2]) : DEFAULT_SECONDS;
    Function<Trial, Run> runner = arguments[0].equals("stored") ? Trial::run : UnstoredRuns::run;
    Path root = Files.createTempDirectory("ordeal-bench");
    try {
      var base = Trial.named("bench").store(RunStore.at(root).withoutReports()).quiet();
      var round =
          trials(arguments[1], base).stream()
              .flatMap(trial -> LongStream.rangeClosed(1, SEEDS).mapToObj(trial::seed))
              .toList();
      long checksum = checksum(round, runner);
      var _ = rate(round, runner, seconds);
      System.out.printf(
          "%s %s: %.2f runs per CPU second; checksum %08x%n",
          arguments[0], arguments[1], rate(round, runner, seconds / 2.0), checksum);
    } finally {
      Folders.delete(root);
    }
  }

  private static List<Trial> trials(String name, Trial base) {
    var raft = Clusters.simulated("raft", RaftTrials.SNAPSHOTS_SOON);
    return switch (name) {
      case "everything" ->
          List.of(
              StoreTrials.everything(
                  base.on(RingTrials.changingMeanwhile(Clusters.unreliable(raft)))));
      case "turnover" -> List.of(StoreTrials.turnover(base.on(Clusters.unreliable(raft))));
      case "shifts" ->
          List.of(StoreTrials.shifts(base.on(Clusters.unreliable(Clusters.farApart(raft)))));
      case "short" -> shortTrials(base).stream().map(trial -> trial.time(ofSeconds(3))).toList();
      default ->
          throw new IllegalArgumentException(
              "there is no trial " + name + ": choose everything, turnover, shifts or short");
    };
  }

  /** Returns trials of several systems, with stores, locks, appends and bank transfers. */
  private static List<Trial> shortTrials(Trial base) {
    Function<String, Trial> of = system -> base.on(Clusters.simulatedUnreliable(system));
    var trials = new ArrayList<Trial>();
    trials.add(StoreTrials.turnover(of.apply("raft")));
    trials.add(StoreTrials.shifts(of.apply("paxos-log")));
    trials.add(LockTrials.everything(of.apply("lock-fenced")));
    trials.add(BlockTrials.everything(of.apply("blocks-together")));
    trials.addAll(CommitTrials.everything(of.apply("2pc-durable")));
    return trials;
  }

  /** Runs whole rounds for at least the given CPU time, and returns the runs per CPU second. */
  private static double rate(List<Trial> round, Function<Trial, Run> runner, double seconds) {
    double begin = cpuSeconds();
    int runs = 0;
    do {
      runs += round.stream().map(runner).map(Run::outcome).toList().size();
    } while (cpuSeconds() - begin < seconds);
    return runs / (cpuSeconds() - begin);
  }

  private static double cpuSeconds() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime()
        / 1e9;
  }

  private static long checksum(List<Trial> round, Function<Trial, Run> runner) {
    var sum = new CRC32();
    for (Trial trial : round) {
      Run run = runner.apply(trial);
      var parts = new ArrayList<Object>(run.history().stream().toList());
      var evidence = run.verdict().evidence();
      parts.addAll(
          List.of(
              run.outcome(),
              run.verdict().anomalies(),
              evidence.operations(),
              evidence.faults(),
              evidence.gaps(),
              evidence.notes()));
      parts.forEach(part -> sum.update(part.toString().getBytes(StandardCharsets.UTF_8)));
    }
    return sum.getValue();
  }
}
