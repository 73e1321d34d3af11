package dev.ordeal.systems.consensus;

import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the protocol rules of {@link CasPaxos}. Each test scripts a scenario that goes wrong
 * without one rule and that random faults would rarely produce.
 */
class StepsTest {
  /** A proposer outside the cluster whose messages the tests write. */
  private static final String OUTSIDER = "stranger";

  private static final long OUTSIDE_PROPOSER = Ballot.proposer(100, 1);

  private final Simulator simulator = new Simulator(7, 5, Registers::new);

  StepsTest() {
    simulator.run(Duration.ofMillis(20));
  }

  /** Returns whether the node is n1 or n2, the minority that all proposers contact first. */
  private static boolean isMinor(String node) {
    return List.of("n1", "n2").contains(node);
  }

  /** Sends a request to an acceptor and returns its response. */
  private Map<String, @Nullable Object> request(
      String node, Map<String, @Nullable Object> request) {
    int before = simulator.inbox(OUTSIDER).size();
    simulator.request(OUTSIDER, node, request);
    simulator.run(Duration.ofMillis(20));
    List<Map<String, @Nullable Object>> responses = simulator.inbox(OUTSIDER);
    assertThat(responses).as("answers to %s", request).hasSize(before + 1);
    return responses.get(before);
  }

  private static Map<String, @Nullable Object> peek() {
    return Bodies.of("type", "peek", "key", "r", "round", 1L);
  }

  private static Map<String, @Nullable Object> prepare(long ballot) {
    return Bodies.of("type", "prepare", "key", "r", "round", 1L, "ballot", ballot);
  }

  /** Returns an accept request for a list with one ID. */
  private static Map<String, @Nullable Object> accept(long ballot, long id) {
    Map<String, @Nullable Object> request =
        Bodies.of("type", "accept", "key", "r", "round", 1L, "ballot", ballot);
    return Bodies.with(
        Bodies.with(request, "lineage", List.of(Ballot.ZERO)),
        "state",
        Bodies.of("ids", List.of(id)));
  }

  private List<Outcome> change(String node, long id) {
    var outcomes = new ArrayList<Outcome>();
    Registers.of(simulator, node).change("r", Registers.append(id), outcomes::add);
    return outcomes;
  }

  private List<Outcome> read(String node) {
    var outcomes = new ArrayList<Outcome>();
    Registers.of(simulator, node).read("r", Registers.READ, outcomes::add);
    return outcomes;
  }

  private List<Object> listAt(String node) {
    List<Outcome> outcomes = read(node);
    simulator.run(Duration.ofMillis(500));
    return chosen(outcomes);
  }

  private static List<Object> chosen(List<Outcome> outcomes) {
    assertThat(outcomes).hasOnlyElementsOfType(Outcome.Chosen.class).hasSize(1);
    return Registers.ids(((Outcome.Chosen) outcomes.get(0)).answer());
  }

  private void restart(String node) {
    simulator.powerLoss(node, record -> false);
    simulator.start(node);
  }

  @Test
  void an_acceptor_accepts_nothing_below_what_it_promised() {
    request("n2", prepare(Ballot.of(6, OUTSIDE_PROPOSER)));
    assertThat(request("n2", accept(Ballot.of(5, OUTSIDE_PROPOSER), 50)))
        .containsEntry("type", "conflict");
    assertThat(request("n2", peek()))
        .containsEntry("ballot", Ballot.ZERO)
        .containsEntry("state", null);
  }

  @Test
  void an_acceptor_promises_nothing_below_what_it_promised() {
    request("n2", prepare(Ballot.of(6, OUTSIDE_PROPOSER)));
    assertThat(request("n2", prepare(Ballot.of(5, OUTSIDE_PROPOSER))))
        .containsEntry("type", "conflict");
    assertThat(request("n2", accept(Ballot.of(5, OUTSIDE_PROPOSER), 50)))
        .containsEntry("type", "conflict");
  }

