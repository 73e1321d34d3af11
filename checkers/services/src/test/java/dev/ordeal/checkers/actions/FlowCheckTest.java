package dev.ordeal.checkers.actions;

import static dev.ordeal.history.Op.Type.FAIL;
import static dev.ordeal.history.Op.Type.INFO;
import static dev.ordeal.history.Op.Type.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when flows, logs and views prove nothing. The differential tests cover the violations. */
class FlowCheckTest {
  private static final Flows.Kind BOOK = Flows.Kind.plain("book").with(Flows.Trait.GENERATES_ID);
  private static final Declaration ROWS = new Declaration("rows", Rule.EXACTLY_ONCE, "book");

  private static Script booked(Flows.Kind... kinds) {
    return new Script()
        .declaring(new Flows(List.of(kinds)))
        .attempt(200, Op.invoke("book", 501), OK, 1);
  }

  private static Verdict part(Script script, String name) {
    return script.verdict().parts().get(name);
  }

  @Test
  void an_idempotent_action_must_have_reached_the_server_twice() {
    var script =
        booked(BOOK.with(Flows.Trait.IDEMPOTENT)).observer(ROWS, List.of(), round -> List.of(1));
    assertThat(part(script, "flows").reason()).contains("no acknowledged book was repeated");

    script.attempt(300, Op.invoke("book", 501), OK, 1);
    assertThat(part(script, "flows").validity()).isEqualTo(Verdict.Validity.VALID);

    script.attempt(400, Op.invoke("book", 501), OK, 2);
    assertThat(script.result()).isEqualTo("repeated-effect");
  }

  @Test
  void the_verdict_notes_that_an_indeterminate_action_was_not_retried() {
    assertThat(notes(false, INFO))
        .containsExactly(
            "No book or order was sent twice: if your clients retry, add .idempotent().");
    assertThat(notes(true, INFO)).isEmpty();
    assertThat(notes(false, FAIL)).isEmpty();
  }

  @Test
  void that_note_is_the_same_whichever_action_was_indeterminate() {
    for (String f : List.of("book", "add")) {
      var script =
          booked(BOOK, Flows.Kind.plain("add"))
              .attempt(300, Op.invoke(f, 502), INFO, null)
              .observer(ROWS, List.of(), round -> List.of(1));
      assertThat(script.verdict().evidence().notes())
          .contains(
              "No add or book or order was sent twice: if your clients retry, add .idempotent().");
    }
  }

  private static List<String> notes(boolean isIdempotent, Op.Type outcome) {
    return booked(isIdempotent ? BOOK.with(Flows.Trait.IDEMPOTENT) : BOOK)
        .attempt(300, Op.invoke("book", 502), outcome, null)
        .observer(ROWS, List.of(), round -> List.of(1))
        .verdict()
        .evidence()
        .notes();
  }

