package dev.ordeal.benchmark.clusters;

import static java.time.Duration.ofSeconds;

import dev.ordeal.benchmark.Build;
import dev.ordeal.benchmark.Case;
import dev.ordeal.benchmark.Fixture;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import java.util.Set;

/** The cases of SOFAJRaft, which share one program. */
final class JRaftCases {
  private static final String CORE = "com.alipay.sofa:jraft-core:";

  private JRaftCases() {}

  /** If a node's first attempt to connect times out, so do all its later vote requests. */
  static Case noElection() {
    return new Case("jraft-834", "SOFAJRaft", "sofastack/sofa-jraft/issues/834")
        .buggy(CORE + "1.3.10")
        .fixed(CORE + "1.3.10.bugfix_2")
        .application("clusters.JRaftMap", Fixture.LOGGING)
        .cluster((trial, build) -> define(trial, stack(build).packets()))
        .survivesLossOf(1)
        // Which peer a node tries first varies, so all are unreachable.
        .plan(
            60,
            """
            timeline [
              at 1 s: partition everybody, for 48 s
              at 10 s: kill all, for 1 s
            ]\
            """)
        .availability(run -> run.unavailableAtMost(ofSeconds(65)))
        .cause(
            Set.of("no-progress", "unavailable"),
            "Vote to \\S+ error: .*Invoke timeout when invoke with callback");
  }

  /** A follower that receives a request to install a snapshot twice never installs one again. */
  static Case repeatedSnapshot() {
    return new Case("jraft-605", "SOFAJRaft", "sofastack/sofa-jraft/issues/605")
        .buggy(CORE + "1.3.7")
        .fixed(CORE + "1.3.8")
        .application("clusters.JRaftMap", Fixture.LOGGING)
        .cluster((trial, build) -> define(trial, stack(build)))
        .survivesLossOf(1)
        // The latency prolongs the download, and a disconnect makes the leader retry.
        .plan(
            70,
            """
            phases [calm 12 s]; then kill jraft-3, once for 12 s; \
            and slow jraft-3->rest 500 ms, once for 62 s; \
            and whenever jraft-3 logs "received InstallSnapshotRequest": \
            disconnect rest->jraft-3, once for 100 ms\
            """)
        .availability(run -> run.recoversWithin(ofSeconds(15)))
        .cause(Set.of("no-progress", "unavailable"), "interrupted by retry install");
  }

  private static Trial define(Trial trial, Stack stack) {
    return trial.on(stack).workload(Replicas.registers());
  }

  private static Stack stack(Build build) {
    var program =
        build
            .java("app.clusters.JRaftMap")
            .flags("-Dsofa.middleware.log.disable=true", "-Djava.io.tmpdir=.", "-Duser.home=.")
            .flags("--add-opens=java.base/java.lang=ALL-UNNAMED");
    return Stack.of(
        Replicas.of("jraft", 3, program)
            .arguments("${host}", "${peer.port}", "${peer.advertised.address}")
            .arguments(
                "${jraft-1.peer.advertised.address},${jraft-2.peer.advertised.address},"
                    + "${jraft-3.peer.advertised.address}"));
  }
}
