package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.append;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how participants resolve in-doubt transactions while the coordinator is unavailable. */
class TerminationTest {
  private static final Duration LONG = Duration.ofSeconds(5);

  /** Makes the coordinator crash after its decision has reached only the given node. */
  private static void coordinatorNotifies(Stage stage, String node) {
    stage
        .simulator()
        .filter((from, to, body) -> {
          boolean announced = from.equals("n1") && "decision".equals(body.get("type"));
          if (announced) {
            stage.simulator().after(Duration.ofMillis(10), () -> stage.simulator().kill("n1"));
          }
          return !announced || to.equals(node);
        });
  }

  @Test
  void a_participant_that_knows_the_decision_informs_the_others() {
    var stage = new Stage("2pc-durable");
    coordinatorNotifies(stage, stage.leftNode());
    stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(stage.doubts(stage.leftNode(), stage.rightNode())).isEmpty();
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  @Test
  void one_that_has_not_voted_gives_up_its_vote_and_all_abort() {
    var stage = new Stage("2pc-durable");
    stage.instead("execute", stage.rightNode(), () -> stage.simulator().kill("n1"));
    stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(stage.doubts("n2", "n3", "n4", "n5")).isEmpty();
    stage.heal();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }

  /** The participant has applied the commit and no longer remembers it. */
  @Test
  void a_restarted_participant_does_not_deny_its_vote() {
    var stage = new Stage("2pc-durable");
    coordinatorNotifies(stage, stage.leftNode());
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(50));
    stage.restart(stage.leftNode());
    stage.simulator().run(LONG);
    assertThat(stage.doubts(stage.leftNode())).isEmpty();
    assertThat(stage.doubts(stage.rightNode())).hasSize(1);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  /** The participant is queried while it waits for a lock that becomes free soon afterwards. */
  @Test
  void one_that_waits_for_a_lock_gives_up_its_vote_for_good() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> announced =
        stage.keepBack((from, to, body) -> "decision".equals(body.get("type")));
    new TxnClient(stage.simulator(), "holder", "n1").begin(List.of(append(stage.right, 5L)));
    stage.simulator().run(Duration.ofMillis(40));
    var gone = new boolean[1];
    stage
        .simulator()
        .filter((from, to, body) -> {
          boolean coordinators = from.equals("n1") || to.equals("n1");
          gone[0] |= "vote".equals(body.get("type")) && from.equals(stage.leftNode());
          return !coordinators || !gone[0] && !"decision".equals(body.get("type"));
        });
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(160));
    stage.deliver(announced.get(0));
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(stage.doubts(stage.leftNode(), stage.rightNode())).isEmpty();
    stage.heal();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, List.of(5L)));
  }

  /** Another participant's query arrives before the coordinator's request. */
  @Test
  void one_that_gave_up_its_vote_does_not_vote_yes_afterwards() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> late =
        stage.keepBack((from, to, body) ->
            "undecided".equals(body.get("type"))
                || "execute".equals(body.get("type")) && to.equals(stage.rightNode()));
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofMillis(250));
    assertThat(stage.doubts(stage.leftNode())).isEmpty();
    stage.deliver(late.get(0));
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(Stage.outcomeOf(client)).isEqualTo(11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }

  /** The key becomes free before the coordinator times out. */
  @Test
  void no_participant_gives_up_its_vote_while_the_coordinator_is_up() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> announced =
        stage.keepBack((from, to, body) ->
            "decision".equals(body.get("type")) && to.equals(stage.rightNode()));
    new TxnClient(stage.simulator(), "holder", "n1").begin(List.of(append(stage.right, 5L)));
    stage.simulator().run(Duration.ofMillis(40));
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofMillis(170));
    stage.deliver(announced.get(0));
    stage.simulator().run(Duration.ofMillis(30));
    assertThat(Stage.outcomeOf(client)).isEqualTo("txn_ok");
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(5L, 1L)));
  }

  @Test
  void settling_is_retried_until_a_majority_is_available() {
    var stage = new Stage("2pc-replicated");
    stage.instead("vote", stage.rightNode(), () -> stage.simulator().kill("n1"));
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(100));
    stage.simulator().filter((from, to, body) -> !"prepare".equals(body.get("type")));
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(stage.doubts(stage.leftNode())).hasSize(1);
    stage.simulator().filter((from, to, body) -> true);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(stage.doubts("n2", "n3", "n4", "n5")).isEmpty();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }

  @Test
  void if_all_participants_are_in_doubt_they_block_and_report_it() {
    var stage = new Stage("2pc-durable");
    coordinatorNotifies(stage, "nobody");
    TxnClient client = stage.begin(1);
    stage.simulator().run(LONG);
    assertThat(Stage.outcomeOf(client)).isEqualTo("txn_ok");
    assertThat(stage.doubts(stage.leftNode())).hasSize(1);
    assertThat(stage.doubts(stage.rightNode())).isEqualTo(stage.doubts(stage.leftNode()));
    stage.heal();
    assertThat(stage.doubts(stage.leftNode(), stage.rightNode())).isEmpty();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  @Test
  void a_transaction_on_a_key_in_doubt_fails_definitely() {
    var stage = new Stage("2pc-durable");
    stage.lose("decision", stage.rightNode());
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(200));
    assertThat(stage.doubts(stage.rightNode())).hasSize(1);
    var other = new TxnClient(stage.simulator(), "other", "n4");
    assertThat(other.txn(append(stage.right, 2L))).containsEntry("code", 11L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  @Test
  void with_replicated_decisions_no_single_stop_leaves_a_doubt() {
    for (String message : List.of("execute", "vote", "decision", "ack")) {
      var stage = new Stage("2pc-replicated");
      stage.instead(message, "n1", () -> stage.simulator().kill("n1"));
      stage.begin(1);
      stage.simulator().run(Duration.ofSeconds(2));
      assertThat(stage.doubts("n2", "n3", "n4", "n5")).as("at %s", message).isEmpty();
      List<?> lists = stage.lists();
      assertThat(lists.get(0)).as("at %s", message).isEqualTo(lists.get(1));
      var other = new TxnClient(stage.simulator(), "other", "n4");
      other.must(append(stage.left, 2L), append(stage.right, 2L));
    }
  }

  @Test
  void the_decision_of_a_participant_binds_a_late_coordinator() {
    var stage = new Stage("2pc-replicated");
    stage.instead("vote", stage.rightNode(), () -> stage.simulator().pause("n1"));
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(stage.doubts("n2", "n3", "n4", "n5")).isEmpty();
    stage.heal();
    assertThat(Stage.outcomeOf(client)).isNotEqualTo("txn_ok");
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }
}
