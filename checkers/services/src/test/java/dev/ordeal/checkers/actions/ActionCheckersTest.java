package dev.ordeal.checkers.actions;

import static dev.ordeal.checkers.actions.internal.Rule.ALWAYS;
import static dev.ordeal.checkers.actions.internal.Rule.AT_LEAST_ONCE;
import static dev.ordeal.checkers.actions.internal.Rule.AT_MOST_ONCE;
import static dev.ordeal.checkers.actions.internal.Rule.COMPENSATION;
import static dev.ordeal.checkers.actions.internal.Rule.EVENTUALLY;
import static dev.ordeal.checkers.actions.internal.Rule.EXACTLY_ONCE;
import static dev.ordeal.history.Op.Type.FAIL;
import static dev.ordeal.history.Op.Type.INFO;
import static dev.ordeal.history.Op.Type.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Expectations;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
class ActionCheckersTest {
  private static final Declaration STOCK = new Declaration("stock", ALWAYS, "");
  private static final Declaration CACHE = new Declaration("cache", EVENTUALLY, "");
  private static final Declaration REFUNDS = new Declaration("refunds", COMPENSATION, "charges");

  private static List<Long> times(int count) {
    return Collections.nCopies(count, 7L);
  }

  private static Script order(Op.Type outcome) {
    return new Script().order(500, 7, outcome);
  }

  @Test
  void a_missing_effect_is_not_reported_if_a_duplicate_ended_the_wait_for_it() {
    IntFunction<Script> withCap =
        millis ->
            new Script(10_000, millis)
                .order(300, 1L, Op.Type.OK)
                .order(400, 2L, Op.Type.OK)
                .effect("rows", Rule.EXACTLY_ONCE, round -> List.of(2L, 2L));

    assertThat(withCap.apply(10_000).result()).contains("lost-effect", "repeated-effect");
    assertThat(withCap.apply(300_000).result()).isEqualTo("repeated-effect");
  }

  /** The oracle tries both explanations of an action: that it took effect, and that it did not. */
  @Test
  void every_steady_state_is_valid_exactly_if_the_definition_allows_it() {
    var rules = List.of(EXACTLY_ONCE, AT_LEAST_ONCE, AT_MOST_ONCE);
    for (Op.Type outcome : List.of(OK, FAIL, INFO)) {
      for (int i = 0; i < 9 * 27; i++) {
        Rule first = rules.get(i % 3);
        Rule second = rules.get(i / 3 % 3);
        int charges = i / 9 % 3;
        int refunds = i / 27 % 3;
        int shipments = i / 81;
        boolean happened = allows(first, charges - refunds) && allows(second, shipments);
        boolean hadNoEffect = charges == refunds && shipments == 0;
        boolean isLegal = (outcome != FAIL && happened) || (outcome != OK && hadNoEffect);

        Verdict verdict =
            order(outcome)
                .afterKill()
                .effect("charges", first, round -> times(charges))
                .observer(REFUNDS, List.of(), round -> times(refunds))
                .effect("shipments", second, round -> times(shipments))
                .verdict();

        assertThat(verdict.validity())
            .as("%s: %s %d - %d, %s %d", outcome, first, charges, refunds, second, shipments)
            .isEqualTo(isLegal ? Verdict.Validity.VALID : Verdict.Validity.INVALID);
      }
    }
  }

  private static boolean allows(Rule rule, int count) {
    return count == 1
        || (rule == AT_LEAST_ONCE && count > 1)
        || (rule == AT_MOST_ONCE && count == 0);
  }

  @ParameterizedTest
  @CsvSource({
    "OK, 1, 0, 0, lost-effect",
    "OK, 1, 1, 1, lost-effect",
    "INFO, 1, 0, 0, partial-effect",
    "INFO, 2, 0, 1, repeated-effect",
    "FAIL, 1, 0, 0, aborted-effect",
    "FAIL, 1, 2, 0, excess-compensation",
    "INFO, 0, 1, 0, excess-compensation"
  })
  void anomalies_are_named(Op.Type outcome, int charges, int refunds, int shipments, String name) {
    var script =
        order(outcome)
            .afterKill()
            .effect("charges", EXACTLY_ONCE, round -> times(charges))
            .observer(REFUNDS, List.of(), round -> times(refunds))
            .effect("shipments", EXACTLY_ONCE, round -> times(shipments));

    assertThat(script.result()).isEqualTo(name);
    assertThat(AnomalyTable.named(name)).isPresent();
  }

