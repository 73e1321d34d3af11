package dev.ordeal.results.cli;

import static dev.ordeal.results.ExperimentSample.FAILS;
import static dev.ordeal.results.ExperimentSample.PASSES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.experiments.ExperimentLog.Ending;
import dev.ordeal.checkers.internal.experiments.ExperimentLog.Reason;
import dev.ordeal.checkers.internal.facts.Inventory.Item;
import dev.ordeal.checkers.internal.facts.Inventory.Kind;
import dev.ordeal.checkers.internal.facts.Inventory.Sent;
import dev.ordeal.history.History;
import dev.ordeal.results.ExperimentSample;
import dev.ordeal.results.RunStore;
import dev.ordeal.results.Samples;
import dev.ordeal.results.StoredRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands on finished, killed, damaged and sharded runs of experiments. */
class ExperimentCommandsTest extends StoreCommands {
  @TempDir private Path jobs;
  private int started;

  @Test
  void a_run_is_listed_shown_and_rechecked() {
    var run =
        new ExperimentSample(store()).passed(PASSES).failed(FAILS).omitted("late", Reason.TIME);
    run.conclude();
    assertThat(ordeal("list")).isZero();
    assertThat(out.toString()).hasLineCount(2).contains("invalid");
    assertThat(ordeal("show", "shop")).isEqualTo(1);
    assertThat(out.toString())
        .containsPattern("passed +4.0 s  " + PASSES)
        .containsPattern("not run +late");
    ordeal("show", "shop", "--json");
    assertThat(out.toString()).contains("\"status\": \"not-run\"");
    assertThat(ordeal("recheck", "shop", "--write")).isEqualTo(1);
    assertThat(out.toString()).contains(FAILS, "the same: invalid").doesNotContain("DIFFER");
    assertThat(run.directory().resolve("sessions/1/verdict.1.json")).exists();
    assertThat(ordeal("recheck", run.directory().resolve("sessions/1").toString(), "--write"))
        .isEqualTo(3);
  }

