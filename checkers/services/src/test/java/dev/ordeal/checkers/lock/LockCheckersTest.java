package dev.ordeal.checkers.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockCheckersTest {
  private static final String STALE_WRITE =
      """
      4.000s p3 invoke acquire
      4.012s p3 ok acquire token 17
      4.019s nemesis invoke pause n3
      4.020s nemesis info pause n3
      4.025s p3 invoke write token 17 value 1
      6.001s p1 invoke acquire
      6.025s p1 ok acquire token 18
      6.026s p1 invoke write token 18 value 2
      6.030s p1 ok write token 18 value 2
      7.000s p3 ok write token 17 value 1
      7.100s p3 invoke write token 17 value 3
      7.229s p3 ok write token 17 value 3
      """;

  private static Verdict fenced(String text) {
    return LockCheckers.fenced().check(History.parse(text));
  }

  private static Verdict exclusive(String text) {
    return LockCheckers.exclusive().check(History.parse(text));
  }

  @Test
  void a_write_with_a_stale_token_is_explained_with_the_fault_between() {
    Verdict verdict = fenced(STALE_WRITE);
    assertThat(verdict.validity()).isEqualTo(Validity.INVALID);
    Anomaly anomaly = verdict.anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("stale-token-write");
    assertThat(anomaly.because())
        .isEqualTo(
            "the resource accepted p3's write with token 17 after p1's write with the newer token"
                + " 18");
    assertThat(Notation.printAligned(anomaly.witness()))
        .isEqualTo(
            """
            4.000s  p3      invoke acquire
            4.012s  p3      ok     acquire token 17
            4.020s  nemesis info   pause   n3
            6.001s  p1      invoke acquire
            6.025s  p1      ok     acquire token 18
            6.026s  p1      invoke write   token 18 value 2
            6.030s  p1      ok     write   token 18 value 2
            7.100s  p3      invoke write   token 17 value 3
            7.229s  p3      ok     write   token 17 value 3
            """);
  }

  @ParameterizedTest
  @CsvSource({"kill, n1, 0", "kill, n2, 1", "pause, n1, 1"})
  void a_grant_ends_only_with_the_process_that_holds_it(String fault, String node, int violations) {
    Verdict verdict =
        exclusive(
            """
            1.000s p0 invoke acquire
            1.010s p0 ok acquire holder-node n1
            2.000s nemesis invoke FAULT
            2.100s nemesis info FAULT
            4.000s p1 invoke acquire
            4.010s p1 ok acquire holder-node n3
            4.020s p1 invoke release holder-node n3
            4.030s p1 ok release
            5.000s p0 invoke release holder-node n1
            5.010s p0 fail release
            """
                .replace("FAULT", fault + " nodes [" + node + "]"));

    assertThat(verdict.anomalies())
        .filteredOn(one -> one.name().equals("mutual-exclusion"))
        .hasSize(violations);
  }

  @Test
  void a_write_that_may_have_come_before_the_newer_token_is_no_stale_write() {
    String withoutTheLast = STALE_WRITE.substring(0, STALE_WRITE.indexOf("7.100s"));
    assertThat(fenced(withoutTheLast).anomalies()).isEmpty();
  }

  @Test
  void a_later_read_identifies_the_stale_one_of_two_concurrent_writes() {
    Anomaly anomaly =
        fenced(
                """
                1s p1 invoke write token 12 value 84
                2s p0 invoke write token 11 value 78
                3s p0 ok write token 11 value 78
                4s p1 ok write token 12 value 84
                5s p2 invoke read
                6s p2 ok read token 11 value 78
                """)
            .anomalies()
            .get(0);
    assertThat(anomaly.name()).isEqualTo("stale-token-write");
    assertThat(anomaly.because())
        .isEqualTo(
            "the resource accepted p0's write with token 11 after p1's write with the newer token"
                + " 12, as a read shows");
  }

  @Test
  void two_holders_violate_a_mutex_but_not_a_lock_with_expiring_leases() {
    String bothHold =
        """
        1s p1 invoke acquire
        2s p1 ok acquire token 1
        2.5s nemesis invoke cut
        2.6s nemesis info cut n1
        3s p2 invoke acquire
        4s p2 ok acquire token 2
        """;
    assertThat(fenced(bothHold).anomalies()).isEmpty();
    Verdict verdict = exclusive(bothHold);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("mutual-exclusion");
    assertThat(verdict.anomalies().get(0).because())
        .startsWith("p2 acquires the lock while p1 holds it");
    assertThat(verdict.anomalies().get(0).witness()).extracting(Op::f).contains("cut");
  }

  @Test
  void two_holders_are_reported_in_preference_to_a_lost_lock() {
    var verdict =
        exclusive(
            """
            1.0s p1 invoke acquire
            1.1s p1 ok     acquire
            1.2s p2 invoke acquire
            1.3s p2 ok     acquire
            1.4s p2 invoke release
            1.5s p2 ok     release
            1.6s p1 invoke release
            1.7s p1 ok     release
            2.0s p1 invoke acquire
            2.1s p1 ok     acquire
            2.2s p1 invoke release
            2.3s p1 fail   release
            2.4s p1 invoke acquire
            2.5s p1 ok     acquire
            """);
    assertThat(verdict.anomalies().get(0).because())
        .startsWith("p2 acquires the lock while p1 holds it");
  }

  private static final String HELD = "1s p1 invoke acquire\n2s p1 ok acquire\n";
  private static final String TAKEN = "5s p3 invoke acquire\n6s p3 ok acquire\n";

  @Test
  void a_marked_release_has_no_effect_and_explains_a_second_holder() {
    String probed = HELD + "3s p2 invoke release non-holder 2\n4s p2 ok release non-holder 2\n";
    assertThat(exclusive(probed).validity()).isEqualTo(Validity.VALID);
    Anomaly anomaly = exclusive(probed + TAKEN).anomalies().get(0);
    assertThat(anomaly.name()).isEqualTo("mutual-exclusion");
    assertThat(Notation.printAligned(anomaly.witness())).containsPattern("p2 +ok +release");
    assertThat(exclusive(probed.replace(" non-holder 2", "")).anomalies())
        .extracting(Anomaly::name)
        .containsExactly("release-by-non-owner");
  }

  @Test
  void a_rejected_release_explains_a_second_holder_and_a_stuck_lock() {
    String rejected = HELD + "3s p1 invoke release\n4s p1 fail release ! busy\n";
    String stuck =
        "5s nemesis invoke heal\n6s nemesis info heal\n"
            + "7s p2 invoke acquire\n9s p2 fail acquire ! held";
    for (String rest : List.of(TAKEN, stuck)) {
      assertThat(Notation.printAligned(exclusive(rejected + rest).anomalies().get(0).witness()))
          .containsPattern("p1 +fail +release");
    }
  }

  /**
   * Each word is a hold. Another client is rejected for 3 s in a {@code long} one. In a {@code
   * harmless} one, that follows a stale release. After 1 s, a {@code freed} one is taken over after
   * a stale release, and an {@code expired} one without. A {@code !} adds a fault.
   */
  @ParameterizedTest
  @CsvSource({
    "long freed, release-by-non-owner",
    "long harmless! freed, release-by-non-owner",
    "long freed! freed! freed!, check-undecided:stale-release",
    "long! freed freed freed, check-undecided:stale-release",
    "harmless freed freed freed, check-undecided:stale-release",
    "harmless freed! freed! freed!, ''",
    "long expired freed, ''",
    "expired freed freed freed, ''"
  })
  void a_stale_release_is_blamed_only_for_a_takeover_that_nothing_else_explains(
      String holds, String expected) {
    var lines = new StringBuilder();
    int[] millis = {0};
    BiConsumer<String, String> add =
        (invocation, completion) -> {
          lines.append((millis[0] += 10) / 1e3 + "s " + invocation + "\n");
          lines.append((millis[0] += 10) / 1e3 + "s " + completion + "\n");
        };
    int token = 0;
    for (String hold : ("long! " + holds + " long!").split(" ", -1)) {
      String holder = "p" + ++token % 2;
      String other = "p" + (token + 1) % 2;
      add.accept(holder + " invoke acquire", holder + " ok acquire token " + token);
      if (hold.endsWith("!")) {
        add.accept("nemesis invoke pause [n1]", "nemesis info pause [n1]");
        add.accept("nemesis invoke resume [n1]", "nemesis info resume [n1]");
      }
      if (hold.startsWith("harmless") || hold.startsWith("freed")) {
        add.accept(other + " invoke release token " + (token - 1), other + " ok release");
      }
      if (hold.startsWith("long") || hold.startsWith("harmless")) {
        millis[0] += token == 1 ? 0 : 3_000;
        add.accept(other + " invoke acquire", other + " fail acquire ! held");
        add.accept(holder + " invoke release token " + token, holder + " ok release");
      } else {
        millis[0] += hold.startsWith("freed") ? 1_000 : 900;
      }
    }
    Verdict verdict = fenced(lines.toString());

    var findings = verdict.evidence().causes().stream().map(Gap::code);
    assertThat(Stream.concat(verdict.counts().keySet().stream(), findings).toList())
        .isEqualTo(expected.isEmpty() ? List.of() : List.of(expected));
  }

  @Test
  void tokens_have_to_grow() {
    Verdict verdict =
        fenced(
            """
            1s p1 invoke acquire
            2s p1 ok acquire token 5
            3s p2 invoke acquire
            4s p2 ok acquire token 5
            """);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("token-not-growing");
    assertThat(verdict.anomalies().get(0).because()).startsWith("token 5 was granted twice");
  }

  @Test
  void the_release_of_an_expired_lease_may_succeed() {
    Verdict verdict =
        fenced(
            """
            1s p1 invoke acquire
            2s p1 ok acquire token 1
            3s p2 invoke acquire
            4s p2 ok acquire token 2
            5s p1 invoke release token 1
            6s p1 ok release token 1
            7s p2 invoke release token 2
            8s p2 ok release token 2
            """);
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void a_resource_may_start_at_zero_but_not_return_to_it() {
    String written =
        """
        1s p1 invoke read
        2s p1 ok read token 0 value 0
        3s p1 invoke acquire
        4s p1 ok acquire token 1
        5s p1 invoke write token 1 value 7
        6s p1 ok write token 1 value 7
        7s p1 invoke read
        """;
    assertThat(fenced(written + "8s p1 ok read token 1 value 7").validity())
        .isEqualTo(Validity.VALID);
    assertThat(fenced(written + "8s p1 ok read token 0 value 0").anomalies())
        .extracting(Anomaly::name)
        .containsExactly("stale-read");
  }

  private static final String FINAL =
      """
      1s p1 invoke acquire
      2s p1 ok acquire token 1
      3s p1 invoke release token 1
      4s p1 ok release token 1
      5s nemesis invoke heal
      6s nemesis info heal
      """;

  @Test
  void a_lock_that_was_never_reachable_is_no_violation() {
    Verdict verdict =
        exclusive(
            """
            1s p1 invoke acquire
            2s p1 fail acquire ! "cannot connect to n1: no such host"
            5s nemesis invoke heal
            6s nemesis info heal
            7s p1 invoke acquire
            8s p1 fail acquire ! "cannot connect to n1: no such host"
            9s p2 invoke acquire
            10s p2 fail acquire ! "cannot connect to n1: no such host"
            """);
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.parts().get("progress").reason())
        .contains("Clients never reached the system in the whole run", "no such host");
  }

  @Test
  void a_process_that_only_fails_after_the_heal_makes_no_progress() {
    Verdict verdict =
        exclusive(
            FINAL
                + """
                7s p1 invoke acquire
                8s p1 ok acquire token 2
                9s p2 invoke acquire
                10s p2 fail acquire ! held
                """);
    assertThat(verdict.anomalies()).extracting(Anomaly::name).containsExactly("no-progress");
    assertThat(verdict.anomalies().get(0).because())
        .isEqualTo(
            "p2 did not get the lock after the final heal, in 1 attempt from 9.000s to 10.000s; the"
                + " last error was: held");
  }

  private static final String LATER = "\n12s p4 invoke release\n13s p4 fail release ! free";

  @Test
  void a_process_that_began_its_requests_too_late_is_not_checked() {
    String served = "7s p1 invoke acquire\n8s p1 ok acquire token 2\n";
    String replacement =
        """
        8.1s p2 invoke acquire
        9.0s p2 info acquire ! timeout
        9.1s p3 invoke acquire
        9.2s p3 fail acquire ! held
        """;
    assertThat(fenced(FINAL + served + replacement).validity()).isEqualTo(Validity.VALID);
    Verdict cutOff = fenced(FINAL + served + "9.1s p2 invoke acquire");
    assertThat(cutOff.validity()).isEqualTo(Validity.VALID);
    assertThat(cutOff.parts().get("progress").stats()).containsEntry("late", 1L);
    assertThat(exclusive(FINAL + "7s p2 invoke acquire").validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void progress_is_undecided_after_a_failed_heal_or_a_later_fault() {
    String requested = "7s p2 invoke acquire\n9s p2 fail acquire ! held";
    assertThat(exclusive(FINAL + requested).validity()).isEqualTo(Validity.INVALID);
    Verdict failed = exclusive(FINAL.replace("info heal", "info heal failed refused") + requested);
    assertThat(failed.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(failed.reason()).contains("the final heal failed: refused");
    Verdict again =
        exclusive(FINAL + "6.1s nemesis invoke cut\n6.2s nemesis info cut\n" + requested);
    assertThat(again.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(again.reason()).contains("the final heal");
    var named =
        History.parse(FINAL + requested + "\n10s p3 invoke heal\n11s p3 info heal ! timeout");
    assertThat(LockCheckers.exclusive().ignoring("heal").check(named).validity())
        .as("a client that heals something is no nemesis")
        .isEqualTo(Validity.INVALID);
  }

  @Test
  void a_process_that_waits_for_ever_makes_no_progress() {
    var anomaly = exclusive(FINAL + "7s p2 invoke acquire" + LATER).anomalies().get(0);
    assertThat(anomaly.because()).contains("still pending");
    assertThat(anomaly.witness()).extracting(Op::f).containsExactly("heal", "acquire");
  }

  @Test
  void a_final_phase_without_a_definite_acquire_is_unknown() {
    assertThat(exclusive(FINAL).validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(exclusive(FINAL).reason()).contains("no process invoked acquire");
    Verdict retired = exclusive(FINAL + "7s p2 invoke acquire\n8s p2 info acquire ! timeout");
    assertThat(retired.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(retired.reason()).contains("in the final phase is indeterminate");
  }

  @Test
  void acquiring_the_lock_after_the_heal_is_progress() {
    Verdict verdict =
        fenced(
            FINAL
                + """
                7s p1 invoke acquire
                7.1s p3 invoke acquire
                8s p1 fail acquire ! held
                8.1s p3 info acquire ! timeout
                9s p1 invoke acquire
                10s p1 ok acquire token 2
                """);
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(verdict.parts().get("progress").stats()).containsEntry("satisfied", 1L);
  }

  @Test
  void recovery_from_unhealed_faults_is_unknown() {
    Verdict verdict = fenced(STALE_WRITE.substring(0, STALE_WRITE.indexOf("7.100s")));
    assertThat(verdict.parts().get("progress").validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.parts().get("progress").reason())
        .startsWith("whether every client gets the lock can only be decided after the final heal");
  }

  @Test
  void a_starved_client_is_no_violation_without_a_final_phase() {
    Verdict verdict =
        fenced(
            "1s p1 invoke acquire\n2s p1 ok acquire token 1\n"
                + "3s p2 invoke acquire\n4s p2 fail acquire ! held\n");
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.parts().get("progress").reason())
        .startsWith("p2 requested the lock 1 time without success; whether it ever gets it can");
  }

  @Test
  void a_run_without_faults_needs_no_recovery() {
    var faultFree = "1s p1 invoke acquire\n2s p1 ok acquire token 1\n";
    var ended =
        "3s nemesis info start-partition\n4s nemesis info stop-partition\n"
            .replaceAll("(.*)s nemesis info (.*)", "$1s nemesis invoke $2\n$1s nemesis info $2");
    for (String history : List.of(faultFree, faultFree + ended)) {
      Verdict verdict = fenced(history);
      assertThat(verdict.validity()).isEqualTo(Validity.VALID);
      assertThat(verdict.parts().get("progress").stats()).containsKey("skipped");
    }
  }

  @Test
  void an_unused_lock_is_not_valid() {
    assertThat(fenced("").validity()).isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void both_are_found_by_name() {
    assertThat(Checkers.names()).contains("lock-exclusive", "lock-fenced");
    var found = Checkers.named("lock-fenced").orElseThrow();
    assertThat(found.check(History.parse(STALE_WRITE))).isEqualTo(fenced(STALE_WRITE));
    assertThat(Checkers.named("lock-of-wishes")).isEmpty();
  }
}
