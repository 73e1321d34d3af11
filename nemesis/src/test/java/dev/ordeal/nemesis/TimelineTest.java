package dev.ordeal.nemesis;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.cluster.Grudge.Link;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.cluster.simulated.SimulatedBackend;
import dev.ordeal.harness.cluster.simulated.SimulatedHost;
import dev.ordeal.harness.cluster.simulated.SimulatedNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests timelines, triggers at points, and the faults of single messages. */
@Tag("ci")
class TimelineTest {
  @TempDir private Path folder;

  /** The messages that n2 has received, as in {@code ping 3}. */
  private final List<String> received = new ArrayList<>();

  /** Every 100 ms, n1 sends n2 a numbered {@code ping} and {@code note}. Pings get a response. */
  private final class Sender implements SimulatedNode {
    private SimulatedHost host;

    @Override
    public void start(SimulatedHost newHost) {
      host = newHost;
      if (host.name().equals("n1")) {
        host.after(ofMillis(100), () -> send(1));
      }
    }

    private void send(long number) {
      host.send("n2", Map.of("type", "ping", "number", number));
      host.send("n2", Map.of("type", "note", "number", number));
      if (number < 9) {
        host.after(ofMillis(100), () -> send(number + 1));
      }
    }

    @Override
    public void receive(String from, Map<String, @Nullable Object> body) {
      if (host.name().equals("n2")) {
        received.add(body.get("type") + " " + body.get("number"));
        if ("ping".equals(body.get("type"))) {
          host.send(from, Map.of("type", "pong"));
        }
      }
    }

    @Override
    public boolean leads() {
      return host.name().equals("n2") && received.contains("ping 4");
    }
  }

  private Run run(String steps) {
    return Rehearsal.in(folder)
        .trial(Plan.parse("timeline [" + steps + "]"))
        .on(SimulatedBackend.of(3, name -> new Sender()))
        .time(ofSeconds(2))
        .run();
  }

  private static List<String> faults(Run run) {
    return Rehearsal.hits(run).stream()
        .filter(op -> !op.matches(".* (watch|unwatch|hit|heal)"))
        .toList();
  }

  private List<String> received(String type) {
    return received.stream()
        .filter(one -> one.startsWith(type))
        .map(one -> one.substring(5))
        .toList();
  }

  @Test
  void steps_overlap_and_a_step_without_a_target_is_not_retried() {
    Run run =
        run(
            "at 300 ms: pause n3, for 1 s at 100 ms: kill n2, for 500 ms at 200 ms: kill n2, for 1"
                + " s");
    assertThat(faults(run))
        .containsExactly(
            "0.100 kill n2",
            "0.200 kill ",
            "0.300 pause n3",
            "0.600 restart n2",
            "1.300 resume n3");
  }

  @Test
  void a_triggered_fault_follows_the_event_before_any_other() {
    Run run = run("at 250 ms, when all reaches \"receive ping\": kill it, for 5 s");
    assertThat(received).endsWith("note 2", "ping 3");
    assertThat(faults(run)).containsExactly("0.300 kill n2");
  }

  @Test
  void each_occurrence_fires_only_the_steps_that_began_first() {
    String step = "at %s ms, when n1 reaches \"send ping\", after 10 ms: pause %s, for 20 ms ";
    assertThat(
            faults(
                run(step.formatted(0, "n3") + step.formatted(0, "n2") + step.formatted(1, "it"))))
        .containsExactly(
            "0.110 pause n3",
            "0.110 pause n2",
            "0.130 resume n3",
            "0.130 resume n2",
            "0.210 pause n1",
            "0.230 resume n1");
  }

  @Test
  void a_step_can_last_until_the_next_of_its_queue_is_injected() {
    Run run =
        run(
            """
            at 0 s, when n1 reaches "send ping": pause n3, for 1 s or until the next step
            at 0 s, when n1 reaches "send note": bump-clock n1 1 s,
              for 500 ms or until the next step
            at 1 ms, when n1 reaches "send ping", after 30 ms: kill n2,
              for 50 ms or until the next step
            """);
    assertThat(faults(run))
        .containsSubsequence(
            "0.100 pause n3", "0.230 kill n2", "0.230 resume n3", "0.280 restart n2")
        .last()
        .asString()
        .startsWith("0.600 ");
  }

