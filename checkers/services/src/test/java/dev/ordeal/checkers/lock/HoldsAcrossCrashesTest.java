package dev.ordeal.checkers.lock;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the lock checkers conclude from crashes. */
class HoldsAcrossCrashesTest {
  /**
   * Each step is an invocation, a completion, or both. It takes 2 ms, a moment 30 ms, and a wait 1
   * s.
   */
  private static final Map<String, String> STEPS =
      Map.ofEntries(
          Map.entry("grant", "p0 invoke acquire; p0 ok acquire holder-node n3"),
          Map.entry("release", "p0 invoke release; p0 ok release"),
          Map.entry("releasing", "p0 invoke release"),
          Map.entry("released", "p0 ok release"),
          Map.entry("failed-release", "p0 invoke release; p0 fail release"),
          Map.entry("lost-release", "p0 invoke release; p0 info release"),
          Map.entry("retry", "p4 invoke release {non-holder 0}; p4 ok release {non-holder 0}"),
          Map.entry("rejection", "p1 invoke acquire; p1 fail acquire"),
          Map.entry("error", "p3 invoke acquire; p3 info acquire"),
          Map.entry("slow-request", "p3 invoke acquire"),
          Map.entry("timeout", "p3 info acquire"),
          Map.entry("request", "p2 invoke acquire"),
          Map.entry("granted", "p2 ok acquire holder-node n3"),
          Map.entry("next", "p2 invoke acquire; p2 ok acquire holder-node n3"),
          Map.entry("next-release", "p2 invoke release; p2 ok release"),
          Map.entry("grant-n1", "p0 invoke acquire; p0 ok acquire holder-node n1"),
          Map.entry("request-n1", "p0 invoke acquire"),
          Map.entry("granted-n1", "p0 ok acquire holder-node n1"),
          Map.entry("next-n2", "p2 invoke acquire; p2 ok acquire holder-node n2"),
          Map.entry("token-1", "p0 invoke acquire; p0 ok acquire token 1"),
          Map.entry("token-2", "p2 invoke acquire; p2 ok acquire token 2"),
          Map.entry("kill-n1", "nemesis invoke kill; nemesis info kill nodes [n1] bit true"),
          Map.entry("kill-n2", "nemesis invoke kill; nemesis info kill nodes [n2] bit true"),
          Map.entry("kill-all", "nemesis invoke kill; nemesis info kill nodes [n1 n2] bit true"),
          Map.entry("missed-kill", "nemesis invoke kill; nemesis info kill nodes [n1] bit false"),
          Map.entry("pause", "nemesis invoke pause; nemesis info pause nodes [n1] bit true"),
          Map.entry("heal", "nemesis invoke heal; nemesis info heal"));

  @ParameterizedTest
  @CsvSource({
    "grant kill-n1 heal wait rejection release next, MET",
    "grant kill-n1 wait rejection release next heal, MET",
    "grant kill-n1 failed-release heal wait rejection release next, MET",
    "grant kill-n1 heal wait rejection lost-release next, MET",
    "grant kill-n1 heal wait lost-release wait rejection retry next, MET",
    "grant kill-n1 heal request wait release granted, MET",
    "grant request kill-n1 heal wait release granted, MET",
    "grant kill-n1 heal slow-request wait timeout request release granted, MET",
    "grant kill-n1 kill-n2 heal request wait release granted, MET",
    "grant kill-n1 heal release grant kill-n1 heal wait rejection release next, MET",
    "grant release kill-n1 heal rejection, NOT_APPLICABLE",
    "grant missed-kill heal release, ''",
    "grant pause heal release, ''"
  })
  void a_handover_at_the_release_shows_that_the_holder_was_known(String steps, String expected) {
    assertExclusive(steps, expected);
  }

  @ParameterizedTest
  @CsvSource({
    // No client was kept out.
    "grant rejection kill-n1 heal wait release next",
    "grant kill-n1 heal wait request release granted",
    "grant kill-n1 heal rejection wait release next",
    "grant kill-n1 heal wait error release next",
    "grant kill-n1 heal wait error request release granted",
    // The waiter hangs, and the holder takes the lock again.
    "grant kill-n1 heal request wait release grant",
    // The restart, and not the release, may have let the client in.
    "grant kill-n1 heal rejection release next",
    "grant kill-n1 request wait release heal granted",
    "grant kill-n1 heal request wait release wait granted",
    "grant kill-n1 heal request wait releasing wait released granted",
    "grant kill-n1 heal wait rejection releasing wait released next",
    "grant kill-n1 heal wait rejection release rejection next",
    "grant kill-n1 heal wait rejection release wait next",
    "grant kill-n1 heal wait rejection lost-release wait rejection next",
    "grant kill-n1 heal wait lost-release retry wait rejection retry next",
    "grant kill-n1 heal wait release wait rejection retry next",
    // There is no handover.
    "grant kill-n1 heal wait rejection",
    "grant kill-n1 heal wait rejection release",
    "grant-n1 kill-n2 wait rejection kill-n1 next",
    // Other nodes crashed.
    "grant kill-n1 heal release grant kill-n2 heal wait rejection release next"
  })
  void any_other_hold_across_a_crash_is_inconclusive(String steps) {
    assertExclusive(steps, "check-undecided:lock-state");
  }

