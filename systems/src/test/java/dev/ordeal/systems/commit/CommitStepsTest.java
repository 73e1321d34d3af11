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
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the protocol rules of the correct two-phase commit variants. Each test scripts a scenario
 * that goes wrong without one rule and that random faults would rarely produce.
 */
class CommitStepsTest {
  private static final Duration SOON = Duration.ofMillis(100);
  private static final Duration LONG = Duration.ofSeconds(5);
  private static final List<?> ONE_IN_BOTH = List.of(List.of(1L), List.of(1L));
  private static final List<?> NONE_IN_BOTH = Arrays.asList(null, null);

  private static void pauseTheCoordinatorAtAVote(Stage stage) {
    stage
        .simulator()
        .filter((from, to, body) -> {
          if (is(body, "vote")) {
            stage.simulator().after(Duration.ZERO, () -> stage.simulator().pause("n1"));
          }
          return true;
        });
  }

  /** Isolates the coordinator from the first message of the given type onwards. */
  private static void isolateCoordinatorAt(Stage stage, String type) {
    var gone = new boolean[1];
    stage
        .simulator()
        .filter((from, to, body) -> {
          gone[0] |= is(body, type);
          return !gone[0] || !from.equals("n1") && !to.equals("n1");
        });
  }

  private static void deliverAll(Stage stage) {
    stage.simulator().filter((from, to, body) -> true);
  }

