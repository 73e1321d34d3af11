package dev.ordeal.checkers.actions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.history.Op;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests observers that return too little for a verdict. */
class CoverageTest {
  private static final Declaration ORDER = new Declaration("topic", Rule.ORDER, "");
  private static final Declaration VIEWS = new Declaration("views", Rule.AGREEMENT, "");

  /** Returns a run with 8 actions before a sample at 0.2 s, and 40 after it. */
  private static Script run(Declaration observer, List<?> none, List<?> early, List<?> late) {
    var script = new Script().sample(200, observer, early);
    IntStream.range(0, 40).forEach(i -> script.order(300 + 10 * i, 5_000L + i, Op.Type.OK));
    return script.observer(observer, none, round -> late);
  }

  private static List<?> events(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> List.of(i / 2, i % 2)).toList();
  }

  private static List<?> views(int rows) {
    return List.of(events(0, rows), events(0, rows));
  }

  @Test
  void a_log_must_keep_growing_and_keep_its_events() {
    assertThat(run(ORDER, List.of(), events(0, 16), events(0, 96)).result()).isEqualTo("valid");
    assertThat(run(ORDER, List.of(), events(0, 16), events(0, 16)).verdict().reason())
        .contains("topic did not change during the last 40 acknowledged actions");
    assertThat(run(ORDER, List.of(), events(0, 16), events(80, 96)).verdict().reason())
        .contains("topic no longer returns events");
  }

  @Test
  void views_must_keep_changing() {
    assertThat(run(VIEWS, views(0), views(8), views(48)).result()).isEqualTo("valid");
    assertThat(run(VIEWS, views(0), views(8), views(8)).verdict().reason())
        .contains("views did not change");
  }

  @Test
  void views_of_only_the_newest_rows_are_not_valid() {
    IntFunction<List<?>> from = first -> List.of(events(first, 96), events(first, 96));

    assertThat(run(VIEWS, views(0), views(16), from.apply(0)).result()).isEqualTo("valid");
    assertThat(run(VIEWS, views(0), views(16), from.apply(80)).verdict().reason())
        .contains("views keeps returning 16 rows");
  }

  @Test
  void an_effect_of_only_the_newest_rows_is_not_lost() {
    var effect = new Declaration("rows", Rule.EXACTLY_ONCE, "order");
    var early = LongStream.range(1_000, 1_008).boxed().toList();
    IntFunction<List<?>> newest = size -> LongStream.range(5_040 - size, 5_040).boxed().toList();

    assertThat(run(effect, List.of(), early, newest.apply(40)).afterKill().result())
        .isEqualTo("lost-effect");
    assertThat(run(effect, List.of(), early, newest.apply(8)).verdict().reason())
        .contains("rows keeps returning 8 rows");
  }

  @Test
  void the_newest_runs_of_a_job_must_connect_to_the_previous_result() {
    var job = new Declaration("job", Rule.RECURRENCE, "", List.of(400L));
    IntFunction<Script> newest =
        size ->
            new Script()
                .observer(
                    job,
                    List.of(),
                    round -> IntStream.range(3 * round, 3 * round + size).boxed().toList());

    assertThat(newest.apply(4).result()).isEqualTo("valid");
    assertThat(newest.apply(2).verdict().reason()).contains("job dropped all its runs");
  }

  @Test
  void a_job_that_is_far_slower_than_its_period_is_not_valid() {
    var job = new Declaration("job", Rule.RECURRENCE, "", List.of(400L));
    IntFunction<List<?>> runs = count -> IntStream.range(0, count).boxed().toList();

    assertThat(new Script().observer(job, List.of(), round -> runs.apply(2 * round)).result())
        .isEqualTo("valid");
    assertThat(
            new Script()
                .observer(job, List.of(), round -> runs.apply(round / 3))
                .verdict()
                .reason())
        .contains("job was not seen to keep");
  }
}