  @Test
  void the_witness_names_the_id_its_result_its_counts_and_the_fault() {
    Verdict verdict =
        order(INFO)
            .order(200, 6, INFO)
            .kill(400, 900, "broker")
            .effect("charges", EXACTLY_ONCE, round -> List.of(6, "7"))
            .effect("shipments", EXACTLY_ONCE, round -> List.of())
            .verdict();

    assertThat(verdict.counts()).containsEntry("partial-effect", Verdict.Count.exactly(2));
    assertThat(verdict.anomalies().get(0).because())
        .isEqualTo(
            "order 7 is indeterminate, but took effect only in part, and is missing from shipments."
                + " It ran during kill broker. Effects of order 7 observed at 11.951s: charges 1,"
                + " shipments 0");
    assertThat(verdict.anomalies().get(1).because()).contains("0.199s before kill broker");
  }

  @Test
  void the_witness_names_the_fault_that_a_hold_has_prepared() {
    Verdict verdict =
        order(OK)
            .order(200, 6, INFO)
            .hold(150, 310)
            .kill(300, 900, "broker")
            .effect("charges", EXACTLY_ONCE, round -> List.of(6, 7))
            .effect("shipments", EXACTLY_ONCE, round -> List.of(7))
            .verdict();

    assertThat(verdict.anomalies().get(0).because())
        .contains("during hold app->db, just before kill broker");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a       | n1       | kill n1 and hold a->db
          a b     | n1       | kill n1 and hold (a->db and b->db)
          a b c   | n1       | kill n1 and hold (a->db, b->db and 1 more link)
          a b c d | n1       | kill n1 and hold (a->db, b->db and 2 more links)
          a b c   | n1 n2    | kill n2, kill n1 and 1 more fault
          a b c   | n1 n2 n3 | kill n3, kill n2 and 2 more faults
          """)
  void a_list_of_faults_encloses_their_targets_and_names_what_it_counts(
      String senders, String killed, String expected) {
    Script script = order(OK).hold(300, 900, List.of(senders.split(" ")));
    for (String node : killed.split(" ")) {
      script.kill(400, 900, node);
    }

    Verdict verdict = script.effect("charges", EXACTLY_ONCE, round -> times(2)).verdict();

    assertThat(verdict.anomalies().getFirst().because()).contains("during " + expected + ". ");
  }

  @Test
  void an_action_that_completes_late_is_never_a_violation() {
    for (int charged = 6; charged <= Script.LAST_ROUND; charged++) {
      for (int shipped = 0; shipped <= Script.LAST_ROUND + 1; shipped++) {
        int one = charged;
        int other = shipped;
        var script =
            order(INFO)
                .effect("charges", EXACTLY_ONCE, round -> times(round >= one ? 1 : 0))
                .effect("shipments", EXACTLY_ONCE, round -> times(round >= other ? 1 : 0));

        assertThat(script.result()).isEqualTo(shipped > Script.LAST_ROUND ? "unknown" : "valid");
      }
    }
  }

  @Test
  void a_refund_that_is_read_before_its_charge_is_no_violation() {
    var script =
        order(INFO)
            .effect("charges", EXACTLY_ONCE, round -> List.of())
            .observer(REFUNDS, List.of(), round -> times(round == Script.LAST_ROUND ? 1 : 0));

    assertThat(script.result()).isEqualTo("unknown");
  }

  @Test
  void a_backlog_that_is_still_shrinking_is_inconclusive() {
    var script =
        order(OK).order(600, 8, OK).effect("shipments", EXACTLY_ONCE, round -> times(round / 9));

    assertThat(script.verdict().reason())
        .contains(
            "order 8 was acknowledged (observed effects: shipments 0)", "Raise the recovery time");
  }

  @Test
  void duplicates_are_reported_even_if_they_come_late_and_keep_coming() {
    var script = order(OK).effect("charges", EXACTLY_ONCE, round -> times(Math.max(1, round - 5)));

    assertThat(script.result()).isEqualTo("repeated-effect");
  }

  @Test
  void an_observer_that_stops_working_proves_no_loss() {
    var script = order(OK).effect("charges", EXACTLY_ONCE, round -> round > 6 ? null : List.of());

    assertThat(script.result()).isEqualTo("unknown");
  }

  @Test
  void an_observer_that_fails_is_inconclusive_but_hides_no_other_violation() {
    var broken = new Declaration("shipments", EXACTLY_ONCE, "order");

    assertThat(order(OK).observer(broken, null, round -> null).verdict().reason())
        .contains("shipments never succeeded: no such table", "Remove that cause");
    assertThat(order(OK).afterKill().observer(broken, List.of(), round -> null).verdict().reason())
        .contains("shipments did not succeed after the final heal: no such table", "recovery time");
    assertThat(
            order(OK)
                .observer(broken, null, round -> null)
                .effect("charges", EXACTLY_ONCE, round -> times(2))
                .result())
        .isEqualTo("repeated-effect");
  }

  @Test
  void an_observer_that_fails_without_faults_gets_no_advice_to_wait_longer() {
    var broken = new Declaration("shipments", EXACTLY_ONCE, "order");
    Script withoutFaults = order(OK);
    Script beforeKill = order(OK).sample(600, broken, null).kill(700, 900, "db");

    for (Script script : List.of(withoutFaults, beforeKill)) {
      Verdict verdict = script.observer(broken, List.of(), round -> null).verdict();

      assertThat(verdict.reason())
          .contains(
              "the observer shipments failed without any fault, and has not succeeded since: no"
                  + " such table. Correct that error");
      assertThat(verdict.evidence().gaps()).noneMatch(gap -> gap.contains("recovery"));
    }
  }

  @Test
  void an_invariant_whose_observer_stops_working_gets_no_advice_to_wait_longer() {
    var script = order(OK).observer(CACHE, List.of(), round -> round > 2 ? null : List.of(7));

    assertThat(script.verdict().parts().get("invariants").reason())
        .endsWith("Correct the observer cache, which stopped working: no such table");
  }

  @Test
  void a_charge_is_not_checked_if_its_refunds_are_unknown() {
    var script =
        order(FAIL)
            .effect("charges", EXACTLY_ONCE, round -> times(1))
            .observer(REFUNDS, List.of(), round -> null);

    assertThat(script.result()).isEqualTo("unknown");
  }

  @Test
  void ids_match_in_any_form() {
    for (Object id : List.of(7, 7.0, "7", "7.00", "7   ", "007")) {
      assertThat(order(OK).effect("charges", EXACTLY_ONCE, round -> List.of(id)).result())
          .as("%s", id)
          .isEqualTo("valid");
    }
  }

  @Test
  void ids_that_no_action_issued_are_valid_in_a_run_without_faults() {
    Verdict verdict = order(OK).effect("charges", EXACTLY_ONCE, r -> List.of(7, 3, 3)).verdict();

    assertThat(verdict.validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void an_observer_of_the_wrong_column_is_inconclusive() {
    var keys = new Declaration("shipments", EXACTLY_ONCE, "order");

    assertThat(order(OK).observer(keys, List.of(), round -> List.of(1, 2)).verdict().reason())
        .contains("shipments returned no id of any action, but [1 2]");
    assertThat(order(OK).observer(keys, List.of(1, 2), round -> List.of(1, 2)).result())
        .isEqualTo("unknown");
  }

  @Test
  void an_effect_that_was_never_observed_is_inconclusive() {
    for (Rule rule : List.of(EXACTLY_ONCE, AT_LEAST_ONCE, AT_MOST_ONCE)) {
      var blind = new Declaration("mails", rule, "order");
      Verdict verdict = order(OK).observer(blind, List.of(), round -> List.of()).verdict();

      assertThat(verdict.validity()).isEqualTo(Verdict.Validity.UNKNOWN);
      assertThat(verdict.reason()).contains("mails never returned the id of any action");
    }
  }

  @Test
  void an_effect_that_no_later_action_has_is_stalled_and_not_lost() {
    var hung =
        order(OK).afterKill().order(2_100, 8, OK).effect("mails", EXACTLY_ONCE, round -> List.of());
    var lossy = order(OK).order(2_100, 8, OK).effect("mails", EXACTLY_ONCE, round -> List.of(8));

    assertThat(hung.result()).isEqualTo("stalled-effect");
    assertThat(hung.verdict().anomalies().get(0).because())
        .contains("4 of the 4 actions acknowledged since 0.501s lack it", "has not shrunk");
    assertThat(AnomalyTable.named("stalled-effect")).isPresent();
    assertThat(lossy.result()).isEqualTo("lost-effect");
  }

  @Test
  void a_stall_that_began_at_a_kill_also_names_a_later_silence() {
    var script =
        order(OK)
            .order(600, 8, OK)
            .kill(400, 900, "app")
            .silence(1_500, "app", "kafka")
            .effect("mails", EXACTLY_ONCE, round -> List.of());

    assertThat(script.result()).isEqualTo("stalled-effect");
    assertThat(script.verdict().anomalies().get(0).because())
        .contains("during kill app", "met silence app->kafka");
  }

  @Test
  void one_sample_violates_an_invariant_that_must_always_hold() {
    assertThat(stock(List.of(), List.of()).result()).isEqualTo("valid");
    assertThat(stock(List.of(), List.of("sku")).result()).isEqualTo("invariant-violation");
    assertThat(stock(List.of("sku"), List.of("sku")).verdict().reason())
        .contains("already violated before the first action");
    assertThat(stock(List.of(), null).verdict().reason()).contains("never succeeded under load");
  }

  private static Script stock(List<?> initially, List<?> underLoad) {
    return new Script()
        .observer(STOCK, initially, round -> List.of())
        .sample(700, STOCK, underLoad);
  }

  @Test
  void an_eventual_invariant_is_violated_only_by_a_lasting_mismatch() {
    assertThat(cache(round -> round < 10 ? List.of("a") : List.of())).isEqualTo("valid");
    assertThat(cache(round -> List.of("a"))).isEqualTo("invariant-not-restored");
    assertThat(cache(round -> round < 9 ? List.of() : List.of("a"))).isEqualTo("unknown");
    assertThat(cache(round -> List.of("item " + round))).isEqualTo("unknown");
    assertThat(cache(round -> IntStream.range(round, 20).boxed().toList())).isEqualTo("unknown");
    assertThat(new Script().observer(CACHE, List.of("a"), round -> List.of("a")).result())
        .isEqualTo("unknown");
  }

  private static String cache(IntFunction<List<?>> rounds) {
    return new Script().observer(CACHE, List.of(), rounds).result();
  }

  @Test
  void every_node_must_work_again() {
    UnaryOperator<Op> error = op -> op.info(FailureCause.ERROR, "500");
    UnaryOperator<Op> timeout = op -> op.info(FailureCause.NO_RESPONSE, "timeout");

    assertThat(probed(node -> Op::ok).result()).isEqualTo("valid");
    assertThat(probed(node -> timeout).result()).isEqualTo("no-progress");
    assertThat(probed(node -> node == 0 ? Op::ok : error).verdict().anomalies())
        .singleElement()
        .extracting(Anomaly::because)
        .asString()
        .startsWith("no order succeeded on n2 after the final heal, in 9 attempts");
    assertThat(probed(node -> op -> op.fail("409")).verdict().reason()).contains("test data");
  }

  private static Script probed(IntFunction<UnaryOperator<Op>> byNode) {
    return new Script().observer(CACHE, List.of(), round -> List.of()).probes(byNode);
  }

  @Test
  void observations_are_no_evidence_about_the_system() {
    History observed =
        probed(node -> op -> op.info(FailureCause.NO_RESPONSE, "timeout"))
            .kill(400, 900, "n1")
            .order(500, 7, INFO)
            .sample(600, STOCK, List.of())
            .sample(950, STOCK, null)
            .sample(1_000, STOCK, List.of())
            .history();
    History alone = observed.filter(op -> !op.f().startsWith("observe:"));

    assertThat(evidence(observed).evidence()).isEqualTo(evidence(alone).evidence());
    assertThat(evidence(observed).counts()).isEqualTo(evidence(alone).counts());
    assertThat(evidence(observed).stats()).isEqualTo(evidence(alone).stats());
    assertThat(evidence(observed).evidence().gaps()).isNotEmpty();
  }

  private static Verdict evidence(History history) {
    return EvidenceOf.complete(
        Verdict.valid(),
        history,
        Map.of("kill", "restart"),
        Expectations.standard(),
        List.of("n1", "n2"),
        Duration.ofSeconds(10));
  }

  @Test
  void no_prefix_of_a_history_proves_a_loss() {
    History whole = order(OK).effect("charges", EXACTLY_ONCE, round -> List.of()).history();
    for (int size = 0; whole.time(size) < 10e9; size++) {
      Verdict verdict =
          ActionCheckers.actions().check(History.of(whole.stream().limit(size).toList()));

      assertThat(verdict.validity()).as("%d ops", size).isEqualTo(Verdict.Validity.UNKNOWN);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "p0 invoke order 1, no observations",
    "p0 invoke observe:a {rule sometimes}|p1 invoke observe:b {rule always}, must state its rule",
    "p0 invoke observe:a {rule always}|p0 ok observe:a 5, must return a list",
    "p0 invoke observe:a {rule always}|p1 invoke order 1|p2 invoke order 1, unique id",
    "p0 invoke observe:a {rule compensation of b}, never observed"
  })
  void a_malformed_history_is_inconclusive(String lines, String reason) {
    History history = History.parse(lines.replace('|', '\n'));

    assertThat(ActionCheckers.actions().check(history).reason()).contains(reason);
  }
}
