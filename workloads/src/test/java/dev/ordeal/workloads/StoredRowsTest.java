package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.history.Op;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the rows that no action explains, the content of rows, and the witness of a duplicate key.
 */
@Tag("ci")
class StoredRowsTest extends NotesFixture {
  @Test
  void ids_that_no_response_had_pass_with_a_waiver() {
    var actions = create(HTTP).eventually(exactlyOnce(LIST.fields("id")));

    trial(actions).recovery(ofSeconds(4)).waive("unmatched-ids").run().assertValid();
  }

  @Test
  void an_empty_row_after_a_fault_is_unexplained_beside_seed_data_and_a_heartbeat() {
    server.add(Map.of("title", "welcome"));
    every(1, 0);
    fault = () -> server.add(Map.of());
    assertThat(because(run(matched(LIST)), "unexplained-effect"))
        .contains("nil", "kill n1", ".otherWriters(\"null\")");
  }

  @Test
  void the_rows_of_a_start_and_of_a_job_hide_no_other_text() {
    beforeFault = ofSeconds(6);
    server.add(Map.of("title", "started"));
    every(1, 0);
    fault =
        () -> {
          server.add(Map.of("title", "started"));
          server.add(Map.of("title", "note-"));
        };
    assertThat(because(run(matched(LIST)), "unexplained-effect"))
        .contains("note-")
        .doesNotContain("heartbeat");
  }

  @Test
  void a_server_may_omit_zero_values() {
    run(matched(LIST)
            .stores(
                LIST.fields("id", ""), n -> Map.of("price", 1.5, "stars", 0, "labels", List.of())))
        .assertValid();
  }

  @Test
  void a_zero_value_that_the_server_returns_otherwise_must_not_vanish() {
    fault = () -> server.notes.get(1L).remove("done");

    assertThat(
            because(
                run(matched(LIST).stores(LIST.fields("id", ""), NotesFixture::note)),
                "wrong-content"))
        .contains("done");
  }

  @Test
  void a_null_is_not_false_although_other_rows_omit_a_field() {
    server.add(Map.of("title", "welcome"));
    fault = () -> server.notes.get(2L).put("done", Optional.empty());
    Run run = run(matched(LIST).stores(LIST.fields("id", "done"), n -> false));
    assertThat(because(run, "wrong-content")).contains("sent false, but its row has nil");
  }

  @Test
  void an_omission_that_only_follows_a_fault_decides_nothing() {
    var hasFailed = new AtomicBoolean();
    fault = () -> hasFailed.set(true);
    assertInconclusive(
        matched(LIST)
            .stores(LIST.fields("id", ""), n -> hasFailed.get() ? Map.of("stars", 0) : Map.of()),
        "expect null for it in stores(...)");
  }

  @Test
  void the_last_digit_of_a_long_decimal_counts() {
    var amount = new BigDecimal("1234567890123456789.01");
    fault = () -> server.notes.get(1L).put("amount", new BigDecimal("1234567890123456789.02"));
    Run run =
        run(
            Actions.of("pay", HTTP, (http, n) -> http.post("/notes").json(new Payment(n, amount)))
                .observerTimeout(ofSeconds(60))
                .eventually(exactlyOnce(LIST.fields("n")))
                .stores(LIST.fields("n", ""), n -> new Payment(n, amount)));
    assertThat(because(run, "wrong-content")).contains("789.01", "789.02", "notes-content: 1");
  }

  private record Payment(long n, BigDecimal amount) {}

  @Test
  void a_chosen_id_that_no_action_sent_is_unexplained() {
    beforeFault = ofSeconds(6);
    fault = () -> server.add(Map.of("n", 0));
    var actions =
        Actions.of("create", HTTP, (http, n) -> http.post("/notes").json(Map.of("n", n)))
            .observerTimeout(ofSeconds(60));
    because(run(actions.eventually(exactlyOnce(LIST.fields("n")))), "unexplained-effect");
  }

  @Test
  void seed_data_that_coincides_with_an_early_fault_is_valid() {
    every(1_000, 3);

    run(matched(LIST)).assertValid();
  }

  @Test
  void seed_data_must_not_vanish() {
    server.add(Map.of("title", "welcome"));
    fault = () -> server.notes.remove(1L);

    assertThat(because(run(matched(LIST)), "lost-row")).contains("welcome", "kill n1");
  }

