package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.run.internal.Diagram;
import dev.ordeal.results.run.internal.Diagram.Arrow;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the sequence diagram of a failure shows a message that a message fault affected. */
class MessageLossDiagramTest {
  @TempDir private Path folder;

  /** n1 sends n2 a {@code vote} at 200 ms, and at 900 ms a message that fails an assertion. */
  private static final class Voter implements SimulatedNode {
    private SimulatedHost host;

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      if (host.name().equals("n1")) {
        host.after(ofMillis(200), () -> host.send("n2", Map.of("type", "vote")));
        host.after(ofMillis(900), () -> host.send("n2", Map.of("type", "poison")));
      }
    }

    @Override
    public void receive(String from, Map<String, @Nullable Object> body) {
      host.always(!"poison".equals(body.get("type")), "no poison");
    }
  }

  /** Returns the arrow of the vote in a run with these faults. */
  private Arrow vote(String steps) {
    Run run =
        Rehearsal.in(folder)
            .trial(Plan.parse("timeline [" + steps + "]"))
            .on(SimulatedBackend.of(2, name -> new Voter()))
            .store(RunStore.at(folder))
            .time(ofSeconds(2))
            .run();
    var arrows =
        Diagram.read(run.directory().resolve(Diagram.FILE)).rows().stream()
            .filter(row -> row.label().equals("vote"))
            .flatMap(row -> row.arrows().stream())
            .toList();
    assertThat(arrows).hasSize(1);
    return arrows.get(0);
  }

  @Test
  void a_dropped_message_is_marked_as_lost_to_the_fault() {
    Arrow vote = vote("at 100 ms: drop-messages n1->n2 vote 1, for 400 ms");
    assertThat(vote.arrives()).isEqualTo(Arrow.LOST);
    assertThat(vote.detail()).contains("sent at 0.200s, lost: a fault dropped it");
  }

  @Test
  void a_held_message_is_not_lost_but_arrives_at_the_heal() {
    Arrow vote = vote("at 100 ms: hold-messages n1->n2 vote, for 400 ms");
    assertThat(vote.arrives()).isNotIn(Arrow.LOST, Arrow.IN_FLIGHT);
    assertThat(vote.detail()).containsPattern("received after 30\\d\\.\\d ms");
  }

  @Test
  void a_message_that_is_still_held_at_the_failure_is_in_flight() {
    Arrow vote = vote("at 100 ms: hold-messages n1->n2 vote, for 1 s");
    assertThat(vote.arrives()).isEqualTo(Arrow.IN_FLIGHT);
  }

  @Test
  void a_held_message_that_is_released_to_a_node_that_is_down_is_lost_for_that_reason() {
    Arrow vote =
        vote("at 100 ms: hold-messages n1->n2 vote, for 400 ms at 400 ms: kill n2, for 300 ms");
    assertThat(vote.arrives()).isEqualTo(Arrow.LOST);
    assertThat(vote.detail()).contains("lost: the receiver was down");
  }
}
