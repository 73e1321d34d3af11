package dev.ordeal.workloads;

import static dev.ordeal.workloads.Effect.exactlyOnce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Run;
import dev.ordeal.history.Op;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the steps of {@link Actions} that delete. A third of the server's responses are
 * indeterminate.
 */
@Tag("ci")
class DeletesTest extends NotesFixture {
  private static final HttpJson EACH = HttpJson.at("http://${app.address}/notes/${id}");

  private Observer everCreated() {
    return node ->
        Stream.concat(server.notes.keySet().stream(), server.deleted.keySet().stream()).toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void correct_deletes_are_valid_even_if_ids_are_reused(boolean reusesIds) {
    server.reusesIds = reusesIds;
    Run run =
        run(matched(LIST)
                .eventually(exactlyOnce(EACH.fields("id")))
                .stores(LIST.fields("id", ""), NotesFixture::note)
                .then(delete()))
            .assertValid();
    assertThat(run.history().time(run.history().size() - 1))
        .as("the final phase ends before its deadline")
        .isLessThan(Duration.ofSeconds(7).toNanos());
    var ids = run.history().oks("create").map(Op::value).toList();
    assertThat(Set.copyOf(ids).size() < ids.size()).isEqualTo(reusesIds);
  }

  @Test
  void repeated_deletes_and_states_are_valid() {
    run(matched(LIST).then(delete().idempotent()).states(LIST.fields("id", "price"), "1.5"))
        .assertValid();
  }

  @Test
  void reused_ids_that_are_only_counted_decide_nothing() {
    server.reusesIds = true;
    assertInconclusive(
        create(HTTP).eventually(exactlyOnce(LIST.fields("id"))).then(delete()), "Add matchedBy");
  }

  @Test
  void a_resurrected_row_is_a_lost_delete() {
    fault = () -> server.notes.putAll(server.deleted);
    assertThat(because(run(matched(LIST).then(delete())), "lost-delete"))
        .containsPattern("delete \\d+ was acknowledged, but the entity is in notes");
  }

  @Test
  void a_row_that_comes_back_under_a_new_id_is_a_lost_delete() {
    fault =
        () ->
            server.deleted.values().forEach(note -> server.add(Map.of("title", note.get("title"))));
    assertThat(run(matched(LIST).then(delete())).verdict().counts()).containsKey("lost-delete");
  }

  @Test
  void deletes_hide_no_loss() {
    fault = server.notes::clear;
    because(run(matched(LIST).then(delete())), "lost-effect");
  }

  @Test
  void a_failed_delete_must_delete_nothing() {
    var rejected =
        Actions.step("delete", HTTP.fail(500), (http, id) -> http.delete("/notes/" + id)).deletes();
    assertThat(because(run(matched(LIST).rate(40).then(rejected)), "lost-effect"))
        .containsPattern("delete \\d+ failed");
  }

  @Test
  void an_indeterminate_delete_must_reach_all_observers_or_none() {
    var acknowledged = ConcurrentHashMap.newKeySet();
    var step =
        Actions.of(
            "delete",
            HTTP.connector(http ->
                op ->
                    http.delete("/notes/" + op.value())
                        .complete(
                            op,
                            any -> {
                              acknowledged.add(op.value());
                              return op.ok();
                            })));
    Observer index =
        node ->
            everCreated().observe(node).stream().filter(id -> !acknowledged.contains(id)).toList();
    assertThat(
            because(
                run(
                    matched(LIST)
                        .rate(40)
                        .eventually(exactlyOnce("index", index))
                        .then(step.deletes())),
                "partial-effect"))
        .contains("is indeterminate", "is in index");
  }

  @Test
  void a_permanent_effect_and_that_of_the_delete_remain() {
    var tombstones = exactlyOnce("tombstones", () -> List.copyOf(server.deleted.keySet()));
    run(matched(LIST)
            .eventually(exactlyOnce(everCreated()).permanent())
            .then(delete().eventually(tombstones)))
        .assertValid();
  }

  @Test
  void an_effect_that_no_delete_removes_names_the_fix() {
    assertInconclusive(
        matched(LIST).eventually(exactlyOnce(everCreated())).then(delete()), "permanent()");
  }

  @Test
  void a_delete_that_cannot_be_checked_is_rejected() {
    assertThatThrownBy(() -> matched(LIST).deletes().workload()).hasMessageContaining("last step");
    assertThatThrownBy(() -> create(HTTP).always(LIST.fields("id")).then(delete()).workload())
        .hasMessageContaining("nothing to delete");
  }
}
