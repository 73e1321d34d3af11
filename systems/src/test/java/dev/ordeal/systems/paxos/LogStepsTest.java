package dev.ordeal.systems.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.consensus.Ballot;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.replicated.Command;
import dev.ordeal.systems.simulator.KeyClient;
import dev.ordeal.systems.simulator.Simulator;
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
  private static final String SCRIPTED_PEER = "n5";

  private static final long PROPOSER = Ballot.proposer(4, 1);
  private static final Duration SOON = Duration.ofMillis(20);
  private static final Duration ELECTION_TIME = Duration.ofSeconds(2);

  private final Simulator simulator = new Simulator(3, 5, Systems.named("paxos-log", Map.of()));
  private final List<Map<String, @Nullable Object>> responses = new ArrayList<>();

  LogStepsTest() {
    simulator.kill(SCRIPTED_PEER);
    simulator.run(SOON);
    deliverOnlyFrom("n1", "n2", "n3", "n4");
  }

  /**
   * Delivers messages only among the given nodes from now on, and records messages to the puppet
   * node.
   */
  private void deliverOnlyFrom(String... nodes) {
    List<String> allowed = List.of(nodes);
    simulator.filter((from, to, body) -> {
      if (to.equals(SCRIPTED_PEER)) {
        responses.add(Bodies.with(body, "by", from));
      }
      return allowed.contains(from) && allowed.contains(to);
    });
  }

  private Map<String, @Nullable Object> request(String node, Map<String, @Nullable Object> body) {
    responses.clear();
    simulator.request(SCRIPTED_PEER, node, body);
    simulator.run(SOON);
    return responses.stream()
        .filter(response -> node.equals(response.get("by")))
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
        List.of(new Command(SCRIPTED_PEER, 1, value, 1, write).body()));
  }

  private @Nullable Object read(String node) {
    simulator.run(ELECTION_TIME);
    return new KeyClient(simulator, "reader" + simulator.now(), node).read("k");
  }

  @Test
  void an_acceptor_accepts_nothing_below_what_it_promised_before_a_restart() {
    assertThat(request("n1", prepare(6))).containsEntry("type", "promise");
    simulator.powerLoss("n1", record -> false);
    simulator.start("n1");
    assertThat(request("n1", accept(5, 1, 50))).containsEntry("type", "refused");
  }

  @Test
  void an_acceptor_reports_the_values_that_it_accepted_before_a_restart() {
    assertThat(request("n1", accept(5, 1, 50))).containsEntry("type", "accepted");
    simulator.powerLoss("n1", record -> false);
    simulator.start("n1");
    List<Map<String, @Nullable Object>> reported =
        Bodies.records(request("n1", prepare(6)), "slots");
    assertThat(reported).hasSize(1);
    assertThat(reported.get(0)).containsEntry("ballot", Ballot.of(5, PROPOSER));
  }

  @Test
  void a_new_leader_proposes_what_was_accepted_in_the_greatest_ballot() {
    request("n1", accept(5, 1, 50));
    request("n2", accept(6, 1, 60));
    deliverOnlyFrom("n1", "n2", "n4");
    assertThat(read("n4")).isEqualTo(60L);
  }

  @Test
  void a_gap_is_filled_so_that_what_was_accepted_after_it_takes_effect() {
    request("n1", accept(5, 3, 50));
    deliverOnlyFrom("n1", "n2", "n4");
    assertThat(read("n2")).isEqualTo(50L);
  }

  @Test
  void a_preempted_leader_serves_no_read() {
    new KeyClient(simulator, "first", "n1").write("k", 1L);
    String old = leader();
    var others = new ArrayList<>(List.of("n1", "n2", "n3", "n4"));
    others.remove(old);
    deliverOnlyFrom(others.toArray(String[]::new));
    simulator.run(ELECTION_TIME);
    new KeyClient(simulator, "second", others.get(0)).write("k", 2L);
    assertThat(simulator.program(old).leads()).as("%s believes that it leads", old).isTrue();
    assertThat(new KeyClient(simulator, "third", old).tryRead("k")).containsEntry("code", 11L);
  }

  private String leader() {
    return List.of("n1", "n2", "n3", "n4").stream()
        .filter(node -> simulator.program(node).leads())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void a_node_that_lags_beyond_the_retained_slots_gets_a_snapshot() {
    simulator.run(ELECTION_TIME);
    String leader = leader();
    String away = leader.equals("n4") ? "n3" : "n4";
    simulator.kill(away);
    var writer = new KeyClient(simulator, "writer", leader);
    for (long value = 1; value <= 2 * Slots.WINDOW; value++) {
      writer.write("k" + value % 100, value);
    }
    writer.write("k", 7L);
    simulator.start(away);
    simulator.run(ELECTION_TIME);
    String third = leader.equals("n1") ? "n2" : "n1";
    simulator.kill(third);
    assertThat(read(away)).as("with %s needed for a majority", away).isEqualTo(7L);
  }
}
