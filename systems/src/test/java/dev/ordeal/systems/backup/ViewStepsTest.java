package dev.ordeal.systems.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.KeyClient;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/**
 * Tests the view-change rules of {@code backup-views}. Each test scripts a scenario that goes wrong
 * without one rule and that random faults would rarely produce.
 */
class ViewStepsTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final Duration ELECTION_TIME = Duration.ofSeconds(2);
  private static final Duration LESS_THAN_A_SUSPICION = Duration.ofMillis(200);

  private final Simulator simulator = new Simulator(5, 5, Systems.named("backup-views", Map.of()));
  private final String primary;
  private final List<String> backups = new ArrayList<>(NODES);

  ViewStepsTest() {
    simulator.run(ELECTION_TIME);
    primary = primaryAmong(NODES);
    backups.remove(primary);
  }

  private String primaryAmong(List<String> nodes) {
    return nodes.stream().filter(node -> simulator.program(node).leads()).findFirst().orElseThrow();
  }

  private KeyClient client(String name, String node) {
    return new KeyClient(simulator, name, node);
  }

  private void cutOff(String node) {
    for (String other : NODES) {
      if (!other.equals(node)) {
        simulator.cut(node, other);
        simulator.cut(other, node);
      }
    }
  }

  @Test
  void a_replaced_primary_serves_neither_writes_nor_reads() {
    client("one", primary).write("k", 1L);
    cutOff(primary);
    simulator.run(ELECTION_TIME);
    client("two", backups.get(0)).write("k", 2L);
    assertThat(simulator.program(primary).leads()).as("it does not know").isTrue();
    assertThat(client("three", primary).tryRead("k")).containsEntry("code", 11L);
    assertThat(client("four", primary).tryWrite("k", 4L)).containsEntry("code", 0L);
  }

  @Test
  void each_backup_alone_has_every_acknowledged_write() {
    client("one", primary).write("k", 1L);
    NODES.forEach(node -> simulator.powerLoss(node, record -> false));
    List<String> some = backups.subList(0, 3);
    some.forEach(simulator::start);
    simulator.run(ELECTION_TIME);
    assertThat(client("two", some.get(0)).read("k")).isEqualTo(1L);
  }

  @Test
  void a_joining_backup_must_get_writes_before_its_admission_is_known() {
    String away = backups.get(0);
    simulator.kill(away);
    simulator.run(ELECTION_TIME);
    // The register accepts the view that includes the node, but the primary does not learn of it.
    simulator.filter((from, to, body) -> !(to.equals(primary) && Simulator.is(body, "accepted")));
    simulator.start(away);
    simulator.run(LESS_THAN_A_SUSPICION);
    simulator.filter((from, to, body) ->
        !(to.equals(primary) && Simulator.is(body, "accepted"))
            && !(to.equals(away) && Simulator.is(body, "append")));
    var writer = client("writer", primary);
    long write = writer.send("type", "write", "key", "k", "value", 1L);
    simulator.run(LESS_THAN_A_SUSPICION);
    assertThat(writer.response(write)).as("%s could take over without it", away).isEmpty();
  }

  @Test
  void a_primary_that_restarts_begins_another_view() {
    var numbers = new ArrayList<Long>();
    simulator.filter((from, to, body) -> {
      if (Simulator.is(body, "append") && from.equals(primary)) {
        numbers.add(Bodies.number(Bodies.fields(body, "view"), "number"));
      }
      return true;
    });
    simulator.run(LESS_THAN_A_SUSPICION);
    long before = numbers.get(numbers.size() - 1);
    NODES.forEach(simulator::kill);
    numbers.clear();
    NODES.subList(0, 3).stream().filter(backups::contains).limit(2).forEach(simulator::start);
    simulator.start(primary);
    simulator.run(ELECTION_TIME);
    assertThat(numbers).allMatch(number -> number > before);
    assertThat(client("one", primary).tryWrite("k", 1L)).containsEntry("type", "write_ok");
  }

  @Test
  void a_node_that_lags_is_no_backup_despite_its_heartbeats() {
    String away = backups.get(0);
    simulator.kill(away);
    simulator.run(ELECTION_TIME);
    client("one", primary).write("k", 1L);
    var members = new HashSet<String>();
    noteMembers(members, (to, entries) -> !to.equals(away) || entries.isEmpty());
    simulator.start(away);
    simulator.run(ELECTION_TIME);
    assertThat(members).contains(primary).doesNotContain(away);
    members.clear();
    noteMembers(members, (to, entries) -> true);
    simulator.run(ELECTION_TIME);
    assertThat(members).contains(away);
  }

  /**
   * Records the members of each view from now on, and delivers only the entries that pass the
   * predicate.
   */
  private void noteMembers(Set<String> members, BiPredicate<String, List<?>> passes) {
    simulator.filter((from, to, body) -> {
      if (!Simulator.is(body, "append")) {
        return true;
      }
      members.addAll(Bodies.texts(Bodies.fields(body, "view"), "members"));
      return passes.test(to, Bodies.records(body, "entries"));
    });
  }
}
