package dev.ordeal.workloads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how {@link HttpJson} reads a list that has pages. */
@Tag("ci")
class PagesTest extends NotesFixture {
  private List<Object> ids(HttpJson list) throws Exception {
    return List.copyOf(list.fields("id").observe(server.node()));
  }

  private static Actions unmatched() {
    return Actions.of("create", HTTP, (http, n) -> http.post("/notes").json(note(n)))
        .rate(15)
        .observerTimeout(Duration.ofSeconds(60));
  }

  private void fill(int count) {
    server.pageSize = 4;
    IntStream.range(0, count).forEach(n -> server.add(Map.of()));
  }

  @ParameterizedTest
  @CsvSource({
    "skip=${offset}, 0",
    "page=${page}, 0",
    "page=${page}, 1",
    "after=${last.id}, 0",
    "after=${marker}, 0",
    "from=${last.id}, 0",
    "clamped=${page}, 0",
    "strict=${offset}, 0",
    ", 0"
  })
  void each_convention_returns_every_item_once(String query, int firstPage) throws Exception {
    server.firstPage = firstPage;
    server.hasLinks = query == null;
    for (int size = 1; size < 10; size++) {
      fill(1);
      assertThat(ids(query == null ? LIST : LIST.pages(query)))
          .containsExactlyElementsOf(server.notes.keySet());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_shift_during_a_read_neither_loses_nor_repeats_an_item(boolean isInsert) throws Exception {
    fill(10);
    server.isNewestFirst = true;
    server.afterPage =
        () -> {
          server.afterPage = () -> {};
          if (isInsert) {
            fill(1);
          } else {
            server.notes.pollLastEntry();
          }
        };
    assertThat(ids(LIST.pages("skip=${offset}")))
        .containsExactlyElementsOf(server.notes.descendingKeySet());
  }

  @Test
  void a_wrong_parameter_is_an_error() {
    fill(10);
    assertThatThrownBy(() -> ids(LIST.pages("start=${offset}")))
        .hasMessageContaining("check the parameter");
    assertThatThrownBy(() -> LIST.pages("skip")).hasMessageContaining("skip=${offset}");
  }

  @Test
  void a_trial_with_pages_and_deletes_is_valid() {
    server.pageSize = 10;
    run(matched(LIST.pages("skip=${offset}")).then(delete())).assertValid();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_list_that_is_cut_off_silently_shows_no_loss(boolean isNewestFirst) {
    server.pageSize = 17;
    server.isNewestFirst = isNewestFirst;
    assertInconclusive(matched(LIST).then(delete()), "pages");
  }

  @ParameterizedTest
  @ValueSource(strings = {"after=${makrer}", "pgae=${page}"})
  void a_misspelt_query_shows_no_loss(String query) {
    server.pageSize = 12;
    assertInconclusive(matched(LIST.pages(query)), "correct its pages");
  }

  @Test
  void a_round_limit_shows_no_loss_of_any_effect() {
    server.pageSize = 20;
    assertInconclusive(
        create(HTTP).eventually(Effect.exactlyOnce(LIST.fields("id"))), "It may be cut off");
  }

  @Test
  void any_limit_before_the_first_fault_shows_no_loss() {
    beforeFault = Duration.ofSeconds(6);
    server.pageSize = 7;

    assertInconclusive(
        create(HTTP).eventually(Effect.exactlyOnce(LIST.fields("id"))), "It may be cut off");
  }

  @Test
  void a_list_that_stops_growing_at_a_fault_has_stalled() {
    fault = () -> server.pageSize = 37;

    run(create(HTTP).eventually(Effect.exactlyOnce(LIST.fields("id"))))
        .assertAnomaly("stalled-effect");
  }

  @Test
  void a_limit_that_is_reached_after_the_fault_shows_no_stall() {
    server.pageSize = 41;

    assertInconclusive(
        create(HTTP).eventually(Effect.exactlyOnce(LIST.fields("id"))), "also in the fault-free");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_filtered_list_is_calibrated_before_the_filter(boolean isInLambda) {
    server.pageSize = 20;
    server.add(Map.of("price", 1));
    Observer free = LIST.where("price", 0).fields("id");
    Observer filtered =
        node ->
            LIST.fields("price").observe(node).stream().filter(Long.valueOf(0)::equals).toList();
    assertInconclusive(
        unmatched().eventually("free", isInLambda ? filtered : free), "returned 20 items");
  }

  @Test
  void a_window_of_recent_items_proves_no_invariant() {
    server.isNewestFirst = true;
    // After its largest page, the list never has the same size twice in a row.
    server.afterPage = () -> server.pageSize = server.pageSize == 20 ? 19 : 20;
    IntStream.range(0, 25).forEach(n -> server.add(Map.of("price", 1)));

    assertInconclusive(
        unmatched().eventually("free", LIST.where("price", 0).fields("id")), "cut off");
  }

  @Test
  void a_filtered_list_without_actions_must_be_declared_complete() {
    server.add(Map.of("title", "welcome", "price", 1));
    server.pageSize = 1;
    Actions actions = unmatched();

    assertInconclusive(
        actions.eventually("free", LIST.where("price", 0).fields("id")), ".complete()");
    run(actions.eventually("free", LIST.complete().where("price", 0).fields("id"))).assertValid();
  }

  @Test
  void an_empty_page_that_announces_another_proves_no_invariant() {
    server.hasMoreAfterEmptyPage = true;
    var empty = HttpJson.at("http://${app.address}/notes?skip=1000").items("notes");

    assertInconclusive(matched(LIST).eventually("free", empty.fields("id")), "It may be cut off");
  }

  @Test
  void an_invariant_holds_only_if_its_lookups_find_something() {
    var right = HttpJson.at("http://${app.address}/notes/${id}").where("price", 0);
    var wrong = HttpJson.at("http://${app.address}/notes/-${id}").where("price", 0);

    run(matched(LIST).eventually("free", right.fields("id"))).assertValid();
    assertInconclusive(matched(LIST).eventually("free", wrong.fields("id")), "Check the URL");
  }

  @Test
  void a_misspelt_array_is_not_an_empty_one() {
    assertInconclusive(matched(LIST.items("ntoes")), "items(...)");
  }
}