  @Test
  void steps_must_have_competed() {
    var script =
        booked(
                BOOK,
                Flows.Kind.plain("pay").following("book"),
                Flows.Kind.plain("cancel").following("book"))
            .attempt(300, Op.invoke("pay", 1), OK, 1)
            .observer(ROWS, List.of(), round -> List.of(1));
    assertThat(part(script, "flows").reason()).contains("pay/cancel never competed");
    assertThat(part(script, "progress").toString()).contains("no cancel was invoked");

    script.attempt(400, Op.invoke("cancel", 1), FAIL, null);
    assertThat(part(script, "flows").validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void an_id_that_existed_before_the_run_proves_nothing() {
    var script =
        booked(BOOK)
            .attempt(300, Op.invoke("book", 502), OK, 2)
            .observer(ROWS, List.of(1), round -> List.of(1, 1, 2));

    assertThat(script.result()).isEqualTo("unknown");
    assertThat(part(script, "flows").reason()).contains("had before the first action: [1]");
  }

  @Test
  void ids_are_not_counted_without_knowing_the_old_ones() {
    assertThat(booked(BOOK).afterKill().observer(ROWS, List.of(), round -> List.of(1, 7)).result())
        .isEqualTo("surplus-effect");
    assertThat(booked(BOOK).observer(ROWS, List.of(7), round -> List.of(1, 7)).result())
        .isEqualTo("unknown");
    assertThat(part(booked(BOOK).observer(ROWS, null, round -> List.of(1, 7)), "effects").reason())
        .contains("cannot be counted");
  }

  @Test
  void an_unknown_id_with_only_some_effects_may_be_old_if_the_old_ones_are_unknown() {
    var events = new Declaration("events", Rule.AT_LEAST_ONCE, "book");
    Function<List<?>, Script> initially =
        old ->
            booked(BOOK)
                .attempt(300, Op.invoke("book", 502), INFO, null)
                .observer(ROWS, old, round -> List.of(1, 7))
                .observer(events, List.of(), round -> List.of(1));

    assertThat(initially.apply(List.of()).afterKill().result()).isEqualTo("partial-effect");
    assertThat(initially.apply(null).result()).isEqualTo("unknown");
  }

  @Test
  void a_failed_action_may_be_compensated_under_an_id_that_no_client_learnt() {
    var script =
        booked(BOOK)
            .attempt(300, Op.invoke("book", 502), FAIL, null)
            .observer(ROWS, List.of(), round -> List.of(1, 2))
            .observer(
                new Declaration("undone", Rule.COMPENSATION, "rows"),
                List.of(),
                round -> List.of(2));

    assertThat(part(script, "effects").validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void a_long_id_matches_its_text() {
    var script =
        booked(BOOK)
            .attempt(300, Op.invoke("book", 502), OK, Long.MAX_VALUE)
            .observer(ROWS, List.of(), round -> List.of(1, "" + Long.MAX_VALUE));

    assertThat(part(script, "effects").validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void rows_of_other_writers_are_ignored_if_the_ids_are_matched() {
    var owners = new Declaration("owners", Rule.IDENTITY, "book");
    var script =
        booked(BOOK)
            .attempt(300, Op.invoke("book", 502), INFO, null)
            .observer(
                owners,
                List.of(),
                round ->
                    List.of(
                        List.of(1, "c-501"), List.of(2, "502@example.org"), List.of(3, "c-5012")))
            .observer(ROWS, List.of(), round -> List.of(1, 502, 3, 3));

    assertThat(part(script, "effects").validity()).isEqualTo(Verdict.Validity.VALID);
  }

  @Test
  void a_misspelt_state_or_a_wrong_field_is_no_violation() {
    var states = new Declaration("states", Rule.STATE, "book", List.of("CREATED", "PAID"));
    var misspelt =
        booked(BOOK)
            .attempt(300, Op.invoke("book", 502), OK, 2)
            .observer(states, List.of(), round -> List.of(List.of(1, "NEW"), List.of(2, "PAID")));
    assertThat(part(misspelt, "effects").reason())
        .contains("never returned the state CREATED, but [NEW PAID]");

    var owners = new Declaration("owners", Rule.IDENTITY, "book");
    var wrong = booked(BOOK).observer(owners, List.of(), round -> List.of(List.of(1, "NEW")));
    assertThat(part(wrong, "effects").reason()).contains("no id of any action, but [[1 NEW]]");
  }

  /** Returns a run with the bookings 1 to 3, of which the last two are cancelled. */
  private static Script twoCancelled() {
    return booked(BOOK, Flows.Kind.plain("cancel").following("book"))
        .attempt(300, Op.invoke("book", 502), OK, 2)
        .attempt(400, Op.invoke("book", 503), OK, 3)
        .attempt(500, Op.invoke("cancel", 2), OK, 2)
        .attempt(600, Op.invoke("cancel", 3), OK, 3);
  }

  @Test
  void an_effect_that_a_step_always_removes_is_not_lost() {
    assertThat(
            twoCancelled().afterKill().observer(ROWS, List.of(), round -> List.of(1, 2)).result())
        .isEqualTo("lost-effect");

    var deleted = twoCancelled().observer(ROWS, List.of(), round -> List.of(1));
    assertThat(deleted.result()).isEqualTo("unknown");
    assertThat(part(deleted, "effects").reason()).contains("every entity after the step cancel");
  }

  @Test
  void states_in_the_wrong_order_are_no_violation() {
    var swapped = new Declaration("states", Rule.STATE, "cancel", List.of("NEW"));
    var rows = List.of(List.of(1, "NEW"), List.of(2, "CANCELLED"), List.of(3, "CANCELLED"));
    var script = twoCancelled().observer(swapped, List.of(), round -> rows);

    assertThat(script.result()).isEqualTo("unknown");
    assertThat(part(script, "effects").reason())
        .contains("never showed the state NEW after an acknowledged cancel");
  }

  @Test
  void an_entity_must_have_the_id_that_its_client_received() {
    var owners = new Declaration("owners", Rule.IDENTITY, "book");
    Function<Integer, Script> firstRow =
        id ->
            booked(BOOK)
                .attempt(300, Op.invoke("book", 502), OK, 2)
                .attempt(400, Op.invoke("book", 503), INFO, null)
                .observer(
                    owners,
                    List.of(),
                    round -> List.of(List.of(id, 501), List.of(8, 502), List.of(9, 503)));

    assertThat(firstRow.apply(1).afterKill().result()).isEqualTo("lost-effect");
    assertThat(part(firstRow.apply(7), "effects").reason())
        .contains("Make it return the generated id");
  }

  @Test
  void a_wrong_order_from_before_the_run_is_ignored_and_is_no_evidence() {
    var order = new Declaration("topic", Rule.ORDER, "");
    List<?> old = List.of(List.of(7, 2), List.of(7, 1));
    List<?> all = List.of(List.of(7, 2), List.of(7, 1), List.of(8, 1), List.of(8, 2));

    assertThat(new Script().observer(order, old, round -> old).result()).isEqualTo("unknown");
    assertThat(new Script().observer(order, old, round -> all).result()).isEqualTo("valid");
    assertThat(new Script().observer(order, old, round -> all).verdict().evidence().notes())
        .anyMatch(note -> note.contains("event 1 of key 7 arrived after event 2"));
  }

  @Test
  void a_view_that_is_still_catching_up_is_no_violation() {
    var views = new Declaration("views", Rule.AGREEMENT, "");
    IntFunction<List<?>> rows = count -> IntStream.range(0, count).boxed().toList();
    var script =
        new Script()
            .observer(
                views,
                List.of(List.of(), List.of()),
                round -> List.of(rows.apply(20), rows.apply(1 + round)));

    assertThat(script.result()).isEqualTo("unknown");
    assertThat(script.verdict().reason()).contains("not seen to settle");
  }

  @Test
  void views_that_another_writer_keeps_apart_are_no_violation() {
    var views = new Declaration("views", Rule.AGREEMENT, "");
    IntFunction<List<?>> rows = count -> IntStream.range(0, count).boxed().toList();
    var script =
        new Script()
            .observer(
                views,
                List.of(List.of(), List.of()),
                round -> List.of(rows.apply(3 + round), rows.apply(1 + round)));

    assertThat(script.result()).isEqualTo("unknown");
  }

  @Test
  void ids_that_the_identity_lacks_need_requests_that_explain_them() {
    var identity = new Declaration("identity", Rule.IDENTITY, "book");
    var script =
        booked(BOOK)
            .observer(identity, List.of(), round -> List.of(List.of(1, 501)))
            .observer(ROWS, List.of(), round -> List.of(1, 2));
    assertThat(script.result()).isEqualTo("unknown");
    assertThat(script.verdict().reason()).contains("more new ids that identity lacks");

    script.attempt(300, Op.invoke("book", 502), Op.Type.INFO, null);
    assertThat(script.result()).isEqualTo("partial-effect");
  }

  @Test
  void a_job_that_only_a_restart_revived_is_not_valid() {
    var job = new Declaration("job", Rule.RECURRENCE, "", List.of(50L));
    var script =
        new Script(2_000)
            .kill(1_700, 1_800, "n1")
            .sample(150, job, List.of(-2))
            .sample(1_650, job, List.of(-2));
    script.observer(job, List.of(), List::of);

    assertThat(script.verdict().evidence().gaps())
        .anyMatch(text -> text.startsWith("job made no progress"));
  }

  @Test
  void a_malformed_history_is_named() {
    var stray =
        booked(BOOK, Flows.Kind.plain("pay").following("book"))
            .attempt(300, Op.invoke("pay", 9), OK, 9);
    assertThat(stray.observer(ROWS, List.of(), round -> List.of(1)).verdict().reason())
        .contains("must be the id of an entity");

    var cyclic = booked(Flows.Kind.plain("book").following("book"));
    assertThat(cyclic.observer(ROWS, List.of(), round -> List.of(1)).verdict().reason())
        .contains("flows must list each action once");
  }
}
