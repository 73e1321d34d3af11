package dev.ordeal.workloads;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.Workload;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.results.RunStore;
import dev.ordeal.workloads.MemoryLock.Flaw;
import java.nio.file.Path;
import java.time.Duration;

/** Three nodes, n1 to n3, of which clients make up what they say. */
final class Trio {
  private Trio() {}

  /** A second of this workload, without faults. */
  static Run run(Workload workload, Path store) {
    return Trial.named(workload.name())
        .on(SimulatedBackend.of(3, name -> new LockNode(MemoryLock.withoutLease(Flaw.NONE))))
        .workload(workload)
        .time(Duration.ofSeconds(1))
        .seed(1)
        .store(RunStore.at(store).withoutReports())
        .quiet()
        .run();
  }
}
