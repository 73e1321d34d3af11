package dev.ordeal.benchmark.clusters;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.joining;

import dev.ordeal.benchmark.Build;
import dev.ordeal.benchmark.Case;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.cluster.services.Stack;
import java.util.Set;
import java.util.stream.IntStream;

/** The cases of jgroups-raft, which share one program. Both reports have five members. */
final class JGroupsRaftCases {
  private static final String LIBRARY = "org.jgroups:jgroups-raft:";

  private static final String STACK =
      """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="${host}" bind_port="${peer.port}" port_range="0" sock_conn_timeout="100"/>
        <TCPPING port_range="0" initial_hosts="%s"/>
        <MERGE3 max_interval="2000" min_interval="1000"/>
        <FD_ALL3 timeout="3000" interval="500"/>
        <VERIFY_SUSPECT timeout="500"/>
        <pbcast.NAKACK2 use_mcast_xmit="false"/>
        <UNICAST3/>
        <pbcast.STABLE/>
        <raft.NO_DUPES/>
        <pbcast.GMS print_local_addr="false" join_timeout="1000"/>
        <FRAG4/>
        <raft.%s level="debug"/>
        <raft.RAFT members="raft-1,raft-2,raft-3,raft-4,raft-5" raft_id="${name}" log_dir="${data}"
          resend_interval="50" log_class="org.jgroups.protocols.raft.FileBasedLog"/>
        <raft.REDIRECT/>
      </config>
      """;

  private JGroupsRaftCases() {}

  /** After a partial partition, the coordinator of the merged view starts no election. */
  static Case noElection() {
    String star = "raft-1|raft-2+raft-4+raft-5&raft-2|raft-4+raft-5&raft-4|raft-5";
    return new Case("jgroups-raft-211", "jgroups-raft", "jgroups-extras/jgroups-raft/issues/211")
        .buggy(LIBRARY + "1.0.12.Final")
        .safeSetting()
        .application("clusters.JGroupsRaftMap")
        .cluster((trial, build) -> define(trial, build, build.safe() ? "ELECTION2" : "ELECTION"))
        .survivesLossOf(1)
        .plan(40, "partition " + star + ", once for 30 s")
        .cause(Set.of("no-progress", "unavailable"), "MergeView.*result: no_change")
        .notReproduced();
  }

  /** The coordinator elects the last member whose log is longer than its own, not the longest. */
  static Case shorterLog() {
    return new Case("jgroups-raft-258", "jgroups-raft", "jgroups-extras/jgroups-raft/issues/258")
        .buggy(LIBRARY + "1.0.12.Final")
        .fixed(LIBRARY + "1.0.13.Final")
        .application("clusters.JGroupsRaftMap")
        .cluster((trial, build) -> define(trial, build, "ELECTION"))
        .survivesLossOf(1)
        .plan(
            70,
            """
            timeline [
              at 2 s: kill raft-3, for 24 s
              at 10 s: kill raft-5, for 26 s
              at 20 s: kill raft-4, for 11 s
              at 20 s: kill raft-1,raft-2, for 30 s
            ]\
            """)
        .availability(run -> run.unavailableAtMost(ofSeconds(35)))
        .cause(
            Set.of("lost-write", "stale-read", "no-progress", "unavailable"),
            "cannot delete entries <= \\d+ as commit_index is higher");
  }

  private static Trial define(Trial trial, Build build, String election) {
    String hosts =
        IntStream.rangeClosed(1, 5)
            .mapToObj(i -> "${raft-%d.host}[${raft-%d.peer.port}]".formatted(i, i))
            .collect(joining(","));
    var members =
        Replicas.of("raft", 5, build.java("app.clusters.JGroupsRaftMap"))
            .arguments("${name}")
            .file("stack.xml", STACK.formatted(hosts, election));
    return trial.on(Stack.of(members).packets()).workload(Replicas.registers());
  }
}
