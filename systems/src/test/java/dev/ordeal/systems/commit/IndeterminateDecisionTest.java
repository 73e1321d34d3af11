package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.append;
import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a coordinator of {@code 2pc-replicated} that proposes to commit but does not learn the
 * outcome of its proposal.
 */
class IndeterminateDecisionTest {
  private static final List<?> ONE_IN_BOTH = List.of(List.of(1L), List.of(1L));

  private final Stage stage = new Stage("2pc-replicated");

  /** Applies the filter once the coordinator has requested votes. */
  private void afterProposal(Simulator.Filter passes) {
    var requested = new boolean[1];
    stage
        .simulator()
        .filter((from, to, body) -> {
          requested[0] |= is(body, "execute");
          return !requested[0] || passes.passes(from, to, body);
        });
  }

  /**
   * Starts a transaction whose coordinator, after requesting votes, receives only votes and wound
   * messages.
   */
  private TxnClient begin(boolean dropsRetries, String... blocked) {
    afterProposal((from, to, body) -> {
      boolean dropsIncoming = to.equals("n1") && !is(body, "vote", "wound");
      boolean dropsOutgoing = dropsRetries && from.equals("n1") && is(body, "prepare");
      boolean unknown =
          List.of(blocked).contains(to) && is(body, "promise", "accepted", "peeked", "conflict");
      return !dropsIncoming && !dropsOutgoing && !unknown;
    });
    return stage.begin(1);
  }

  @Test
  void no_abort_is_reported_to_the_client() {
    TxnClient client = begin(false);
    stage.simulator().run(Duration.ofSeconds(2));
    assertThat(Stage.outcomeOf(client)).isEqualTo(0L);
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
    assertThat(stage.doubts("n1")).hasSize(1);
    stage.heal();
    assertThat(stage.doubts("n1", "n2", "n3", "n4", "n5")).isEmpty();
    assertThat(stage.simulator().inbox("writer-1")).as("it is answered once").hasSize(1);
  }

  @Test
  void it_aborts_nothing_for_an_older_transaction() {
    List<Stage.Sent> late = stage.keepBack((from, to, body) -> is(body, "execute"));
    new TxnClient(stage.simulator(), "older", "n1").begin(List.of(append(stage.right, 2L)));
    stage.simulator().run(Duration.ofMillis(40));
    TxnClient younger = begin(false);
    stage.simulator().run(Duration.ofMillis(60));
    stage.deliver(late.get(0));
    stage.simulator().run(Duration.ofMillis(100));
    assertThat(Stage.outcomeOf(younger)).isNull();
    stage.heal();
    assertThat(Stage.outcomeOf(younger)).isEqualTo("txn_ok");
    assertThat(stage.lists().get(0)).isEqualTo(List.of(1L));
  }

  /** One participant settles the transaction. The other cannot, and depends on the coordinator. */
  @Test
  void it_aborts_nothing_when_its_retries_are_lost_too() {
    TxnClient client = begin(true, stage.rightNode());
    stage.simulator().run(Duration.ofMillis(1_800));
    assertThat(Stage.outcomeOf(client)).isEqualTo(0L);
    assertThat(stage.doubts(stage.leftNode())).isEmpty();
    assertThat(stage.doubts(stage.rightNode())).hasSize(1);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(ONE_IN_BOTH);
  }

  /**
   * No decision has been chosen here. A participant queries the coordinator, which then crashes.
   */
  @Test
  void it_announces_no_commit_before_that_is_chosen() {
    afterProposal((from, to, body) -> {
      boolean proposes = from.equals("n1") && is(body, "accept", "prepare");
      boolean isAnnouncement = is(body, "decision") && to.equals(stage.leftNode());
      return !proposes && !isAnnouncement;
    });
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(150));
    assertThat(stage.doubts("n1")).hasSize(1);
    stage.simulator().kill("n1");
    stage.simulator().run(Duration.ofSeconds(1));
    stage.heal();
    assertThat(stage.doubts("n1", "n2", "n3", "n4", "n5")).isEmpty();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }
}
