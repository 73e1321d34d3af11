package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import dev.ordeal.results.RunFolder;
import dev.ordeal.results.Samples;
import dev.ordeal.results.run.Conclusion;
import dev.ordeal.results.run.internal.JudgedPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that the command line never reports a run as valid when its history is incomplete or its
 * checker fails.
 */
class NoVerdictTest extends StoreCommands {
  @ParameterizedTest
  @CsvSource({
    "recursive, stack overflow in dev.ordeal.results.cli.BrokenCheckers$Recursive.depth",
    "greedy, out of memory with a heap of",
    "mute, the checker returned null"
  })
  void a_checker_that_throws_has_its_own_exit_code_and_a_one_sentence_error(String name, String why)
      throws IOException {
    finished("sound", CORRECT);
    assertThat(ordeal("recheck", "sound", "--checker", name)).isEqualTo(5);
    assertThat(err.toString()).startsWith("ordeal: nothing was checked").contains(why);
    assertThat(err.toString()).hasLineCount(1);
    assertThat(out.toString()).isEmpty();
    String file = Files.writeString(temp.resolve("history.txt"), CORRECT.toString()).toString();
    assertThat(ordeal("check", file, "--checker", name)).isEqualTo(5);
    assertThat(err.toString()).contains(why).hasLineCount(1);
  }

  @Test
  void a_trial_whose_checker_threw_has_that_exit_code_and_can_be_rechecked() {
    RunFolder folder = Samples.store(store(), "sound", CORRECT);
    String message = "the checker failed: java.lang.StackOverflowError";
    folder.conclude(Conclusion.harnessFailure(message, Samples.END).withBrokenChecker(true));
    assertThat(ordeal("show", "sound")).isEqualTo(5);
    assertThat(out.toString()).contains("HARNESS FAILURE", message);
    assertThat(ordeal("recheck", "sound")).isZero();
  }

  @Test
  void a_run_that_was_killed_is_never_called_valid() {
    Samples.store(store(), "killed", CORRECT);
    assertThat(ordeal("recheck", "killed", "--write")).isEqualTo(2);
    assertThat(out.toString())
        .startsWith("killed is INCONCLUSIVE")
        .contains("The history is incomplete: the run was killed before it was checked.");
    assertThat(ordeal("show", "killed")).isEqualTo(2);
    assertThat(ordeal("recheck", "killed")).isEqualTo(2);
    assertThat(out.toString())
        .contains("The history is incomplete", "the stored outcome is the same");
  }

  @Test
  void a_trial_that_broke_midway_is_not_valid_either() {
    RunFolder folder = Samples.store(store(), "broken", CORRECT);
    folder.conclude(Conclusion.harnessFailure("the trial broke: a client threw", Samples.END));
    assertThat(ordeal("recheck", "broken")).isEqualTo(2);
    assertThat(out.toString())
        .contains("The history is incomplete: the trial aborted with an error.");
  }

  @Test
  void every_recheck_of_a_run_that_lost_a_machine_stops_at_the_loss() {
    var lost = new JudgedPart(Duration.ofSeconds(5).toNanos());
    RunFolder folder = Samples.store(store(), "lost", VIOLATION);
    var until = lost.told(Verdict.unknown("the machine e2 went away"));
    folder.conclude(Conclusion.of(until, Samples.END));
    for (int i = 0; i < 2; i++) {
      assertThat(ordeal("recheck", "lost", "--write")).isEqualTo(2);
      assertThat(out.toString())
          .contains(
              "The history is incomplete: a machine was lost", "the stored outcome is the same")
          .doesNotContain("judged-until");
    }
  }

  @Test
  void the_partial_history_of_a_killed_run_can_still_be_invalid() {
    Samples.store(store(), "killed", VIOLATION);
    assertThat(ordeal("recheck", "killed")).isEqualTo(1);
    assertThat(out.toString())
        .startsWith("killed is INVALID")
        .doesNotContain("The history is incomplete");
  }

  @Test
  void a_run_killed_during_an_injection_is_checked_up_to_that_point() {
    Samples.store(
        store(), "killed", History.parse(Samples.CORRECT + "9s nemesis invoke kill n1\n"));
    assertThat(ordeal("recheck", "killed")).isEqualTo(2);
    assertThat(out.toString())
        .startsWith("killed is INCONCLUSIVE")
        .contains("The history is incomplete");
  }

  /**
   * A client that was still waiting when the run was killed might have been served a moment later.
   */
  @Test
  void pending_operations_are_no_violation_if_the_final_phase_was_killed() {
    var waiting =
        History.parse(
            """
            0.1s p1 invoke acquire
            0.2s p1 ok acquire token 1
            1.0s nemesis invoke heal
            1.1s nemesis info heal
            1.2s p2 invoke acquire
            9.0s p2 fail acquire "held"
            """);
    Samples.store(store(), "killed", waiting);
    assertThat(ordeal("recheck", "killed", "--checker", "lock-exclusive")).isEqualTo(2);
    assertThat(out.toString())
        .startsWith("killed is INCONCLUSIVE")
        .contains("The history is incomplete");
    finished("finished", waiting);
    assertThat(ordeal("recheck", "finished", "--checker", "lock-exclusive")).isEqualTo(1);
    assertThat(out.toString()).contains("no-progress");
  }

  @Test
  void the_missing_history_of_a_finished_run_is_reported() throws IOException {
    Path history = finished("sound", CORRECT).directory().resolve("history.jsonl");
    String whole = Files.readString(history);
    String half = whole.substring(0, whole.length() / 2);

    Files.writeString(history, half);
    assertThat(ordeal("show", "sound")).isEqualTo(4);
    assertThat(out.toString())
        .startsWith("sound is INCOMPLETE: history.jsonl is truncated (")
        .contains("stored:      valid, based on 4 operations", "hint:        restore the file");
    assertThat(ordeal("history", "sound")).isEqualTo(4);
    assertThat(ordeal("recheck", "sound", "--write")).isEqualTo(4);
    assertThat(out.toString()).contains("this verdict covers only the remaining ops", "not stored");

    Files.writeString(history, "");
    assertThat(ordeal("show", "sound")).isEqualTo(4);
    assertThat(out.toString()).startsWith("sound is INCOMPLETE: history.jsonl is empty");
    assertThat(ordeal("recheck", "sound")).isEqualTo(4);
    assertThat(err.toString()).contains("history.jsonl is empty, so there is nothing to check");

    Files.delete(history);
    assertThat(ordeal("show", "sound")).isEqualTo(4);
    assertThat(out.toString()).startsWith("sound is INCOMPLETE: history.jsonl is missing");
    assertThat(ordeal("list")).isZero();
    assertThat(out.toString()).contains("incomplete");

    Files.writeString(history, whole);
    assertThat(ordeal("show", "sound")).isZero();
  }

  @Test
  void a_stored_violation_is_shown_from_its_witness_without_the_history() throws IOException {
    Path history = finished("lock", VIOLATION).directory().resolve("history.jsonl");
    Files.delete(history);
    assertThat(ordeal("show", "lock")).isEqualTo(1);
    assertThat(out.toString())
        .startsWith("lock is INVALID: stale-token-write in 7 operations")
        .contains("<- stale-token-write", "problem:     history.jsonl is missing");
  }
}
