package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link RecordedFaults} infers from the names and order of a history's nemesis
 * operations which of them inject faults and which heal them.
 */
class RecordedFaultsTest {

  /**
   * Returns the fault kinds, each with its healing function, that are inferred from a sequence of
   * nemesis functions.
   */
  private static Map<String, String> kinds(String functions) {
    var text = new StringBuilder();
    for (String f : functions.split(" ")) {
      text.append("nemesis invoke %s\nnemesis info %s\n".formatted(f, f));
    }
    return new RecordedFaults(History.parse(text.toString())).kinds();
  }

  @Test
  void the_nemesis_package_of_jepsen_is_understood() {
    assertThat(kinds("kill start kill start")).isEqualTo(Map.of("kill", "start"));
    assertThat(kinds("kill pause resume start pause resume start"))
        .isEqualTo(Map.of("kill", "start", "pause", "resume"));
    assertThat(kinds("start-partition start-packet stop-partition stop-packet"))
        .isEqualTo(Map.of("start-partition", "stop-partition", "start-packet", "stop-packet"));
    assertThat(kinds("check-clock-offsets reset-clock bump-clock strobe-clock reset-clock"))
        .isEqualTo(Map.of("bump-clock", "reset-clock", "strobe-clock", "reset-clock"));
    assertThat(kinds("bitflip truncate")).isEqualTo(Map.of("bitflip", "", "truncate", ""));
    assertThat(kinds("snapshot-file-chunks restore-file-chunks copy-file-chunks"))
        .isEqualTo(Map.of("restore-file-chunks", "", "copy-file-chunks", ""));
    assertThat(kinds("lose-unfsynced-writes")).containsOnlyKeys("lose-unfsynced-writes");
    assertThat(kinds("leave-node join-node")).isEqualTo(Map.of("leave-node", "join-node"));
  }

  @Test
  void of_start_and_stop_the_first_injects() {
    assertThat(kinds("start stop start stop")).isEqualTo(Map.of("start", "stop"));
    assertThat(kinds("stop start")).isEqualTo(Map.of("stop", "start"));
    assertThat(kinds("start stop kill")).isEqualTo(Map.of("start", "stop", "kill", ""));
    assertThat(kinds("stop-master start-master")).isEqualTo(Map.of("stop-master", "start-master"));
  }

  @Test
  void a_stop_after_the_last_client_operation_starts_no_fault() {
    var late = "p0 invoke read\np0 ok read\nnemesis invoke stop\nnemesis info stop\n";
    assertThat(new RecordedFaults(History.parse(late)).kinds()).isEmpty();
    assertThat(new RecordedFaults(History.parse(late.replace("stop", "start"))).kinds()).isEmpty();
    var early = late + "p0 invoke read\np0 fail read\n";
    assertThat(new RecordedFaults(History.parse(early)).kinds()).isEqualTo(Map.of("stop", ""));
  }

  @Test
  void an_op_that_only_heals_is_not_a_fault() {
    assertThat(kinds("pause resume start")).isEqualTo(Map.of("pause", "resume"));
    assertThat(kinds("pause-kv resume-kv start-kv")).isEqualTo(Map.of("pause-kv", "resume-kv"));
    assertThat(kinds("stop-partition reset-clock resume heal recover")).isEmpty();
    assertThat(kinds("check-offsets noop wait-for-leader")).isEmpty();
  }

  @Test
  void a_heal_is_found_by_its_name() {
    assertThat(kinds("partition heal")).isEqualTo(Map.of("partition", "heal"));
    assertThat(kinds("partition heal-partition")).isEqualTo(Map.of("partition", "heal-partition"));
    assertThat(kinds("partition-start partition-stop"))
        .isEqualTo(Map.of("partition-start", "partition-stop"));
    assertThat(kinds("partition stop-partition")).isEqualTo(Map.of("partition", "stop-partition"));
    assertThat(kinds("net-start net-stop")).isEqualTo(Map.of("net-start", "net-stop"));
    assertThat(kinds("startPartition stopPartition"))
        .isEqualTo(Map.of("startPartition", "stopPartition"));
    assertThat(kinds("kill-node restart-node")).isEqualTo(Map.of("kill-node", "restart-node"));
    assertThat(kinds("kill-leader-plus-one start-all"))
        .isEqualTo(Map.of("kill-leader-plus-one", "start-all"));
    assertThat(kinds("isolate-dc reconnect-dc")).isEqualTo(Map.of("isolate-dc", "reconnect-dc"));
    assertThat(kinds("start1 stop1 start2")).isEqualTo(Map.of("start1", "stop1", "start2", ""));
    assertThat(kinds("shuffle-leader del-shuffle-leader"))
        .isEqualTo(Map.of("shuffle-leader", "del-shuffle-leader"));
  }

  @Test
  void each_component_is_restarted_by_its_own_start_op() {
    assertThat(kinds("kill-pd kill-kv start-kv start-pd"))
        .isEqualTo(Map.of("kill-pd", "start-pd", "kill-kv", "start-kv"));
    assertThat(kinds("kill start-maj-min stop-maj-min start"))
        .isEqualTo(Map.of("kill", "start", "start-maj-min", "stop-maj-min"));
  }

  @Test
  void a_heal_that_names_its_fault_ends_no_other() {
    assertThat(kinds("slow slow-sync heal-slow heal"))
        .isEqualTo(Map.of("slow", "heal-slow", "slow-sync", "heal"));
  }

  @Test
  void a_heal_of_the_network_starts_no_process() {
    assertThat(kinds("kill partition heal start"))
        .isEqualTo(Map.of("kill", "start", "partition", "heal"));
  }

  @Test
  void the_faults_of_ordeal_are_understood() {
    assertThat(
            kinds(
                "partition heal-partition reset heal-reset kill restart pause resume stop start"
                    + " bounce end-bounce power-loss restore-power torn-write restart-after-tear"
                    + " lose-disk replace-disk"
                    + " flip-bytes mend-bytes full-disk free-disk slow-sync hasten-sync starve-cpu"
                    + " feed-cpu exhaust-heap release-heap bump-clock unbump-clock leave rejoin"
                    + " replace join-new phase watch hit unwatch heal"))
        .isEqualTo(
            Map.ofEntries(
                Map.entry("partition", "heal-partition"),
                Map.entry("reset", "heal-reset"),
                Map.entry("kill", "restart"),
                Map.entry("pause", "resume"),
                Map.entry("stop", "start"),
                Map.entry("bounce", "end-bounce"),
                Map.entry("power-loss", "restore-power"),
                Map.entry("torn-write", "restart-after-tear"),
                Map.entry("lose-disk", "replace-disk"),
                Map.entry("flip-bytes", "mend-bytes"),
                Map.entry("full-disk", "free-disk"),
                Map.entry("slow-sync", "hasten-sync"),
                Map.entry("starve-cpu", "feed-cpu"),
                Map.entry("exhaust-heap", "release-heap"),
                Map.entry("bump-clock", "unbump-clock"),
                Map.entry("leave", "rejoin"),
                Map.entry("replace", "join-new")));
  }

  @Test
  void an_unknown_nemesis_op_is_a_fault() {
    assertThat(kinds("chaos-monkey")).isEqualTo(Map.of("chaos-monkey", ""));
  }
}
