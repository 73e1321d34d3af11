package dev.ordeal.findings;

import static java.time.Duration.ofSeconds;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.client.ClientProgram;
import dev.ordeal.harness.cluster.processes.JavaCommand;
import dev.ordeal.harness.cluster.processes.ProcessBackend;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.workloads.Clients;
import dev.ordeal.workloads.Stores;
import org.jgroups.JChannel;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Trials of the replicated map of jgroups-raft. In 1.0.10, a read returns the local member's state,
 * which may be stale. Since 1.0.11, reads go to the leader. The control is 1.1.0, without the
 * random mixes, which no release that was tried has passed.
 *
 * @see <a href="https://github.com/belaban/jgroups-raft/issues/208">jgroups-raft issue 208,
 *     2023</a>
 */
@ExtendWith(OrdealExtension.class)
@Tag("benchmark")
@Needs(Need.PACKETS)
class JGroupsRaftTrial {
  private static final String STACK =
      """
      <config xmlns="urn:org:jgroups">
        <TCP bind_addr="${host}" bind_port="${raft.port}" port_range="0" sock_conn_timeout="300"/>
        <TCPPING port_range="0" initial_hosts=
          "${n1.host}[${n1.raft.port}],${n2.host}[${n2.raft.port}],${n3.host}[${n3.raft.port}]"/>
        <MERGE3 max_interval="2000" min_interval="1000"/>
        <FD_ALL3 timeout="2000" interval="500"/>
        <VERIFY_SUSPECT timeout="500"/>
        <pbcast.NAKACK2 use_mcast_xmit="false"/>
        <UNICAST3/>
        <pbcast.STABLE/>
        <raft.NO_DUPES/>
        <pbcast.GMS print_local_addr="false" join_timeout="2000"/>
        <FRAG4/>
        <raft.ELECTION/>
        <raft.RAFT members="n1,n2,n3" raft_id="${name}" log_dir="${data}" resend_interval="50"
          log_class="org.jgroups.protocols.raft.FileBasedLog"/>
        <raft.REDIRECT/>
      </config>
      """;

  private static final JavaCommand PROGRAM =
      JavaCommand.of(JGroupsRaftTrial.class).archived(false).arguments("${name}", "${address}");

  /** Runs one member. The arguments are its name, and the address at which it serves clients. */
  public static void main(String[] arguments) throws Exception {
    var channel = new JChannel("stack.xml").name(arguments[0]);
    var map = new ReplicatedStateMachine<Long, Long>(channel).timeout(1_000);
    map.addRoleChangeListener(role -> System.out.println("role: " + role));
    try {
      channel.connect("findings");
    } catch (SecurityException earlierIncarnationIsStillMember) {
      // The threads of JGroups would keep the process alive, and so prevent another start.
      System.exit(1);
    }
    ClientProgram.serve(arguments[1], Clients.store(map::get, map::put));
  }

  private static Trial list(String classPath, Trial trial) {
    var members =
        ProcessBackend.of(3, PROGRAM.classPath(classPath))
            .ports("raft")
            .file("stack.xml", STACK)
            .packets()
            .leaderWhenLogged("role: Leader");
    var map = Stores.of(ClientProgram.connector(ofSeconds(2))).pace(100, 20).hot(1);
    return trial.on(members).workload(map.linearizable()).allExperiments();
  }

  @Test
  void the_list_finds_stale_reads(Trial trial) {
    list(PROGRAM.classPath(), trial).failFast().run().assertAnomaly("stale-read");
  }

  @Test
  void the_list_without_mixes_passes_a_later_version(Trial trial) {
    list("target/jgroups-raft/1.1.0/*:" + PROGRAM.classPath(), trial)
        .exclude("* random mix *", "a member can stay without a leader")
        .run()
        .assertValid();
  }
}
