package dev.ordeal.mistakes;

import static dev.ordeal.mistakes.Store.CORRECT;
import static dev.ordeal.mistakes.Store.FORGETFUL;
import static dev.ordeal.mistakes.Store.READS;
import static dev.ordeal.mistakes.Store.WRITES;
import static dev.ordeal.mistakes.Verdicts.assertFinding;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Run;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.generator.Generator;
import dev.ordeal.harness.generator.Generators;
import dev.ordeal.harness.junit.OrdealExtension;
import dev.ordeal.history.Op;
import dev.ordeal.nemesis.Plan;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** No mistake in a generator or a handler passes a broken system. */
@ExtendWith(OrdealExtension.class)
@Tag("ci")
class LoadMistakesTest {
  private static final Generator ONE_READ = Generators.once(Op.invoke("read", 0, null));

  @SuppressWarnings("NullAway")
  private static Object pair(Object key, @Nullable Object value) {
    return List.of(key, value);
  }

  @Test
  void a_handler_that_throws_for_a_missing_value_is_named_with_its_frame(Trial trial) {
    assertFinding(
        FORGETFUL.returning(LoadMistakesTest::pair).trial(trial).run(),
        "client-defect:read",
        "NullPointerException at"
            + " dev.ordeal.mistakes.LoadMistakesTest.pair\\(LoadMistakesTest.java:");
  }

  @Test
  void a_handler_that_fails_for_a_missing_value_is_named(Trial trial) {
    BiFunction<Object, @Nullable Object, Object> strict =
        (key, value) -> value == null ? "not found" : List.of(key, value);
    assertFinding(
        FORGETFUL.returning(strict).trial(trial).run(),
        "final-state-unknown:keys",
        "read failed, as at \\S+ \\(not found\\)");
    assertThat(CORRECT.returning(strict).trial(trial).run().assertValid().text())
        .doesNotContain("overwritten");
  }

  @Test
  void a_load_that_overwrites_every_key_and_reads_none_is_named(Trial trial) {
    assertFinding(
        FORGETFUL.under(WRITES).trial(trial).run(),
        "final-state-unknown:keys",
        "add reads to the generator");
  }

  @Test
  void no_fault_waits_for_a_frequent_function_that_only_prepares_the_load(Trial trial) {
    Store prepared = CORRECT.under(WRITES.limit(50).then(READS));
    Trial kills = prepared.trial(trial).faults(Plan.parse("kill one, 1 s of every 4 s after 4 s"));
    assertThat(kills.run().assertValid().text()).containsPattern("[34] x kill");
    Run list = kills.faults(Plan.everything()).quick().run().assertValid();
    assertThat(list.history().time(list.history().size() - 1))
        .isLessThan(Duration.ofMinutes(1).toNanos());
  }

  @Test
  void a_read_that_is_not_repeated_is_named(Trial trial) {
    Trial once = FORGETFUL.under(Generators.any(WRITES, ONE_READ)).trial(trial);
    assertFinding(once.run(), "generator-ended:read", "repeat\\(\\)");
  }

  @Test
  void reads_that_end_early_are_named(Trial trial) {
    Trial limited = CORRECT.under(Generators.any(WRITES, READS.limit(100))).trial(trial);
    assertFinding(limited.run(), "generator-ended:read", "before 4 of 5 faults");
  }

  @Test
  void a_write_that_is_not_repeated_is_named_in_a_list_too(Trial trial) {
    Trial once = CORRECT.under(Generators.any(WRITES.limit(1), READS)).trial(trial);
    assertFinding(once.faults(Plan.everything()).quick().run(), "generator-ended:write", "repeat");
  }

  @Test
  void a_function_that_only_prepares_the_load_may_end(Trial trial) {
    Store store = CORRECT.checkedBy(Store.LAST_WRITE.ignoring("create"));
    Generator create = Generators.invoke("create");
    store.under(create.then(store.load())).trial(trial).run().assertValid();
    store
        .under(Generators.eachProcess(Generators.sequence(create, store.load())))
        .trial(trial)
        .run()
        .assertValid();
  }

  @Test
  void a_generator_that_ends_is_named(Trial trial) {
    Trial limited = CORRECT.under(CORRECT.load().limit(20)).trial(trial);
    for (Run run : List.of(limited.run(), limited.faults(Plan.everything()).quick().run())) {
      assertFinding(run, "generator-ended", "The generator ended at \\S+, after 20 operations");
      assertThat(run.text()).doesNotContain(".recovery");
    }
  }
}
