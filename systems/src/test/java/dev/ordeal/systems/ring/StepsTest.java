package dev.ordeal.systems.ring;

import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.KeyClient;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the protocol rules of {@code ring-atomic}. Each test scripts a scenario that goes wrong
 * without one rule and that random faults would rarely produce.
 */
class StepsTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final long KEY = 1;

  private final Simulator simulator =
      new Simulator(5, 5, Systems.named("ring-atomic", Map.of("timeout-ms", "3000")));
  private final List<String> replicas = new HashRing(NODES, 64).replicas(Long.toString(KEY), 3);
  private final List<String> nonReplicas =
      NODES.stream().filter(node -> !replicas.contains(node)).toList();

  StepsTest() {
    simulator.run(Duration.ofMillis(200));
  }

  private KeyClient client(String node) {
    return new KeyClient(simulator, "c" + simulator.now() + node, node);
  }

  /**
   * Proposes a write at a node, and drops all messages to that node once it has sent the write to
   * the replicas.
   */
  private KeyClient proposeAndDropResponses(String proposer, Object value) {
    var proposed = new boolean[1];
    simulator.filter((from, to, body) -> {
      proposed[0] |= from.equals(proposer) && is(body, "key-accept");
      return !(proposed[0] && to.equals(proposer));
    });
    KeyClient client = client(proposer);
    client.send("type", "write", "key", KEY, "value", value);
    simulator.run(Duration.ofMillis(50));
    assertThat(client(replicas.get(0)).read(KEY)).isEqualTo(value);
    return client;
  }

  private void restoreDelivery() {
    simulator.filter((from, to, body) -> true);
    simulator.run(Duration.ofSeconds(1));
  }

  @Test
  void an_applied_write_is_not_reapplied_over_a_later_one() {
    KeyClient first = proposeAndDropResponses(nonReplicas.get(0), "first");
    client(replicas.get(0)).write(KEY, "second");
    restoreDelivery();
    assertThat(first.response(1).orElseThrow()).containsEntry("type", "write_ok");
    assertThat(client(replicas.get(1)).read(KEY)).isEqualTo("second");
  }

  @Test
  void a_write_is_not_reapplied_if_too_many_later_ones_hide_its_outcome() {
    KeyClient first = proposeAndDropResponses(nonReplicas.get(0), "first");
    for (long later = 1; later <= 9; later++) {
      client(replicas.get(0)).write(KEY, later);
    }
    restoreDelivery();
    assertThat(first.response(1).orElseThrow()).containsEntry("code", 0L);
    assertThat(client(replicas.get(1)).read(KEY)).isEqualTo(9L);
  }

  @Test
  void an_unchosen_value_does_not_return_with_a_node_that_left() {
    String leaver = replicas.get(2);
    client(replicas.get(1)).write(KEY, "old");
    for (long other = 100; other < 160; other++) {
      client(leaver).write(other, other);
    }
    simulator.filter((from, to, body) ->
        !from.equals(leaver)
            || !is(body, "key-accept") && !(is(body, "key-prepare") && to.equals(replicas.get(1))));
    client(leaver).send("type", "write", "key", KEY, "value", "never chosen");
    simulator.run(Duration.ofMillis(50));
    simulator.kill(leaver);
    simulator.filter((from, to, body) -> true);
    client(replicas.get(1)).leave(leaver);
    client(replicas.get(1)).awaitSettled();
    client(replicas.get(1)).write(KEY, "new");
    simulator.start(leaver);
    client(replicas.get(1)).join(leaver);
    client(replicas.get(1)).awaitSettled();
    simulator.run(Duration.ofSeconds(5));
    assertThat(client(leaver).read(KEY)).isEqualTo("new");
  }

  @Test
  void a_replica_that_promised_a_dead_proposer_and_crashed_twice_still_catches_up() {
    String replica = replicas.get(0);
    String proposer = nonReplicas.get(0);
    for (long other = 100; other < 160; other++) {
      client(proposer).write(other, other);
    }
    simulator.filter((from, to, body) -> !from.equals(proposer) || to.equals(replica));
    client(proposer).send("type", "write", "key", KEY, "value", "never proposed");
    simulator.run(Duration.ofMillis(50));
    simulator.kill(proposer);
    simulator.filter((from, to, body) -> true);
    client(replicas.get(1)).write(KEY, "missed");
    for (int death = 0; death < 2; death++) {
      simulator.kill(replica);
      simulator.start(replica);
      simulator.run(Duration.ofMillis(100));
    }
    assertThat(heldBy(replica)).isNull();
    simulator.run(Duration.ofSeconds(4));
    assertThat(heldBy(replica)).isEqualTo("1:missed");
  }

  private @Nullable Object heldBy(String node) {
    return Bodies.fields(client(node).holds(), "entries").get(Long.toString(KEY));
  }

  @Test
  void members_do_not_change_before_a_majority_of_the_old_replicas_of_each_key_knows() {
    List<String> apart = replicas.subList(0, 2);
    for (String one : apart) {
      NODES.stream()
          .filter(node -> !apart.contains(node))
          .forEach(other -> {
            simulator.cut(one, other);
            simulator.cut(other, one);
          });
    }
    client(apart.get(0)).write(KEY, "taken by two of three");
    client(replicas.get(2)).leave(apart.get(0));
    simulator.run(Duration.ofSeconds(3));
    assertThat(client(replicas.get(2)).members()).containsEntry("settled", false);
    simulator.healAll();
    client(replicas.get(2)).awaitSettled();
    assertThat(client(replicas.get(2)).read(KEY)).isEqualTo("taken by two of three");
  }

  @ParameterizedTest
  @ValueSource(strings = {"key-peek", "key-prepare", "key-accept", "seal"})
  void a_replica_serves_no_request_from_another_view(String type) {
    var responses = new ArrayList<Map<String, @Nullable Object>>();
    simulator.filter((from, to, body) -> {
      if (to.equals(nonReplicas.get(0)) && is(body, "answer")) {
        responses.add(Bodies.fields(body, "answer"));
      }
      return true;
    });
    client(replicas.get(0)).leave(nonReplicas.get(0));
    client(replicas.get(0)).awaitSettled();
    responses.clear();
    for (long view : List.of(1L, 5L)) {
      Map<String, @Nullable Object> body =
          Bodies.of(
              "type", type, "key", "1", "view", view, "call", 1L, "after", "", "ballot", 1L << 60);
      simulator.request(
          nonReplicas.get(0), replicas.get(0), Bodies.with(body, "proposed", Accepted.NONE.body()));
      simulator.run(Duration.ofMillis(20));
    }
    assertThat(responses).hasSize(2).allMatch(response -> response.containsKey("other-view"));
  }

  /** Makes only the first replica accept a value, and then kills the proposer. */
  private void leaveAtFirstReplica(Object value) {
    String proposer = nonReplicas.get(0);
    simulator.filter((from, to, body) ->
        isNoRepair(body)
            && (!is(body, "key-accept") || from.equals(proposer) && to.equals(replicas.get(0))));
    client(proposer).send("type", "write", "key", KEY, "value", value);
    simulator.run(Duration.ofMillis(50));
    simulator.kill(proposer);
  }

  private static boolean isNoRepair(Map<String, @Nullable Object> body) {
    return !is(body, "merkle") && !is(body, "leaves");
  }

  @Test
  void a_read_returns_only_after_a_majority_has_its_value() {
    client(replicas.get(1)).write(KEY, "old");
    leaveAtFirstReplica("new");
    String reader = nonReplicas.get(1);
    simulator.filter((from, to, body) ->
        isNoRepair(body)
            && !is(body, "key-prepare")
            && !from.equals(replicas.get(2))
            && (!is(body, "key-accept") || to.equals(replicas.get(0))));
    KeyClient first = client(reader);
    first.send("type", "read", "key", KEY);
    simulator.run(Duration.ofMillis(200));
    assertThat(first.response(1)).isEmpty();

    simulator.filter((from, to, body) -> isNoRepair(body));
    assertThat(first.await(1)).containsEntry("value", "new");
    simulator.kill(replicas.get(0));
    assertThat(client(reader).read(KEY)).isEqualTo("new");
  }

  @Test
  void repair_brings_nothing_to_a_replica_that_promised_more() {
    client(replicas.get(1)).write(KEY, "old");
    leaveAtFirstReplica("late");
    String other = nonReplicas.get(1);
    simulator.filter((from, to, body) ->
        isNoRepair(body) && !is(body, "key-accept") && !to.equals(replicas.get(0)));
    KeyClient changer = client(other);
    changer.send("type", "cas", "key", KEY, "from", "old", "to", "changed");
    simulator.run(Duration.ofMillis(50));
    simulator.filter((from, to, body) -> !is(body, "key-accept") && !is(body, "key-prepare"));
    simulator.run(Duration.ofMillis(1_500));
    assertThat(heldBy(replicas.get(0))).isEqualTo("2:late");
    assertThat(heldBy(replicas.get(1))).isEqualTo("1:old");
    assertThat(heldBy(replicas.get(2))).isEqualTo("1:old");
  }

  @Test
  void members_do_not_change_before_each_key_was_read_by_old_and_new_replicas() {
    String leaver = replicas.get(0);
    simulator.filter((from, to, body) ->
        isNoRepair(body) && !(is(body, "key-accept") && to.equals(replicas.get(2))));
    client(nonReplicas.get(0)).write(KEY, "taken by two of three");
    simulator.filter((from, to, body) -> isNoRepair(body) && !is(body, "key-peek"));
    client(replicas.get(2)).leave(leaver);
    simulator.run(Duration.ofSeconds(5));
    simulator.filter((from, to, body) -> isNoRepair(body));
    client(replicas.get(2)).awaitSettled();
    simulator.kill(leaver);
    simulator.kill(replicas.get(1));
    assertThat(client(replicas.get(2)).read(KEY)).isEqualTo("taken by two of three");
  }

  @Test
  void a_write_is_not_mistaken_for_one_of_an_earlier_incarnation() {
    String proposer = nonReplicas.get(0);
    client(proposer).write(KEY, "first");
    simulator.kill(proposer);
    simulator.start(proposer);
    simulator.run(Duration.ofMillis(100));
    client(proposer).write(KEY, "second");
    assertThat(client(replicas.get(0)).read(KEY)).isEqualTo("second");
  }

  @Test
  void a_node_reuses_no_ballot_call_id_or_change_id_of_an_earlier_incarnation() {
    String proposer = nonReplicas.get(0);
    var used = new ArrayList<List<Long>>();
    simulator.filter((from, to, body) -> {
      if (from.equals(proposer) && to.equals(replicas.get(0)) && is(body, "key-accept")) {
        Accepted proposed = Accepted.of(Bodies.fields(body, "proposed"));
        long change = proposed.state().changes().get(0);
        used.add(List.of(proposed.ballot(), Bodies.number(body, "call"), change));
        simulator.after(Duration.ZERO, () -> simulator.powerLoss(proposer, record -> false));
      }
      return !is(body, "key-accept");
    });
    for (int incarnation = 0; incarnation < 3; incarnation++) {
      client(proposer).send("type", "write", "key", KEY, "value", incarnation);
      simulator.run(Duration.ofMillis(100));
      simulator.start(proposer);
      simulator.run(Duration.ofMillis(100));
    }
    assertThat(used).hasSize(3);
    for (int what = 0; what < 3; what++) {
      int which = what;
      assertThat(used).extracting(each -> each.get(which)).doesNotHaveDuplicates();
    }
  }

  @Test
  void a_node_starts_nothing_before_its_incarnation_is_durable() {
    String proposer = nonReplicas.get(0);
    var ballots = new ArrayList<Long>();
    simulator.unreliable(0, 0, Duration.ofNanos(100));
    simulator.filter((from, to, body) -> {
      if (from.equals(proposer) && to.equals(replicas.get(0)) && is(body, "key-prepare")) {
        ballots.add(Bodies.number(body, "ballot"));
        simulator.after(Duration.ZERO, () -> simulator.powerLoss(proposer, record -> false));
      }
      return true;
    });
    for (int incarnation = 0; incarnation < 3; incarnation++) {
      simulator.powerLoss(proposer, record -> false);
      simulator.start(proposer);
      for (int attempt = 0; attempt < 2; attempt++) {
        client(proposer).send("type", "write", "key", KEY, "value", incarnation);
        simulator.run(Duration.ofMillis(20));
      }
    }
    assertThat(ballots).hasSize(3).doesNotHaveDuplicates();
  }
}
