package dev.ordeal.workloads;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.internal.run.configure.NoFaults;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Defect;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Runs trials on three idle nodes, n1 to n3, for tests whose clients compute the responses
 * themselves.
 */
final class Trio {
  private Trio() {}

  /** Runs a workload for one second without faults. */
  static Run run(Workload workload, Path store) {
    return Trial.named(workload.name())
        .faults(NoFaults.PLAN)
        .on(SimulatedBackend.of(3, name -> new LockNode(MemoryLock.withoutLease(Defect.NONE))))
        .workload(workload)
        .time(Duration.ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }
}