  @ParameterizedTest
  @CsvSource({
    "one, check-undecided:lock-state",
    "one one, check-undecided:lock-state",
    "one two, MET",
    "two one, MET",
    "kill-n1 heal next next-release one, check-undecided:lock-state",
    "usual kill-n1 heal next next-release one, MET",
    "usual one, check-undecided:lock-state",
    // Another node may only forward the requests.
    "one-of-n2 two, check-undecided:lock-state",
    "usual one-of-n2 two, MET",
    // A response that was in flight at the crash does not show that the service was ready.
    "usual request kill-n1 granted heal wait wait next-release one, check-undecided:lock-state",
    "usual one two one-of-all, check-undecided:lock-state",
    "usual one one-of-all two-of-all, MET",
    "grant kill-n1 heal wait rejection release moment next, MET",
    "grant kill-n1 heal request wait rejection release moment granted, check-undecided:lock-state"
  })
  void a_blocked_client_that_is_not_served_instantly_needs_another_crash(
      String holds, String expected) {
    String hold = "grant kill-%s heal request %s release moment granted next-release";
    assertExclusive(
        holds
            .replace("usual", "grant request release moment moment granted next-release")
            .replace("one-of-n2", hold.formatted("n2", "wait"))
            .replace("one-of-all", hold.formatted("all", "wait"))
            .replace("two-of-all", hold.formatted("all", "wait wait"))
            .replace("one", hold.formatted("n1", "wait"))
            .replace("two", hold.formatted("n1", "wait wait")),
        expected);
  }

  @ParameterizedTest
  @CsvSource({
    "grant-n1 next kill-n1, mutual-exclusion",
    "grant-n1 next kill-n1 heal grant-n1, mutual-exclusion",
    "grant-n1 next next-release kill-n1 failed-release, mutual-exclusion",
    "grant-n1 next-n2 kill-n2, mutual-exclusion",
    "grant-n1 next-n2 kill-n1 kill-n2, mutual-exclusion",
    "next request-n1 kill-n1 granted-n1 next-release, mutual-exclusion",
    "grant-n1 missed-kill next, mutual-exclusion",
    "grant-n1 kill-n1 next, NOT_APPLICABLE",
    "grant-n1 request kill-n1 granted lost-release, NOT_APPLICABLE",
    "grant-n1 kill-n1 heal next next-release grant-n1 release, NOT_APPLICABLE",
    "request-n1 kill-n1 next granted-n1 next-release, NOT_APPLICABLE",
    "request-n1 kill-n1 heal granted-n1 next next-release release, check-undecided",
    "request-n1 kill-n1 heal granted-n1 release next next-release, NOT_APPLICABLE"
  })
  void a_grant_lasts_until_the_crash_of_its_node(String steps, String expected) {
    assertExclusive(steps, expected);
  }

  @ParameterizedTest
  @CsvSource({
    "token-1 kill-n1 heal token-2, ''",
    "token-1 kill-n1 heal, check-undecided:lock-state"
  })
  void a_fenced_lock_must_show_a_token_after_the_crash(String steps, String expected) {
    assertThat(result(LockCheckers.fenced(), steps)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"n1, 0", "[n1], 0", "{n1 killed}, 0", "n2, 1"})
  void the_kill_of_another_tool_ends_a_grant_on_its_nodes(String nodes, int violations) {
    String history =
        """
        p0 invoke acquire
        p0 ok acquire holder-node n1
        nemesis invoke kill %1$s
        nemesis info kill %1$s
        p1 invoke acquire
        p1 ok acquire holder-node n3
        """;
    assertThat(LockCheckers.exclusive().check(History.parse(history.formatted(nodes))).anomalies())
        .hasSize(violations);
  }

  @Test
  void a_crash_without_a_handover_is_untested_even_if_another_has_one() {
    String steps =
        "grant kill-n1 heal wait rejection release next next-release"
            + " grant kill-n1 heal wait rejection release wait next";
    assertThat(safety(LockCheckers.exclusive(), steps).evidence().notes())
        .singleElement()
        .asString()
        .startsWith("Nothing shows that the lock was still held after the kill of n1");
  }

  private static void assertExclusive(String steps, String expected) {
    for (Checker checker : List.of(LockCheckers.exclusive(), LockCheckers.exclusiveLeased())) {
      assertThat(result(checker, steps)).isEqualTo(expected);
    }
  }

  private static Verdict safety(Checker checker, String steps) {
    var text = new StringBuilder();
    int millis = 0;
    for (String step : steps.split(" ")) {
      if (step.equals("wait")) {
        millis += 1000;
        continue;
      } else if (step.equals("moment")) {
        millis += 30;
        continue;
      }
      for (String line : STEPS.get(step).split("; ")) {
        text.append(++millis / 1e3).append("s ").append(line).append('\n');
      }
    }
    return checker.check(History.parse(text.toString())).parts().get("linearizable");
  }

  private static String result(Checker checker, String steps) {
    Verdict safety = safety(checker, steps);
    return Stream.of(
            safety.anomalies().stream().map(Anomaly::name),
            safety.evidence().causes().stream().map(Gap::code),
            safety.evidence().obligations().stream().map(one -> one.status().name()))
        .flatMap(words -> words)
        .collect(joining());
  }
}