  /** Either the votes are lost, which causes an abort, or all commit messages are lost. */
  @ParameterizedTest
  @ValueSource(strings = {"vote", "decision"})
  void a_participant_in_doubt_ends_nothing_by_itself_however_long_the_coordinator_is_gone(
      String lost) {
    var stage = new Stage("2pc-durable");
    isolateCoordinatorAt(stage, lost);
    TxnClient client = stage.begin(1);
    stage.simulator().run(LONG);
    assertThat(stage.doubts(stage.leftNode())).hasSize(1);
    assertThat(stage.doubts(stage.rightNode())).isEqualTo(stage.doubts(stage.leftNode()));
    boolean commits = lost.equals("decision");
    assertThat(Stage.outcomeOf(client)).isEqualTo(commits ? "txn_ok" : 11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(commits ? ONE_IN_BOTH : NONE_IN_BOTH);
  }

  @Test
  void a_participant_that_settles_finds_the_commit_that_was_chosen() {
    var stage = new Stage("2pc-replicated");
    isolateCoordinatorAt(stage, "decision");
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(Stage.outcomeOf(client)).isEqualTo("txn_ok");
    assertThat(stage.doubts("n2", "n3", "n4", "n5")).isEmpty();
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  /** The coordinator resumes with all votes after the participants have agreed to abort. */
  @Test
  void a_coordinator_does_not_commit_what_the_participants_settled() {
    var stage = new Stage("2pc-replicated");
    pauseTheCoordinatorAtAVote(stage);
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(stage.doubts("n2", "n3", "n4", "n5")).isEmpty();
    stage.heal();
    assertThat(Stage.outcomeOf(client)).isEqualTo(14L);
    assertThat(stage.lists()).isEqualTo(NONE_IN_BOTH);
  }

  /**
   * Commits a transaction and restarts the coordinator before any participant learns of the
   * decision.
   */
  private static TxnClient restartCoordinatorBeforeAnnouncing(Stage stage) {
    var restarted = new boolean[1];
    stage
        .simulator()
        .filter((from, to, body) -> {
          boolean lost = is(body, "decision") && !restarted[0];
          if (lost) {
            stage
                .simulator()
                .after(
                    Duration.ZERO,
                    () -> {
                      if (!restarted[0]) {
                        restarted[0] = true;
                        stage.restart("n1");
                      }
                    });
          }
          return !lost;
        });
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofMillis(50));
    assertThat(restarted[0]).isTrue();
    return client;
  }

  @Test
  void a_coordinator_presumes_no_abort_if_an_earlier_incarnation_may_have_committed() {
    var stage = new Stage("2pc-replicated");
    TxnClient client = restartCoordinatorBeforeAnnouncing(stage);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(Stage.outcomeOf(client)).isEqualTo("txn_ok");
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  @Test
  void a_restarted_coordinator_uses_no_slot_that_still_holds_a_commit() {
    var stage = new Stage("2pc-replicated");
    restartCoordinatorBeforeAnnouncing(stage);
    stage.client("n1").must(w("another key", 2L));
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_transaction_in_doubt_keeps_its_locks_after_a_restart(String system) {
    var stage = new Stage(system);
    stage.lose("decision", stage.rightNode());
    stage.begin(1);
    stage.simulator().run(SOON);
    stage.restart(stage.rightNode());
    stage.simulator().run(SOON);
    assertThat(stage.doubts(stage.rightNode())).hasSize(1);
    assertThat(stage.client("n4").txn(append(stage.right, 2L))).containsEntry("code", 11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_transaction_in_doubt_keeps_its_read_locks_after_a_restart(String system) {
    var stage = new Stage(system);
    stage.lose("decision", stage.rightNode());
    stage.client("n1").send("type", "txn", "ops", List.of(w(stage.left, 1L), r(stage.right)));
    stage.simulator().run(SOON);
    stage.restart(stage.rightNode());
    stage.simulator().run(SOON);
    assertThat(stage.client("n4").txn(w(stage.right, 2L))).containsEntry("code", 11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(1L, null));
  }

  /** The coordinator is paused until the participants time out waiting for its decision. */
  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_participant_reports_that_it_released_the_locks_of_a_reader(String system) {
    var stage = new Stage(system);
    pauseTheCoordinatorAtAVote(stage);
    TxnClient reader = stage.client("n1");
    long reading = reader.begin(List.of(r(stage.left), r(stage.right)));
    stage.simulator().run(Duration.ofMillis(700));
    deliverAll(stage);
    stage.simulator().resume("n1");
    assertThat(reader.await(reading)).containsEntry("code", 30L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_reader_makes_way_for_an_older_writer_at_once(String system) {
    var stage = new Stage(system);
    List<Stage.Sent> late = stage.keepBack((from, to, body) -> is(body, "execute"));
    TxnClient writer = stage.client("n1");
    long writing = writer.begin(List.of(w(stage.left, 1L)));
    stage.simulator().run(Duration.ofMillis(40));
    stage.lose("execute", stage.rightNode());
    TxnClient reader = stage.client("n1");
    long reading = reader.begin(List.of(r(stage.left), r(stage.right)));
    stage.simulator().run(Duration.ofMillis(20));
    stage.deliver(late.get(0));
    assertThat(writer.await(writing)).containsEntry("type", "txn_ok");
    assertThat(reader.await(reading)).containsEntry("code", 30L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_reader_is_rejected_unless_its_locks_are_confirmed(String system) {
    var stage = new Stage(system);
    stage.lose("ack", "n1");
    assertThat(stage.client("n1").txn(r(stage.left), r(stage.right))).containsEntry("code", 11L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_reader_keeps_its_locks_until_all_have_voted(String system) {
    var stage = new Stage(system);
    stage.delay("execute", stage.rightNode(), Duration.ofMillis(300));
    TxnClient reader = stage.client("n1");
    long reading = reader.begin(List.of(r(stage.left), r(stage.right)));
    stage.simulator().run(Duration.ofMillis(20));
    deliverAll(stage);
    TxnClient writer = stage.begin(1);
    assertThat(TxnClient.values(reader.await(reading))).isEqualTo(NONE_IN_BOTH);
    assertThat(Stage.outcomeOf(writer)).isEqualTo(30L);
    assertThat(stage.lists()).isEqualTo(NONE_IN_BOTH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_repeated_commit_message_does_not_restore_the_old_value(String system) {
    var stage = new Stage(system);
    List<Stage.Sent> announced = stage.watch((from, to, body) -> is(body, "decision"));
    stage.client("n1").must(w(stage.right, 1L));
    stage.simulator().run(SOON);
    Map<String, @Nullable Object> first = announced.get(0).body();
    stage.client("n1").must(w(stage.right, 2L));
    stage.simulator().run(SOON);
    stage.simulator().request("n1", stage.rightNode(), first);
    stage.simulator().run(SOON);
    assertThat(stage.client("n1").must(r(stage.right))).containsExactly(2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void one_yes_is_not_enough(String system) {
    var stage = new Stage(system);
    stage.delay("execute", stage.rightNode(), Duration.ofMillis(50));
    assertThat(stage.client("n1").txn(w(stage.left, 1L), add(stage.right, -1)))
        .containsEntry("code", 22L);
    stage.simulator().run(SOON);
    assertThat(stage.lists()).isEqualTo(NONE_IN_BOTH);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void an_abort_after_the_vote_leaves_nothing_behind(String system) {
    var stage = new Stage(system);
    stage.delay("execute", stage.rightNode(), Duration.ofMillis(50));
    stage.client("n1").txn(append(stage.left, 1), add(stage.right, -1));
    stage.simulator().run(SOON);
    deliverAll(stage);
    stage.client("n1").must(append(stage.left, 2));
    stage.simulator().run(SOON);
    stage.restart(stage.leftNode());
    stage.simulator().run(SOON);
    assertThat(stage.lists()).isEqualTo(Arrays.asList(List.of(2L), null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void an_aborted_transaction_is_not_in_doubt_after_a_restart(String system) {
    var stage = new Stage(system);
    stage.delay("execute", stage.rightNode(), Duration.ofMillis(50));
    stage.client("n1").txn(append(stage.left, 1), add(stage.right, -1));
    stage.simulator().run(SOON);
    stage.simulator().kill("n1");
    stage.lose("decision", stage.leftNode());
    stage.restart(stage.leftNode());
    stage.simulator().run(SOON);
    assertThat(stage.doubts(stage.leftNode())).isEmpty();
  }

  /**
   * The older transaction's request is delayed, and reaches a node that has not yet received the
   * commit.
   */
  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_decided_transaction_is_not_aborted_for_an_older_one(String system) {
    var stage = new Stage(system);
    List<Stage.Sent> late = stage.keepBack((from, to, body) -> is(body, "execute"));
    TxnClient older = stage.client("n1");
    long waiting = older.begin(List.of(append(stage.right, 2L)));
    stage.simulator().run(Duration.ofMillis(40));
    var wounded = new boolean[1];
    stage
        .simulator()
        .filter((from, to, body) -> {
          wounded[0] |= is(body, "wound");
          return wounded[0] || !is(body, "decision") || !to.equals(stage.rightNode());
        });
    TxnClient younger = stage.begin(1);
    stage.simulator().run(Duration.ofMillis(60));
    assertThat(Stage.outcomeOf(younger)).isEqualTo("txn_ok");
    stage.deliver(late.get(0));
    assertThat(older.await(waiting)).containsEntry("type", "txn_ok");
    assertThat(wounded[0]).isTrue();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L, 2L)));
  }

  @Test
  void a_lost_response_to_the_relay_is_not_reported_to_the_client_as_an_abort() {
    var stage = new Stage("2pc-durable");
    stage.lose("submitted", "n3");
    assertThat(stage.client("n3").txn(append(stage.left, 1L), append(stage.right, 1L)))
        .containsEntry("code", 0L);
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  @Test
  void a_silent_coordinator_is_used_again_once_it_sends_a_message() {
    var stage = new Stage("2pc-durable");
    stage.simulator().kill("n1");
    assertThat(stage.client("n3").txn(append(stage.left, 1L))).containsEntry("code", 0L);
    assertThat(stage.client("n3").txn(append(stage.left, 2L))).containsEntry("code", 11L);
    stage.heal();
    stage.client("n3").must(append(stage.left, 3L));
    assertThat(stage.lists()).isEqualTo(Arrays.asList(List.of(3L), null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void without_message_loss_each_participant_gets_the_commit_once(String system) {
    var stage = new Stage(system);
    List<Stage.Sent> announced = stage.watch((from, to, body) -> is(body, "decision"));
    stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(announced.stream().map(Stage.Sent::to))
        .containsExactlyInAnyOrder(stage.leftNode(), stage.rightNode());
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }
}