  @Test
  void a_recheck_reads_the_history_of_every_session() throws IOException {
    var run = new ExperimentSample(store()).passed(PASSES).passed("second");
    run.conclude();
    assertThat(ordeal("recheck", "shop")).isZero();
    Files.copy(
        finished("other", VIOLATION).directory().resolve("history.jsonl"),
        run.directory().resolve("sessions/2/history.jsonl"),
        StandardCopyOption.REPLACE_EXISTING);
    assertThat(ordeal("recheck", "shop")).isEqualTo(1);
    assertThat(out.toString()).contains("failed:      second");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_killed_run_keeps_its_results_and_is_never_valid(boolean hasSessionEnded) {
    var run =
        new ExperimentSample(store())
            .session(PASSES, Samples.CORRECT, Ending.CHECKED, hasSessionEnded);
    assertThat(ordeal("show", "shop")).isEqualTo(2);
    assertThat(out.toString()).contains("is UNFINISHED: 1 of 1 experiment", "1 passed");
    ordeal("history", "shop");
    assertThat(History.parse(out.toString())).isEqualTo(CORRECT);
    assertThat(ordeal("index")).isZero();
    assertThat(run.directory().resolve("sessions/1/report.html")).content().contains(PASSES);
    for (int times = 0; times < 2; times++) {
      assertThat(ordeal("recheck", "shop", "--write")).as("%s%s", out, err).isEqualTo(2);
      assertThat(out.toString()).contains("was killed", "1 passed");
    }
  }

  @Test
  void a_recheck_finds_the_violation_of_a_killed_session() {
    new ExperimentSample(store()).session(FAILS, Samples.VIOLATION, Ending.UNFINISHED, false);
    assertThat(ordeal("recheck", "shop")).isEqualTo(1);
    assertThat(out.toString()).contains("failed:      " + FAILS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"experiments.json", "sessions/2/history.jsonl", "sessions/2/verdict.json"})
  void a_valid_run_that_has_lost_a_file_is_corrupt(String file) throws IOException {
    var run = new ExperimentSample(store()).passed(PASSES).passed("second");
    run.conclude();
    Files.delete(run.directory().resolve(file));
    for (String command : List.of("show", "recheck")) {
      assertThat(ordeal(command, "shop")).isEqualTo(4);
      assertThat(out.toString()).doesNotContain("is VALID");
    }
  }

  @Test
  void the_history_of_one_experiment_comes_from_its_session() {
    new ExperimentSample(store()).passed(PASSES).failed(FAILS).conclude();
    ordeal("history", "shop", "--experiment", PASSES);
    assertThat(out.toString()).contains("token 17").doesNotContain("token 16", "token 18");
    ordeal("history", "shop", "--experiment", "baseline");
    assertThat(out.toString()).contains("token 16").doesNotContain("token 17");
    assertThat(ordeal("history", "shop", "--experiment", "typo")).isEqualTo(3);
  }

  private ExperimentSample shard(String job, String shard, String own, String other) {
    return new ExperimentSample(
            RunStore.at(jobs.resolve(job)), Samples.START.plusSeconds(started++))
        .shard(shard)
        .passed(own)
        .omitted(other, Reason.OTHER_SHARD);
  }

  private int merge(String job) {
    return ordeal("merge", jobs.resolve(job).toString());
  }

  @Test
  void shards_are_merged_until_none_is_missing_or_unfinished() {
    shard("one", "1/2", "a", "b").conclude();
    var second = shard("two", "2/2", "b", "a");
    assertThat(merge("one")).isEqualTo(2);
    assertThat(err.toString()).contains("shard 2/2 is missing");
    assertThat(merge("two")).isEqualTo(2);
    assertThat(err.toString()).contains("shard 2/2 is incomplete");
    second.conclude();
    assertThat(merge("")).as("%s", err).isZero();
    assertThat(out.toString()).contains("shop: 2 of 2 experiments in 2 of 2 shards: 2 passed");
    assertThat(store().runs()).hasSize(2);
    assertThat(ordeal("recheck", "shop")).isZero();

    shard("next-build", "1/2", "a", "b").conclude();
    assertThat(merge("next-build")).isEqualTo(2);
    assertThat(err.toString()).contains("shard 2/2 is missing");
  }

  @Test
  void the_verdict_and_the_report_name_only_what_calls_for_action() throws IOException {
    var items = new ArrayList<Item>();
    for (int i = 0; i < 300; i++) {
      items.add(new Item(Kind.REQUEST, "app->db", "CREATE t" + i, Sent.AT_START, List.of()));
    }
    items.add(new Item(Kind.REQUEST, "app->db", "INSERT c", Sent.AFTER_FAULT, List.of()));
    var run = shard("one", "1/2", "a", "b").measured(items.toArray(Item[]::new));

    assertThat(run.conclude().lines().filter(line -> line.contains("not tested:")))
        .singleElement()
        .asString()
        .contains("INSERT c");
    assertThat(run.directory().resolve("report.html"))
        .content()
        .contains("INSERT c")
        .doesNotContain("kinds of fault (");
    assertThat(StoredRun.open(run.directory()).details())
        .contains("CREATE t299", "kinds of fault (");
  }

  @Test
  void a_merge_lists_only_what_no_shard_has_tested() {
    Item[] items = {
      new Item(Kind.REQUEST, "app->db", "INSERT a", Sent.REGULARLY, List.of("a")),
      new Item(Kind.REQUEST, "app->db", "INSERT b", Sent.REGULARLY, List.of("b")),
      new Item(Kind.REQUEST, "app->db", "INSERT c", Sent.AFTER_FAULT, List.of()),
      new Item(Kind.UNREADABLE, "app->old", "mysql", Sent.REGULARLY, List.of()),
      new Item(Kind.UNREADABLE, "app->docs", "mongodb", Sent.REGULARLY, List.of())
    };
    var first = shard("one", "1/2", "a", "b").measured(items);
    String text = first.conclude();
    shard("two", "2/2", "b", "a").measured(items).conclude();

    assertThat(text).isEqualTo(StoredRun.open(first.directory()).text());
    assertThat(text.replaceAll("\\s+", " "))
        .contains("1 write (because of OTHER_SHARD): INSERT b on app->db", "INSERT c")
        .containsPattern("app->old: .*sslMode=DISABLED.*app->docs: .*remove compressors")
        .doesNotContain("INSERT a");
    assertThat(merge("")).isZero();
    assertThat(out.toString())
        .contains("INSERT c", "app->old")
        .doesNotContain("INSERT a", "INSERT b");
  }

  @ParameterizedTest
  @CsvSource({
    "1/2, a, shard 1/2 is duplicated",
    "2/3, b, disagree on the number",
    "2/2, c, '\"b\" was left to a shard that did not run it'"
  })
  void shards_that_do_not_add_up_fail_the_merge(String shard, String own, String problem) {
    shard("one", "1/2", "a", "b").conclude();
    shard("two", shard, own, own.equals("a") ? "b" : "a").conclude();
    assertThat(merge("")).isEqualTo(2);
    assertThat(err.toString()).contains(problem);
  }
}
