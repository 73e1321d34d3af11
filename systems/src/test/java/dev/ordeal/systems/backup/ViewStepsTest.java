package dev.ordeal.systems.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.world.KeyClient;
import dev.ordeal.systems.world.World;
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
  private static final Duration UNTIL_SOMEBODY_LEADS = Duration.ofSeconds(2);
  private static final Duration LESS_THAN_A_SUSPICION = Duration.ofMillis(200);

  private final World world = new World(5, 5, Systems.named("backup-views", Map.of()));
  private final String primary;
  private final List<String> backups = new ArrayList<>(NODES);

  ViewStepsTest() {
    world.run(UNTIL_SOMEBODY_LEADS);
    primary = primaryAmong(NODES);
    backups.remove(primary);
  }

  private String primaryAmong(List<String> nodes) {
    return nodes.stream().filter(node -> world.program(node).leads()).findFirst().orElseThrow();
  }

  private KeyClient client(String name, String node) {
    return new KeyClient(world, name, node);
  }

  private void cutOff(String node) {
    for (String other : NODES) {
      if (!other.equals(node)) {
        world.cut(node, other);
        world.cut(other, node);
      }
    }
  }

  @Test
  void a_primary_that_was_replaced_answers_neither_a_write_nor_a_read() {
    client("one", primary).write("k", 1L);
    cutOff(primary);
    world.run(UNTIL_SOMEBODY_LEADS);
    client("two", backups.get(0)).write("k", 2L);
    assertThat(world.program(primary).leads()).as("it does not know").isTrue();
    assertThat(client("three", primary).tryRead("k")).containsEntry("code", 11L);
    assertThat(client("four", primary).tryWrite("k", 4L)).containsEntry("code", 0L);
  }

  @Test
  void each_backup_alone_can_go_on_with_what_was_answered() {
    client("one", primary).write("k", 1L);
    NODES.forEach(node -> world.powerLoss(node, record -> false));
    List<String> some = backups.subList(0, 3);
    some.forEach(world::start);
    world.run(UNTIL_SOMEBODY_LEADS);
    assertThat(client("two", some.get(0)).read("k")).isEqualTo(1L);
  }

  @Test
  void whoever_is_to_be_taken_in_must_have_a_write_before_it_is_known_that_he_is() {
    String away = backups.get(0);
    world.kill(away);
    world.run(UNTIL_SOMEBODY_LEADS);
    // The register accepts the view that includes the node, but the primary does not learn of it.
    world.filter((from, to, body) -> !(to.equals(primary) && World.is(body, "accepted")));
    world.start(away);
    world.run(LESS_THAN_A_SUSPICION);
    world.filter(
        (from, to, body) ->
            !(to.equals(primary) && World.is(body, "accepted"))
                && !(to.equals(away) && World.is(body, "append")));
    var writer = client("writer", primary);
    long write = writer.send("type", "write", "key", "k", "value", 1L);
    world.run(LESS_THAN_A_SUSPICION);
    assertThat(writer.answer(write)).as("%s could take over without it", away).isEmpty();
  }

  @Test
  void a_primary_that_restarts_begins_another_view() {
    var numbers = new ArrayList<Long>();
    world.filter(
        (from, to, body) -> {
          if (World.is(body, "append") && from.equals(primary)) {
            numbers.add(Bodies.number(Bodies.fields(body, "view"), "number"));
          }
          return true;
        });
    world.run(LESS_THAN_A_SUSPICION);
    long before = numbers.get(numbers.size() - 1);
    NODES.forEach(world::kill);
    numbers.clear();
    NODES.subList(0, 3).stream().filter(backups::contains).limit(2).forEach(world::start);
    world.start(primary);
    world.run(UNTIL_SOMEBODY_LEADS);
    assertThat(numbers).allMatch(number -> number > before);
    assertThat(client("one", primary).tryWrite("k", 1L)).containsEntry("type", "write_ok");
  }

  @Test
  void whoever_lacks_something_is_no_backup_however_often_he_is_heard() {
    String away = backups.get(0);
    world.kill(away);
    world.run(UNTIL_SOMEBODY_LEADS);
    client("one", primary).write("k", 1L);
    var members = new HashSet<String>();
    noteMembers(members, (to, entries) -> !to.equals(away) || entries.isEmpty());
    world.start(away);
    world.run(UNTIL_SOMEBODY_LEADS);
    assertThat(members).contains(primary).doesNotContain(away);
    members.clear();
    noteMembers(members, (to, entries) -> true);
    world.run(UNTIL_SOMEBODY_LEADS);
    assertThat(members).contains(away);
  }

  /**
   * Records the members of each view from now on, and delivers only the entries that pass the
   * predicate.
   */
  private void noteMembers(Set<String> members, BiPredicate<String, List<?>> passes) {
    world.filter(
        (from, to, body) -> {
          if (!World.is(body, "append")) {
            return true;
          }
          members.addAll(Bodies.texts(Bodies.fields(body, "view"), "members"));
          return passes.test(to, Bodies.records(body, "entries"));
        });
  }
}
