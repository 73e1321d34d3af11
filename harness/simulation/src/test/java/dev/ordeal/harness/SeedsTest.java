package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.harness.cluster.SetupFailure;
import dev.ordeal.harness.trials.NoBackend;
import dev.ordeal.harness.trials.Registers;
import dev.ordeal.results.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/**
 * Tests how {@link Seeds} parses and shards a set of seeds, and how it asserts the outcome of a
 * trial across them.
 */
@Tag("ci")
class SeedsTest {
  private static final Gap UNCONFIRMED =
      new Gap(Gap.Cause.FAULT_UNCONFIRMED, "The kill was not confirmed.");

  @TempDir private Path store;

  @BeforeEach
  @AfterEach
  void clear_the_settings() {
    System.clearProperty(Seeds.FIRST);
    System.clearProperty(Seeds.PROPERTY);
    System.clearProperty(Trial.SEED_PROPERTY);
  }

  @Test
  void a_number_is_a_count_and_any_other_text_lists_seeds() {
    assertThat(Seeds.of("3").list()).containsExactly(1L, 2L, 3L);
    assertThat(Seeds.of("5-7, 77,-2--1").list()).containsExactly(5L, 6L, 7L, 77L, -2L, -1L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "x", "7-5", "1-2-3", "1,,2", "9999999", "99999999999999999999"})
  void a_malformed_seed_list_is_rejected_by_name(String text) {
    assertThatThrownBy(() -> Seeds.of(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("-Dordeal.seeds=" + text + " is not valid: use a count");
  }

  @Test
  void the_seeds_are_the_configured_ones_or_the_failed_one_or_twenty() {
    assertThat(Seeds.configured().list()).hasSize(20);
    assertThat(Seeds.configured(1).list()).containsExactly(1L);
    System.setProperty(Trial.SEED_PROPERTY, "-42");
    assertThat(Seeds.configured().list()).containsExactly(-42L);
    System.setProperty(Seeds.PROPERTY, "4-6");
    assertThat(Seeds.configured().list()).containsExactly(4L, 5L, 6L);
    assertThat(Seeds.configured(1).list()).containsExactly(4L, 5L, 6L);
  }

  @Test
  void the_shards_of_a_sweep_have_each_seed_once() {
    Seeds all = Seeds.of("1-20,77");
    var shared = IntStream.rangeClosed(1, 8).mapToObj(n -> all.shard(n + "/8").list()).toList();
    assertThat(shared.get(2)).containsExactly(3L, 11L, 19L);
    assertThat(shared.stream().flatMap(List::stream))
        .containsExactlyInAnyOrderElementsOf(all.list());
    assertThat(Seeds.of("2").shard("3/8").list()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0/8", "9/8", "3", "a/b", "3/8/1", "-1/8"})
  void an_invalid_shard_is_rejected(String text) {
    assertThatThrownBy(() -> Seeds.of("5").shard(text))
        .hasMessageContaining(
            "-Dordeal.shard="
                + text
                + " is not a valid shard: use INDEX/COUNT, such as 1/8 to 8/8");
  }

  @Test
  void a_correct_system_is_valid_with_every_seed_and_no_run_is_kept() throws IOException {
    Seeds.of("5").assertValid(trial());
    assertThat(runs()).isEmpty();
  }

  @Test
  void a_single_seed_is_a_trial_like_any_other_whose_run_is_kept() throws IOException {
    Seeds.of("1").assertValid(trial());
    assertThat(runs()).hasSize(1);
  }

  @Test
  void a_buggy_system_shows_its_anomaly_with_every_seed() {
    Seeds.of("5").assertAnomaly(trial().on(Registers.brokenBackend()), "stale-read");
  }

  @Test
  void any_of_several_expected_anomalies_suffices() {
    var buggyTrial = trial().on(Registers.brokenBackend());
    Seeds.of("3").assertAnomaly(buggyTrial, Set.of("lost-update", "stale-read"), 1);
    assertThatThrownBy(
            () -> Seeds.of("1").assertAnomaly(buggyTrial, Set.of("lost-update", "G1c"), 1))
        .hasMessageContaining(
            "1 of 1 seeds did not have the expected outcome (G1c or lost-update): ")
        .hasMessageContaining("1 (invalid: stale-read)");
  }

  @Test
  void an_empty_list_of_expected_anomalies_is_rejected() {
    assertThatThrownBy(() -> Seeds.of("1").assertAnomaly(trial(), Set.of(), 1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("anomalies must not be empty");
  }

  @Test
  void a_missing_anomaly_fails_with_the_seeds_and_the_first_verdict() {
    assertThatThrownBy(() -> Seeds.of("8-9").assertAnomaly(trial(), "stale-read"))
        .isExactlyInstanceOf(AssertionError.class)
        .hasMessageStartingWith(
            "register: 2 of 2 seeds did not have the expected outcome (stale-read): ")
        .hasMessageContaining("8 (valid), 9 (valid); the first of them:")
        .hasMessageContaining("-Dordeal.seed=8");
  }

  @Test
  void an_unexpected_violation_fails_and_its_runs_are_kept() throws IOException {
    var buggyTrial = trial().on(Registers.brokenBackend());
    assertThatThrownBy(() -> Seeds.of("2").assertValid(buggyTrial))
        .hasMessageContaining("1 (invalid: stale-read), 2 (invalid: stale-read)");
    assertThat(runs()).hasSize(2);
  }

  @Test
  void a_share_of_the_seeds_may_be_enough() {
    assertThatThrownBy(() -> Seeds.of("4").assertAnomaly(trial(), "stale-read", 0.25))
        .isExactlyInstanceOf(AssertionError.class);
    Seeds.of("4").assertAnomaly(trial(), "stale-read", 0);
  }

  @Test
  void a_setup_failure_counts_as_a_miss_and_the_next_seed_runs() {
    assertThatThrownBy(
            () -> Seeds.of("2").assertValid(trial().on(new NoBackend(new SetupFailure("none")))))
        .hasMessageContaining("1 (SetupFailure), 2 (SetupFailure)");
  }

  @Test
  void a_shard_of_one_seed_can_fail() {
    assertThatThrownBy(
            () -> Seeds.of("100").shard("3/100").assertAnomaly(trial(), "stale-read", 0.95))
        .hasMessageContaining("1 of 1 seeds did not have the expected outcome (stale-read)");
  }

  @ParameterizedTest
  @CsvSource({"20, 1/1, 1", "40, 1/2, 1", "20, 1/4, 1", "8, 1/2, 0", "1000, 1/8, 7", "20, 1/20, 0"})
  void a_shard_tolerates_no_more_misses_than_its_sweep(String seeds, String shard, int misses) {
    assertThat(Seeds.of(seeds).shard(shard).toleratedMisses(0.95)).isEqualTo(misses);
  }

  @Test
  void an_empty_shard_skips_its_test() {
    Seeds none = Seeds.of("2").shard("3/8");
    assertThatThrownBy(() -> none.assertValid(trial())).isInstanceOf(TestAbortedException.class);
    assertThatThrownBy(() -> none.assertAnomaly(trial(), "stale-read", 0.95))
        .isInstanceOf(TestAbortedException.class);
  }

  @ParameterizedTest
  @ValueSource(doubles = {Double.NaN, -0.95, 95})
  void a_share_outside_its_range_is_rejected(double share) {
    assertThatThrownBy(() -> Seeds.of("1").assertAnomaly(trial(), "stale-read", share))
        .hasMessage("share must be from 0 to 1, but was " + share);
  }

  @Test
  void a_count_begins_at_the_first_seed_but_a_list_or_a_single_seed_does_not() {
    System.setProperty(Seeds.FIRST, "0100");
    assertThat(Seeds.configured(2).list()).containsExactly(100L, 101L);
    assertThat(Seeds.of("2").list()).containsExactly(1L, 2L);
    System.setProperty(Trial.SEED_PROPERTY, "7");
    assertThat(Seeds.configured(2).list()).containsExactly(7L);
    System.setProperty(Seeds.PROPERTY, "4-5");
    assertThat(Seeds.configured().list()).containsExactly(4L, 5L);
    System.setProperty(Seeds.FIRST, "today");
    assertThatThrownBy(Seeds::configured)
        .hasMessageStartingWith("-Dordeal.seeds.first=today is not");
  }

  @Test
  void a_run_without_the_expected_anomaly_is_repeated_up_to_the_limit() throws IOException {
    assertThatThrownBy(() -> Seeds.of("1").attempts(3).assertAnomaly(trial(), "stale-read"))
        .hasMessageContaining("1 (valid)");
    assertThat(runs()).hasSize(3);
  }

  @Test
  void a_run_whose_fault_missed_is_repeated_until_one_is_valid() throws IOException {
    Seeds.of("1")
        .attempts(3)
        .assertValid(
            inconclusiveOnce(
                Verdict.valid(),
                UNCONFIRMED,
                new Gap(Gap.Cause.OVERLAPPING_FAULT, "It overlapped a pause.")));
    assertThat(runs()).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"NO_SUCCESS", "FAILED_STEP", "NODE_NOT_RECOVERED", "LINK_BYPASSED", "INTERRUPTED"})
  void a_run_that_lacks_more_than_a_fault_is_not_repeated(Gap.Cause cause) throws IOException {
    var trial =
        inconclusiveOnce(Verdict.valid(), UNCONFIRMED, new Gap(cause, "No read succeeded."));
    assertThatThrownBy(() -> Seeds.of("1").attempts(3).assertValid(trial))
        .hasMessageContaining("1 (inconclusive)");
    assertThat(runs()).hasSize(1);
  }

  @Test
  void an_undecided_run_is_not_repeated_even_if_its_fault_missed() throws IOException {
    var trial = inconclusiveOnce(Verdict.unknown("the search gave up"), UNCONFIRMED);
    assertThatThrownBy(() -> Seeds.of("1").attempts(3).assertValid(trial))
        .hasMessageContaining("1 (inconclusive)");
    assertThat(runs()).hasSize(1);
  }

  /** Returns a trial whose first run has an unconfirmed kill and these gaps. */
  private Trial inconclusiveOnce(Verdict checked, Gap... gaps) {
    var kill = Map.of("kill", new Evidence.FaultTally(1, 0, 1, 0, List.of()));
    var evidence = new Evidence(Map.of(), kill, List.of()).and(Evidence.missing(List.of(gaps)));
    Verdict first = checked.withEvidence(evidence);
    var firstRun = new AtomicInteger();
    return trial()
        .workload(
            Registers.scripted(history -> {
              // Counts runs instead of calls, so that a recheck gets the same verdict.
              int run = RunStore.at(store).runs().size();
              firstRun.compareAndSet(0, run);
              return run == firstRun.get() ? first : Verdict.valid();
            }));
  }

  @Test
  void an_invalid_run_is_never_repeated() throws IOException {
    var buggy = trial().on(Registers.brokenBackend());
    Seeds retrying = Seeds.of("1").attempts(3);
    assertThatThrownBy(() -> retrying.assertValid(buggy)).hasMessageContaining("1 (invalid");
    assertThatThrownBy(() -> retrying.assertAnomaly(buggy, "lost-update"))
        .hasMessageContaining("1 (invalid");
    assertThat(runs()).hasSize(2);
  }

  @Test
  void fewer_than_one_attempt_is_rejected() {
    assertThatThrownBy(() -> Seeds.of("1").attempts(0))
        .hasMessage("attempts must be at least 1, but was 0");
  }

  private Trial trial() {
    return Registers.trial(store);
  }

  private List<Path> runs() throws IOException {
    try (Stream<Path> all = Files.walk(store)) {
      return all.filter(path -> path.endsWith("history.jsonl")).toList();
    }
  }
}