  @Test
  void seed_data_that_follows_the_first_action_hides_no_other_text() {
    beforeFault = ofSeconds(6);
    every(1_000, 1);
    fault = () -> server.add(Map.of("title", "note-"));

    assertThat(because(run(matched(LIST)), "unexplained-effect")).contains("note-");
  }

  @Test
  void declared_writers_may_add_rows() {
    fault = () -> server.add(Map.of());
    run(matched(LIST).otherWriters()).assertValid();
  }

  @Test
  void rows_that_every_start_writes_are_valid_with_the_suggested_line() {
    fault = () -> server.add(Map.of("title", "started as " + UUID.randomUUID()));
    fault.run();

    assertInconclusive(matched(LIST), ".otherWriters(\"started as *\")");
    run(matched(LIST).otherWriters("started as *")).assertValid();
  }

  @Test
  void a_periodic_job_that_first_writes_after_the_fault_is_valid() {
    every(6, 6);
    trial(matched(LIST)).run().assertValid();
    assertThat(server.notes.values()).anyMatch(note -> note.containsValue("heartbeat"));
  }

  private void every(int period, int first) {
    var next = new AtomicLong(first);
    clock =
        seconds -> {
          // A control begins at 0 again.
          if (seconds == 0 && next.get() > (first > 0 ? first : period)) {
            next.set(first);
          }
          if (seconds >= next.get()) {
            next.addAndGet(period);
            server.add(Map.of("title", "heartbeat"));
          }
        };
  }

  @Test
  void rows_that_keep_coming_since_the_fault_do_not_pass() {
    fault = () -> clock = seconds -> server.add(Map.of());
    because(run(matched(LIST)), "unexplained-effect");
  }

  @Test
  void a_changed_field_is_wrong_content() {
    fault = () -> server.notes.get(1L).put("price", 15);
    Run run =
        run(
            matched(LIST)
                .stores(
                    LIST.fields("id", "seat", "price"),
                    n -> List.of("s" + n / 2, new BigDecimal("1.50"))));
    assertThat(because(run, "wrong-content"))
        .containsPattern("create \\d+ sent .*1.5.*but its row has .*15");
    assertThat(run.verdict().anomalies().get(0).witness()).anyMatch(op -> op.f().equals("create"));
  }

  @Test
  void an_empty_row_that_the_count_allows_is_wrong_content() {
    server.hasErrors = false;
    fault =
        () -> {
          server.hasErrors = true;
          server.add(Map.of());
        };
    Run run =
        run(
            create(HTTP)
                .eventually(exactlyOnce(LIST.fields("id")))
                .stores(LIST.fields("id", ""), NotesFixture::note));
    assertThat(because(run, "wrong-content")).contains("which no request sent");
  }

  @Test
  void unknown_ids_prove_nothing_if_the_control_has_some_too() {
    fault = () -> server.add(Map.of());

    assertInconclusive(
        create(HTTP)
            .eventually(exactlyOnce(LIST.fields("id")))
            .stores(LIST.fields("id", ""), NotesFixture::note),
        "notes has ids that no response had");
  }

  @Test
  void content_that_never_matches_or_has_no_rows_decides_nothing() {
    assertInconclusive(
        matched(LIST).stores(LIST.fields("id", "title"), n -> "NOTE-" + n),
        "ever had the expected content");
    assertInconclusive(matched(LIST).stores(node -> List.of(), n -> n), "never returned the row");
  }

  @Test
  void the_witness_of_a_duplicate_key_has_the_requests_that_sent_it() {
    Observer taken =
        node -> {
          var seats = List.copyOf(LIST.fields("seat").observe(node));
          return seats.stream()
              .filter(seat -> Collections.frequency(seats, seat) > 1)
              .map(seat -> List.of(seat, 2))
              .toList();
        };
    server.add(Map.of("seat", "s0"));
    Run run = run(matched(LIST).always("seats", taken));
    var requests =
        run.verdict().anomalies().get(0).witness().stream()
            .filter(op -> op.f().equals("create") && op.type() == Op.Type.INVOKE)
            .map(op -> (Long) op.value())
            .toList();
    assertThat(requests)
        .hasSize(2)
        .allMatch(n ->
            because(run, "invariant-violation").contains("s" + n / 2)
                && because(run, "invariant-violation").contains("create " + n));
  }
}
