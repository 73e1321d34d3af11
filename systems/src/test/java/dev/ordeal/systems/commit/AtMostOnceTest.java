package dev.ordeal.systems.commit;

import static dev.ordeal.systems.commit.TxnClient.append;
import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.port.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that duplicated or delayed messages have no effect on two-phase commit, even across
 * restarts.
 */
class AtMostOnceTest {

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void replaying_every_message_after_restarts_is_harmless(String system) {
    var stage = new Stage(system);
    List<Stage.Sent> sent = stage.watch((from, to, body) -> true);
    stage.begin(1);
    stage.simulator().run(Duration.ofMillis(500));
    stage.begin(2);
    stage.simulator().run(Duration.ofMillis(500));
    List<Stage.Sent> past = List.copyOf(sent);
    assertThat(past.stream().map(message -> Bodies.type(message.body())))
        .contains("execute", "vote", "decision", "ack");

    for (String restarted : List.of("none", stage.rightNode(), "n1")) {
      if (!restarted.equals("none")) {
        stage.restart(restarted);
        stage.simulator().run(Duration.ofSeconds(1));
      }
      past.forEach(stage::deliver);
      stage.simulator().run(Duration.ofSeconds(2));
      assertThat(stage.lists())
          .as("%s restarted", restarted)
          .isEqualTo(List.of(List.of(1L, 2L), List.of(1L, 2L)));
      assertThat(stage.doubts("n1", "n2", "n3", "n4", "n5")).isEmpty();
    }
  }

  /**
   * The call commits, its response is lost, and duplicates reach both this incarnation and the
   * next.
   */
  @Test
  void a_call_of_another_node_is_executed_once_however_often_it_comes() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> calls =
        stage.watch(
            (from, to, body) -> is(body, "submit"), (from, to, body) -> !is(body, "submitted"));
    var client = new TxnClient(stage.simulator(), "client", "n2");
    long call = client.begin(List.of(append(stage.left, 1L), append(stage.right, 1L)));
    stage.simulator().run(Duration.ofMillis(100));
    List.copyOf(calls).forEach(stage::deliver);
    stage.simulator().run(Duration.ofMillis(100));
    stage.restart("n1");
    stage.simulator().run(Duration.ofMillis(50));
    List.copyOf(calls).forEach(stage::deliver);
    assertThat(client.await(call)).containsEntry("code", 0L);
    stage.heal();
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  @Test
  void a_call_to_an_unknown_coordinator_is_resent_and_executed_once() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> calls =
        stage.watch(
            (from, to, body) -> is(body, "submit"),
            (from, to, body) -> !is(body, "hello", "welcome"));
    stage.restart("n2");
    stage.simulator().run(Duration.ofMillis(50));
    var client = new TxnClient(stage.simulator(), "client", "n2");
    client.must(append(stage.left, 1L), append(stage.right, 1L));
    stage.heal();
    stage.restart("n1");
    stage.simulator().run(Duration.ofMillis(50));
    List.copyOf(calls).forEach(stage::deliver);
    stage.simulator().run(Duration.ofMillis(200));
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  @Test
  void a_request_that_comes_after_the_abort_is_not_taken() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> late =
        stage.keepBack((from, to, body) -> is(body, "execute") && to.equals(stage.rightNode()));
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(Stage.outcomeOf(client)).isEqualTo(11L);
    stage.heal();
    stage.simulator().kill("n1");
    late.forEach(stage::deliver);
    stage.simulator().run(Duration.ofMillis(20));
    assertThat(stage.doubts(stage.rightNode())).isEmpty();
    stage.heal();
    assertThat(stage.lists()).isEqualTo(Arrays.asList(null, null));
  }

  @Test
  void a_coordinator_reports_an_unknown_transaction_as_aborted() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> announced = stage.watch((from, to, body) -> is(body, "decision"));
    stage.simulator().request("n3", "n1", Bodies.of("type", "inquire", "txn", "n1.1.77"));
    stage.simulator().run(Duration.ofMillis(20));
    assertThat(announced.stream().map(sent -> Boolean.TRUE.equals(sent.body().get("commit"))))
        .containsExactly(false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void a_clients_request_is_executed_once_if_it_comes_twice(String system) {
    var stage = new Stage(system);
    var ops = List.of(append(stage.left, 1L), append(stage.right, 1L));
    for (int copy = 0; copy < 2; copy++) {
      stage.simulator().request("client", "n3", Bodies.of("type", "txn", "ops", ops, "msg_id", 1L));
      stage.simulator().run(Duration.ofMillis(200));
    }
    assertThat(stage.lists()).isEqualTo(List.of(List.of(1L), List.of(1L)));
  }

  /** A restarted node numbers its calls from one again. */
  @Test
  void a_response_to_an_earlier_incarnation_is_ignored() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> responses = stage.keepBack((from, to, body) -> is(body, "submitted"));
    new TxnClient(stage.simulator(), "former", "n3").begin(List.of(append(stage.left, 1L)));
    stage.simulator().run(Duration.ofMillis(100));
    stage.restart("n3");
    stage.simulator().run(Duration.ofMillis(50));
    var client = new TxnClient(stage.simulator(), "client", "n3");
    long call = client.begin(List.of(append(stage.right, 2L)));
    stage.deliver(responses.get(0));
    stage.simulator().run(Duration.ofMillis(100));
    assertThat(client.response(call)).isEmpty();
    stage.deliver(responses.get(1));
    assertThat(TxnClient.values(client.await(call))).containsExactly(2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2pc-durable", "2pc-replicated"})
  void an_incarnation_number_that_peers_have_seen_is_never_reused(String system) {
    var stage = new Stage(system);
    var incarnations = new ArrayList<Object>();
    stage
        .simulator()
        .filter((from, to, body) -> {
          boolean greets = is(body, "hello", "welcome");
          if (greets && from.equals("n2") && to.equals("n1")) {
            incarnations.add(Bodies.number(body, "life"));
            stage
                .simulator()
                .after(Duration.ZERO, () -> stage.simulator().powerLoss("n2", key -> false));
          }
          return true;
        });
    var greeting = new Message("n1", Bodies.of("type", "hello", "life", 1L));
    for (int restarts = 0; restarts < 4; restarts++) {
      stage.restart("n2");
      stage.simulator().program("n2").receive(greeting);
      stage.simulator().run(Duration.ofMillis(50));
    }
    assertThat(incarnations.stream().distinct()).as("lives heard of: %s", incarnations).hasSize(4);
  }

  @Test
  void a_request_whose_abort_comes_while_it_is_being_written_leaves_no_doubt() {
    var stage = new Stage("2pc-durable");
    List<Stage.Sent> kept = stage.keepBack((from, to, body) -> to.equals(stage.rightNode()));
    TxnClient client = stage.begin(1);
    stage.simulator().run(Duration.ofSeconds(1));
    assertThat(Stage.outcomeOf(client)).isEqualTo(11L);
    stage.simulator().kill("n1");
    for (String type : List.of("execute", "decision")) {
      stage.deliverAtOnce(Stage.ofType(kept, type).get(0));
    }
    stage.simulator().run(Duration.ofMillis(50));
    assertThat(stage.doubts(stage.rightNode())).isEmpty();
  }
}
