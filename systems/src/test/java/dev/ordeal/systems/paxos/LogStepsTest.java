package dev.ordeal.systems.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.consensus.Ballot;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.replicated.Command;
import dev.ordeal.systems.world.KeyClient;
import dev.ordeal.systems.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the Paxos rules that {@code paxos-log} implements. Each test scripts a scenario that goes
 * wrong without one rule and that random faults would rarely produce.
 */
class LogStepsTest {
  /** A node that is down and whose messages the tests write. */
  private static final String PUPPET = "n5";

  private static final long PROPOSER = Ballot.proposer(4, 1);
  private static final Duration SOON = Duration.ofMillis(20);
  private static final Duration UNTIL_SOMEBODY_LEADS = Duration.ofSeconds(2);

  private final World world = new World(3, 5, Systems.named("paxos-log", Map.of()));
  private final List<Map<String, @Nullable Object>> answers = new ArrayList<>();

  LogStepsTest() {
    world.kill(PUPPET);
    world.run(SOON);
    heedOnly("n1", "n2", "n3", "n4");
  }

  /**
   * Delivers messages only among the given nodes from now on, and records messages to the puppet
   * node.
   */
  private void heedOnly(String... nodes) {
    List<String> heeded = List.of(nodes);
    world.filter(
        (from, to, body) -> {
          if (to.equals(PUPPET)) {
            answers.add(Bodies.with(body, "by", from));
          }
          return heeded.contains(from) && heeded.contains(to);
        });
  }

  private Map<String, @Nullable Object> say(String node, Map<String, @Nullable Object> body) {
    answers.clear();
    world.request(PUPPET, node, body);
    world.run(SOON);
    return answers.stream()
        .filter(answer -> node.equals(answer.get("by")))
        .findFirst()
        .orElse(Map.of());
  }

  private static Map<String, @Nullable Object> prepare(long counter) {
    return Bodies.of("type", "prepare", "ballot", Ballot.of(counter, PROPOSER), "from", 1L);
  }

  /** Returns an accept request for a write of the value to key k. */
  private static Map<String, @Nullable Object> accept(long counter, long slot, long value) {
    Map<String, @Nullable Object> write = Bodies.of("type", "write", "key", "k", "value", value);
    return Bodies.of(
        "type",
        "accept",
        "ballot",
        Ballot.of(counter, PROPOSER),
        "slot",
        slot,
        "commands",
        List.of(new Command(PUPPET, 1, value, 1, write).body()));
  }

  private @Nullable Object read(String node) {
    world.run(UNTIL_SOMEBODY_LEADS);
    return new KeyClient(world, "reader" + world.now(), node).read("k");
  }

  @Test
  void an_acceptor_accepts_nothing_below_what_it_promised_before_a_restart() {
    assertThat(say("n1", prepare(6))).containsEntry("type", "promise");
    world.powerLoss("n1", record -> false);
    world.start("n1");
    assertThat(say("n1", accept(5, 1, 50))).containsEntry("type", "refused");
  }

  @Test
  void an_acceptor_tells_what_it_accepted_before_a_restart() {
    assertThat(say("n1", accept(5, 1, 50))).containsEntry("type", "accepted");
    world.powerLoss("n1", record -> false);
    world.start("n1");
    List<Map<String, @Nullable Object>> told = Bodies.records(say("n1", prepare(6)), "slots");
    assertThat(told).hasSize(1);
    assertThat(told.get(0)).containsEntry("ballot", Ballot.of(5, PROPOSER));
  }

  @Test
  void a_new_leader_proposes_what_was_accepted_in_the_greatest_ballot() {
    say("n1", accept(5, 1, 50));
    say("n2", accept(6, 1, 60));
    heedOnly("n1", "n2", "n4");
    assertThat(read("n4")).isEqualTo(60L);
  }

  @Test
  void a_gap_is_filled_so_that_what_was_accepted_after_it_takes_effect() {
    say("n1", accept(5, 3, 50));
    heedOnly("n1", "n2", "n4");
    assertThat(read("n2")).isEqualTo(50L);
  }

  @Test
  void a_leader_that_was_outbid_answers_no_read() {
    new KeyClient(world, "first", "n1").write("k", 1L);
    String old = leader();
    var others = new ArrayList<>(List.of("n1", "n2", "n3", "n4"));
    others.remove(old);
    heedOnly(others.toArray(String[]::new));
    world.run(UNTIL_SOMEBODY_LEADS);
    new KeyClient(world, "second", others.get(0)).write("k", 2L);
    assertThat(world.program(old).leads()).as("%s believes that it leads", old).isTrue();
    assertThat(new KeyClient(world, "third", old).tryRead("k")).containsEntry("code", 11L);
  }

  private String leader() {
    return List.of("n1", "n2", "n3", "n4").stream()
        .filter(node -> world.program(node).leads())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void whoever_was_away_for_longer_than_slots_are_kept_gets_the_state() {
    world.run(UNTIL_SOMEBODY_LEADS);
    String leader = leader();
    String away = leader.equals("n4") ? "n3" : "n4";
    world.kill(away);
    var writer = new KeyClient(world, "writer", leader);
    for (long value = 1; value <= 2 * Slots.WINDOW; value++) {
      writer.write("k" + value % 100, value);
    }
    writer.write("k", 7L);
    world.start(away);
    world.run(UNTIL_SOMEBODY_LEADS);
    String third = leader.equals("n1") ? "n2" : "n1";
    world.kill(third);
    assertThat(read(away)).as("with %s needed for a majority", away).isEqualTo(7L);
  }
}