  @Test
  void a_node_that_becomes_the_leader_reaches_a_point() {
    Run run = run("at 0 s, when all reaches \"lead\": pause it, for 100 ms");
    assertThat(faults(run)).containsExactly("0.400 pause n2", "0.500 resume n2");
  }

  @Test
  void a_partition_of_the_triggering_node_loses_the_messages_in_flight() {
    run("at 250 ms, when all reaches \"send ping\": partition it->rest, for 150 ms");
    assertThat(received("ping")).containsExactly("1", "2", "5", "6", "7", "8", "9");
  }

  @Test
  void an_event_heals_a_fault_early() {
    Run run = run("at 150 ms: kill n3, for 1 s or until n2 reaches \"send pong\"");
    assertThat(faults(run)).containsExactly("0.150 kill n3", "0.200 restart n3");
  }

  @Test
  void the_final_heal_fires_no_trigger() {
    Run run = run("at 1 s: kill n3, for 5 s at 1 s, when all reaches \"start\": kill it, for 1 s");
    assertThat(Rehearsal.times(run)).last().isEqualTo("2.000 heal");
  }

  @Test
  void the_final_heal_delivers_slowed_messages_at_once_and_in_order() {
    run("at 250 ms: slow n1->n2 60 s 50 s, for 300 ms");
    assertThat(received("ping")).containsExactly("1", "2", "3", "4", "5", "6", "7", "8", "9");
  }

  @Test
  void only_messages_of_the_type_are_dropped() {
    Run run = run("at 150 ms: drop-messages n1->n2 ping 1, for 600 ms");
    assertThat(received("ping")).containsExactly("1", "8", "9");
    assertThat(received("note")).hasSize(9);
    assertThat(run.verdict().evidence().faults().get("drop-messages").bit()).isEqualTo(1);
  }

  @Test
  void a_held_message_is_overtaken_and_arrives_after_the_heal() {
    run("at 150 ms: hold-messages n1|rest ping 1, for 300 ms");
    assertThat(received("ping")).containsExactly("1", "3", "4", "2", "5", "6", "7", "8", "9");
  }

  @Test
  void delayed_messages_are_reordered_but_not_lost() {
    run("at 0 s: delay-messages everybody ping 200 ms, for 1 s");
    assertThat(received("ping")).isNotEqualTo(received("note"));
    assertThat(received("ping")).containsExactlyInAnyOrderElementsOf(received("note"));
  }

  @Test
  void a_repeated_message_follows_a_later_one_of_its_type() {
    run("at 150 ms: repeat-messages n1->n2 ping 1, for 400 ms");
    assertThat(String.join("", received("ping"))).matches("12324[23]5[234]6789");
    assertThat(received("note")).hasSize(9);
  }

  @Test
  void a_fault_that_matches_no_message_is_not_confirmed() {
    Run run = run("at 0 s: hold-messages everybody pnig, for 1 s");
    assertThatThrownBy(run::assertValid).hasMessageContaining("no message of the type pnig");
  }

  @Test
  void messages_of_clients_are_rejected() {
    assertThatThrownBy(() -> run("at 0 s: drop-messages clients *, for 1 s"))
        .isInstanceOf(SetupFailure.class)
        .hasMessageContaining("only messages between nodes");
  }

  @ParameterizedTest
  @CsvSource({
    "n1+n2|rest, n3>n1 n3>n2 n1>n3 n2>n3",
    "rest->n1, n2>n1 n3>n1",
    "n1|n2&n3->n1, n2>n1 n3>n1 n1>n2"
  })
  void a_shape_names_groups_of_nodes(String shape, String links) {
    var grudge = Shape.of(shape).grudge(List.of("n1", "n2", "n3"), new SplittableRandom(0));
    assertThat(grudge.links())
        .map((Link link) -> link.from() + ">" + link.to())
        .containsExactly(links.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "kill n1, for 1 s | expected a step such as",
        "at 1 s: kill n1 | the end of the fault",
        "at 1 s: kill n1, for 1 s or until the next step | only a step with 'when'",
        "at 1 s, when ok write: kill n1, for 1 s | cannot wait for client operations"
      })
  void a_malformed_step_is_rejected(String step, String message) {
    assertThatThrownBy(() -> Plan.parse("timeline [" + step + " x")).hasMessageContaining(message);
  }
}
