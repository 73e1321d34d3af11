package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.ObservedIds;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.names.NamePattern;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how foreign rows and open lists are compared with a control. */
class ControlComparisonTest {
  private static final Declaration ROWS = new Declaration("rows", Rule.EXACTLY_ONCE, "order");
  private static final String UUID = "0f8fad5b-d9cb-469f-a165-70867728950";

  private static List<Object> ids(String words) {
    return words == null
        ? List.of()
        : Stream.of(words.replace("UUID", UUID).split(" ")).map(ObservedIds::normalized).toList();
  }

  /** Returns a run whose rows change at a kill. */
  private static Script run(String before, String after) {
    var actions = LongStream.range(1_000, 1_008).boxed();
    var end = Stream.concat(actions, ids(after).stream()).toList();
    return new Script().kill(500, 900, "n1").observer(ROWS, ids(before), round -> end);
  }

  private static Script compared(Script run, String key, String ids) {
    var texts = ids(ids).stream().map(String::valueOf).toList();
    return run.controlled(List.of(), Map.of("rows", Map.of(key, texts)));
  }

  @ParameterizedTest
  @CsvSource({
    // seed data, rows at the end, new rows of the control, result
    ",        UUIDa,             ,                  unexplained-effect",
    ",        UUIDa UUIDb,       UUIDc UUIDd,       unknown",
    ",        UUIDa UUIDb UUIDe, UUIDc UUIDd,       unknown",
    ",        UUIDa UUIDb UUIDe UUIDf, UUIDc UUIDd, unknown",
    ",        UUIDa,             UUIDc UUIDd,       unknown",
    "UUIDa,   UUIDa UUIDb,       ,                  unknown",
    ",        tick tick,         tick tick tick,    valid",
    ",        tick tick,         tick,              unknown",
    ",        tick junk,         tick,              unexplained-effect",
    ",        null,              null null,         unknown",
    ",        null,              null,              unknown",
    ",        row-1 row-1,       row-1 row-2,       unknown",
    ",        qwerty,            asdfgh,            unknown",
    ",        1003-retry,        ,                  unexplained-effect",
    "welcome, welcome welcome,   ,                  unknown",
    "welcome, ,                  ,                  lost-row",
    "UUIDa,   UUIDb,             ,                  unknown"
  })
  void a_control_excuses_rows_one_for_one(String seed, String end, String added, String result) {
    assertThat(compared(run(seed, end), "added", added).result()).isEqualTo(result);
  }

  @Test
  void a_row_that_names_its_action_is_excused_once_for_each_action() {
    var control = Map.of("rows", Map.of("per-action", Map.of("${id}-copy", 1L)));

    assertThat(run(null, "1003-copy 1004-copy").controlled(List.of(), control).result())
        .isEqualTo("valid");
    assertThat(run(null, "1003-copy 1003-copy").controlled(List.of(), control).result())
        .isNotEqualTo("valid");
  }

  @Test
  void a_row_that_names_its_action_must_not_vanish_either() {
    Script run = run("1003-copy", null);

    assertThat(compared(run, "added", null).result()).isEqualTo("lost-row");
    assertThat(compared(run("1003-copy", null), "removed", "${id}-copy").result())
        .isEqualTo("valid");
  }

  @Test
  void new_rows_with_the_same_id_do_not_hide_a_loss() {
    Supplier<Script> refilled =
        () ->
            run("tick tick", "tick tick")
                .sample(300, ROWS, ids("tick tick"))
                .sample(950, ROWS, List.of());

    assertThat(compared(refilled.get(), "added", "tick").verdict().reason())
        .contains("rows lost rows");
    assertThat(compared(refilled.get(), "removed", "tick").result()).isEqualTo("valid");
  }

  @Test
  void a_declared_writer_may_replace_its_row() {
    var flows =
        new Flows(
            List.of(Flows.Kind.plain("order").withOtherRows(List.of(new NamePattern("tick-*")))));

    assertThat(
            new Script()
                .declaring(flows)
                .afterKill()
                .effect("rows", Rule.EXACTLY_ONCE, round -> List.of("tick-" + round))
                .result())
        .isEqualTo("valid");
  }

  @Test
  void a_row_may_vanish_if_it_does_so_without_faults() {
    assertThat(compared(run("welcome", null), "removed", "welcome").result()).isEqualTo("valid");
  }

  @Test
  void without_a_control_the_verdict_has_a_line_that_makes_it_valid() {
    var declared = Flows.Kind.plain("order").withOtherRows(List.of(new NamePattern("sync-*")));
    var flows = new Flows(List.of(declared));
    Function<String, Script> declaring =
        row ->
            new Script()
                .declaring(flows)
                .kill(500, 900, "n1")
                .effect("rows", Rule.EXACTLY_ONCE, round -> List.of(row));

    assertThat(run(null, "sync-17").verdict().reason()).contains(".otherWriters(\"sync-*\")");
    assertThat(declaring.apply("sync-17").result()).isEqualTo("valid");
    assertThat(declaring.apply("junk").result()).isEqualTo("unknown");
  }

  @ParameterizedTest
  @CsvSource({"9, stalled-effect", "8, unknown", "0, unknown"})
  void a_list_that_stopped_growing_has_stalled_only_if_the_control_shows_more(
      long shown, String result) {
    Script stalled = run(null, null).order(1_000, 7, Op.Type.OK).order(2_100, 8, Op.Type.OK);

    assertThat(stalled.controlled(List.of("rows"), Map.of("rows", Map.of("shown", shown))).result())
        .isEqualTo(result);
  }

  @Test
  void an_observer_that_lacks_the_latest_actions_without_faults_proves_no_stall() {
    Verdict verdict =
        new Script()
            .order(1_000, 7, Op.Type.OK)
            .order(2_100, 8, Op.Type.OK)
            .effect("rows", Rule.EXACTLY_ONCE, round -> List.of())
            .verdict();

    assertThat(verdict.anomalies()).isEmpty();
    assertThat(verdict.reason()).contains("the first and the latest action, even without faults");
  }
}