  @Test
  void an_acceptor_keeps_what_it_promised_to_a_prepare_over_a_restart() {
    request("n2", prepare(Ballot.of(6, OUTSIDE_PROPOSER)));
    restart("n2");
    assertThat(request("n2", accept(Ballot.of(5, OUTSIDE_PROPOSER), 50)))
        .containsEntry("type", "conflict");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_acceptor_keeps_what_it_promised_along_with_an_acceptance(boolean restarted) {
    request("n2", accept(Ballot.of(5, OUTSIDE_PROPOSER), 50));
    if (restarted) {
      restart("n2");
    }
    long between = Ballot.of(5, OUTSIDE_PROPOSER + 1);
    assertThat(request("n2", prepare(between))).containsEntry("type", "conflict");
    assertThat(request("n2", accept(between, 51))).containsEntry("type", "conflict");
    assertThat(request("n2", accept(Ballot.of(6, OUTSIDE_PROPOSER), 60)))
        .containsEntry("type", "accepted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"promise", "accepted"})
  void the_state_of_an_acceptor_is_durable_before_it_responds(String responseType) {
    simulator.filter((from, to, body) -> {
      if (from.equals("n2") && is(body, responseType)) {
        simulator.after(Duration.ZERO, () -> simulator.powerLoss("n2", record -> false));
      }
      return true;
    });
    long ballot = Ballot.of(5, OUTSIDE_PROPOSER);
    simulator.request(
        "n1", "n2", responseType.equals("promise") ? prepare(ballot) : accept(ballot, 50));
    simulator.run(Duration.ofMillis(20));
    simulator.start("n2");
    assertThat(request("n2", prepare(Ballot.of(4, OUTSIDE_PROPOSER))))
        .containsEntry("type", "conflict");
    assertThat(request("n2", peek()))
        .containsEntry("ballot", responseType.equals("promise") ? Ballot.ZERO : ballot);
  }

  @Test
  void a_change_takes_a_majority_of_promises() {
    simulator.filter((from, to, body) -> !isMinor(from) && !isMinor(to));
    List<Outcome> first = change("n3", 0);
    simulator.run(Duration.ofMillis(200));
    assertThat(chosen(first)).containsExactly(0L);

    simulator.filter((from, to, body) -> !is(body, "prepare") || isMinor(to));
    List<Outcome> second = change("n1", 1);
    simulator.run(Duration.ofSeconds(2));
    simulator.filter((from, to, body) -> true);
    assertThat(listAt("n4")).containsExactly(0L);
    assertThat(second).hasOnlyElementsOfType(Outcome.Untouched.class).hasSize(1);
  }

  @Test
  void a_change_takes_a_majority_of_acceptances() {
    simulator.filter((from, to, body) -> !is(body, "accept") || to.equals("n2"));
    List<Outcome> change = change("n1", 0);
    simulator.run(Duration.ofSeconds(2));
    simulator.powerLoss("n1", record -> false);
    simulator.powerLoss("n2", record -> false);
    assertThat(listAt("n4")).isEmpty();
    assertThat(change).hasOnlyElementsOfType(Outcome.Unknown.class).hasSize(1);
  }

  @Test
  void a_read_takes_a_majority() {
    simulator.filter((from, to, body) -> isMinor(from) == isMinor(to));
    List<Outcome> change = change("n3", 0);
    simulator.run(Duration.ofMillis(200));
    assertThat(chosen(change)).containsExactly(0L);
    List<Outcome> read = read("n1");
    simulator.run(Duration.ofSeconds(2));
    assertThat(read).hasOnlyElementsOfType(Outcome.Untouched.class).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"1,2,3", "1,3,2", "2,1,3", "2,3,1", "3,1,2", "3,2,1"})
  void a_change_is_made_to_what_was_accepted_under_the_greatest_ballot(
      long first, long second, long third) {
    request("n1", accept(Ballot.of(first, OUTSIDE_PROPOSER), first));
    request("n2", accept(Ballot.of(second, OUTSIDE_PROPOSER), second));
    request("n3", accept(Ballot.of(third, OUTSIDE_PROPOSER), third));
    List<Outcome> change = change("n1", 9);
    simulator.run(Duration.ofMillis(500));
    assertThat(chosen(change)).containsExactly(3L, 9L);
  }

  @Test
  void a_proposer_reuses_no_ballot_or_round_of_an_earlier_incarnation() {
    var ballots = new ArrayList<Object>();
    var rounds = new ArrayList<Object>();
    simulator.filter((from, to, body) -> {
      if (from.equals("n1") && to.equals("n2") && is(body, "prepare")) {
        ballots.add(Bodies.number(body, "ballot"));
        rounds.add(Bodies.number(body, "round"));
        simulator.after(Duration.ZERO, () -> simulator.powerLoss("n1", record -> false));
      }
      return true;
    });
    for (int incarnation = 0; incarnation < 4; incarnation++) {
      restart("n1");
      change("n1", incarnation);
      simulator.run(Duration.ofMillis(30));
    }
    assertThat(ballots).hasSize(4).doesNotHaveDuplicates();
    assertThat(rounds).hasSize(4).doesNotHaveDuplicates();
  }

  /**
   * The ballot was promised together with the previous change, and only one acceptor accepted it.
   */
  @Test
  void a_change_that_reached_one_acceptor_only_leaves_its_ballot_to_no_other() {
    chosen(settled(change("n1", 0)));
    simulator.filter((from, to, body) -> !is(body, "accept") || to.equals("n2"));
    List<Outcome> lost = change("n1", 1);
    simulator.run(Duration.ofSeconds(2));
    assertThat(lost).hasOnlyElementsOfType(Outcome.Unknown.class).hasSize(1);
    simulator.filter((from, to, body) -> true);
    List<Object> list = chosen(settled(change("n1", 2)));
    simulator.powerLoss("n3", record -> false);
    assertThat(listAt("n1")).isEqualTo(list);
    assertThat(list).startsWith(0L).endsWith(2L);
  }

  private List<Outcome> settled(List<Outcome> outcomes) {
    simulator.run(Duration.ofMillis(500));
    return outcomes;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void an_acceptor_denies_to_have_accepted_only_what_it_never_did(boolean restarted) {
    Map<String, @Nullable Object> accepted = accept(Ballot.of(5, OUTSIDE_PROPOSER), 50);
    request("n2", accepted);
    if (restarted) {
      restart("n2");
    }
    request("n2", accept(Ballot.of(8, OUTSIDE_PROPOSER + 1), 80));
    assertThat(request("n2", accepted))
        .containsEntry("type", "conflict")
        .containsEntry("never", false);
    assertThat(request("n2", accept(Ballot.of(6, OUTSIDE_PROPOSER), 60)))
        .containsEntry("type", "conflict")
        .containsEntry("never", true);
  }

  @Test
  void a_read_returns_only_after_a_majority_has_accepted_its_value() {
    request("n2", accept(Ballot.of(1, OUTSIDE_PROPOSER), 70));
    simulator.filter((from, to, body) -> !is(body, "accept"));
    List<Outcome> read = read("n1");
    simulator.run(Duration.ofMillis(700));
    assertThat(read).isEmpty();

    simulator.filter((from, to, body) -> true);
    simulator.run(Duration.ofMillis(300));
    assertThat(chosen(read)).containsExactly(70L);
    simulator.powerLoss("n2", record -> false);
    assertThat(listAt("n4")).containsExactly(70L);
  }

  /** Proposes a change at n1, and drops all messages to n1 once it has sent its accept requests. */
  private List<Outcome> proposeAndDropResponses(long id) {
    var proposed = new boolean[1];
    simulator.filter((from, to, body) -> {
      proposed[0] |= from.equals("n1") && is(body, "accept");
      return !(proposed[0] && to.equals("n1"));
    });
    List<Outcome> outcomes = change("n1", id);
    simulator.run(Duration.ofMillis(30));
    return outcomes;
  }

  private void proceed(long firstId, long lastId) {
    for (long id = firstId; id <= lastId; id++) {
      List<Outcome> outcomes = change("n2", id);
      simulator.run(Duration.ofMillis(id == firstId ? 200 : 30));
      chosen(outcomes);
    }
    simulator.filter((from, to, body) -> true);
    simulator.run(Duration.ofSeconds(1));
  }

  @Test
  void an_applied_change_is_not_reapplied_over_a_later_one() {
    List<Outcome> first = proposeAndDropResponses(0);
    proceed(1, 1);
    assertThat(chosen(first)).containsExactly(0L);
    assertThat(listAt("n3")).containsExactly(0L, 1L);
  }

  @Test
  void a_change_is_not_reapplied_if_too_many_later_ones_hide_its_outcome() {
    List<Outcome> first = proposeAndDropResponses(0);
    proceed(1, 9);
    assertThat(first).hasOnlyElementsOfType(Outcome.Unknown.class).hasSize(1);
    assertThat(listAt("n3")).hasSize(10).doesNotHaveDuplicates();
  }
}
