package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.add;
import static dev.ordeal.systems.commit.TxnClient.append;
import static dev.ordeal.systems.commit.TxnClient.r;
import static dev.ordeal.systems.commit.TxnClient.w;
import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that two-phase commit keeps a decision record until all participants have applied it, and
 * then reuses its slot.
 */
class DecisionSlotsTest {
  private static final int ROOM = LocalDecisionLog.SLOTS;
  private static final Duration SOON = Duration.ofMillis(100);

  /** Fills all decision slots with commits. The caller must hold back their acknowledgements. */
  private static void fill(Stage stage) {
    for (long i = 1; i <= ROOM; i++) {
      stage.client("n1").must(append(stage.right, i));
    }
  }

  private static List<Long> all() {
    return LongStream.rangeClosed(1, ROOM).boxed().toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_coordinator_without_a_free_slot_rejects_until_acknowledgements_arrive(String system) {
    var stage = new Stage(system);
    stage.keepBack((from, to, body) -> is(body, "ack"));
    fill(stage);
    assertThat(stage.client("n1").txn(append(stage.right, 999L))).containsEntry("code", 11L);
    stage.heal();
    stage.client("n1").must(w(stage.left, 1L));
    assertThat(stage.lists()).isEqualTo(List.of(1L, all()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void decisions_of_an_earlier_incarnation_free_their_slots_once_acknowledged(String system) {
    var stage = new Stage(system);
    stage.keepBack((from, to, body) -> is(body, "ack"));
    fill(stage);
    stage.restart("n1");
    stage.heal();
    for (long i = 0; i < ROOM + 2; i++) {
      stage.client("n1").must(w(stage.left, i));
    }
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(stage.lists()).isEqualTo(List.of(ROOM + 1L, all()));
  }

  /** The commit message is lost, and a later transaction uses the same logs. */
  @ParameterizedTest
  @CsvSource({
    "2pc-durable, coordinator",
    "2pc-durable, participant",
    "2pc-replicated, coordinator",
    "2pc-replicated, participant",
  })
  void recovered_decisions_survive_a_second_restart(String system, String who) {
    var stage = new Stage(system);
    String node = who.equals("coordinator") ? "n1" : stage.rightNode();
    stage.lose("decision", stage.rightNode());
    TxnClient first = stage.begin(1);
    stage.simulator().run(SOON);
    stage.restart(node);
    stage.simulator().run(Duration.ofMillis(50));
    stage.client("n1").must(w(stage.neighbour, 2L));
    stage.restart(node);
    stage.simulator().run(Duration.ofMillis(50));
    stage.heal();
    assertThat(Stage.outcomeOf(first)).isEqualTo("txn_ok");
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
    assertThat(stage.client("n1").must(r(stage.neighbour))).containsExactly(2L);
  }

  /**
   * The coordinator's next incarnation numbers its transactions from one again and uses the same
   * slot.
   */
  @Test
  void settling_for_an_earlier_incarnation_undoes_no_commit_of_a_later_one() {
    var stage = new Stage("2pc-replicated");
    for (int refused = 0; refused < 3; refused++) {
      assertThat(stage.client("n1").txn(add(stage.left, -1))).containsEntry("code", 22L);
    }
    stage.lose("vote", stage.rightNode());
    stage.client("n1").begin(List.of(w(stage.neighbour, 2L)));
    stage.simulator().run(SOON);
    stage.restart("n1");
    stage.lose("decision", stage.rightNode());
    stage.simulator().run(Duration.ofMillis(50));
    TxnClient committed = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(Stage.outcomeOf(committed)).isEqualTo("txn_ok");
    assertThat(stage.doubts("n1", "n2", "n3", "n4", "n5")).isEmpty();
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  /**
   * No node can claim a slot or settle a transaction, and the slot holds a commit of the previous
   * incarnation.
   */
  @Test
  void a_slot_that_could_not_be_claimed_is_not_used() {
    var stage = new Stage("2pc-replicated");
    stage.lose("decision", "n1");
    TxnClient first = stage.begin(1);
    stage.simulator().run(SOON);
    assertThat(Stage.outcomeOf(first)).isEqualTo("txn_ok");
    stage.restart("n1");
    stage.simulator().filter((from, to, body) -> !is(body, "prepare"));
    stage.simulator().run(Duration.ofMillis(50));
    TxnClient second = stage.client("n1");
    long begun = second.begin(List.of(w("another key", 2L)));
    stage.simulator().run(Duration.ofMillis(550));
    stage.simulator().filter((from, to, body) -> !is(body, "prepare") || from.equals("n1"));
    assertThat(second.await(begun)).containsEntry("code", 11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  /** The right node has already prepared the transaction when the left node rejects it. */
  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void there_is_room_for_any_number_of_transactions_one_after_another(String system) {
    var stage = new Stage(system);
    stage.delay("execute", stage.leftNode(), Duration.ofMillis(10));
    for (long i = 0; i <= ParticipantLog.SLOTS; i++) {
      assertThat(stage.client("n1").txn(w(stage.right, i), add(stage.left, -1)))
          .containsEntry("code", 22L);
      stage.simulator().run(Duration.ofMillis(10));
    }
    for (long i = 0; i <= ParticipantLog.SLOTS; i++) {
      stage.client("n1").must(w(stage.right, i));
      stage.simulator().run(Duration.ofMillis(10));
    }
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, (long) ParticipantLog.SLOTS));
  }

  /**
   * One participant misses the abort, and settles the transaction after a later commit has reused
   * the slot.
   */
  @Test
  void an_aborted_transaction_is_not_mistaken_for_a_later_commit_in_its_slot() {
    var stage = new Stage("2pc-replicated");
    List<Stage.Sent> lost =
        stage.keepBack((from, to, body) ->
            is(body, "decision")
                && Boolean.FALSE.equals(body.get("commit"))
                && to.equals(stage.rightNode()));
    TxnClient aborted = stage.client("n1");
    assertThat(aborted.txn(w(stage.right, 1L), add(stage.left, -1))).containsEntry("code", 22L);
    stage.client("n1").must(w("another key", 2L));
    assertThat(stage.doubts(stage.rightNode())).contains("n1.1.1");
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(lost).isNotEmpty();
    assertThat(stage.doubts(stage.rightNode())).isEmpty();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }
}
