package dev.ordeal.systems.bench;

import static dev.ordeal.nemesis.Fault.leave;
import static dev.ordeal.nemesis.Targets.one;
import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.Clusters;
import dev.ordeal.systems.Systems;
import dev.ordeal.systems.ring.RingTrials;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.util.Map;

/**
 * Measures the CPU time and heap usage of a simulated trial of {@code ring-atomic} while members
 * leave and rejoin. Each argument is a number of nodes.
 */
public final class LargeRingBench {
  private LargeRingBench() {}

  public static void main(String[] sizes) throws Exception {
    RunStore store = RunStore.at(Files.createTempDirectory("ordeal-bench"));
    for (String size : sizes) {
      measure(store, Integer.parseInt(size));
    }
  }

  private static void measure(RunStore store, int nodes) {
    var ring = Clusters.simulated(nodes, Systems.named("ring-atomic", Map.of()));
    var churn = leave(one()).every(ofSeconds(2)).lasting(ofSeconds(1));
    Trial trial = Trial.named("ring-" + nodes).store(store).seed(1).quiet();
    long begin = cpuNanos();
    Run run = RingTrials.atomic(trial.on(RingTrials.changingMeanwhile(ring)), churn).run();
    double seconds = (cpuNanos() - begin) / 1e9;
    if (run.outcome() != Outcome.VALID) {
      System.out.println(run.text());
    }
    var heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    System.out.printf(
        "%,5d nodes: %s, %,d ops, %.1f s of CPU, %,d MB%n",
        nodes, run.outcome().word(), run.history().size(), seconds, heap.getUsed() >> 20);
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
