package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.judge.EvidenceOf;
import dev.ordeal.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests the evidence about whether a fault paused or isolated a lock holder for longer than its
 * lease. In the histories, p0 and p3 use node n1, p1 uses n2, and p2 uses n3.
 */
class HoldersTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Map<String, String> KINDS =
      Map.of(
          "pause",
          "resume",
          "partition",
          "heal-partition",
          "stall",
          "end-stall",
          "kill",
          "restart");
  private static final Lease LOCK = new Lease("lock", "acquire", "release", Duration.ofSeconds(2));

  private static Evidence evidence(Lease lease, String history) {
    return EvidenceOf.complete(
            Verdict.valid(),
            History.parse(history),
            KINDS,
            Expectations.standard().expects(lease),
            NODES)
        .evidence();
  }

  private static String gapText(String history) {
    return evidence(LOCK, history).gaps().stream()
        .filter(gap -> gap.startsWith("No fault"))
        .collect(Collectors.joining());
  }

  private static List<String> expiry(Evidence evidence) {
    return evidence.obligations().stream()
        .filter(one -> one.subject().startsWith("expiry"))
        .map(one -> one.status() + " " + one.subject() + ": " + one.detail())
        .toList();
  }

  private static final String PAUSED =
      """
      1.000s p1 invoke acquire
      1.001s p1 ok acquire token 1
      1.500s nemesis invoke pause id a
      1.510s nemesis info pause nodes [n2] bit true
      %s
      9.000s p1 invoke release token 1
      9.001s p1 ok release token 1
      """;

  @Test
  void a_pause_that_is_shorter_than_the_lease_cannot_have_mattered() {
    var resumed = "1.900s nemesis invoke resume id a\n1.901s nemesis info resume nodes [n2]";
    assertThat(gapText(PAUSED.formatted(resumed)))
        .isEqualTo(
            "No fault outlasted the lock's lease of 2.0 s: the lock holder was paused for at most"
                + " 0.4 s. Use longer faults.");
  }

  @Test
  void a_pause_that_outlasts_the_lease_has_tested_it() {
    var resumed = "3.800s nemesis invoke resume id a\n3.801s nemesis info resume nodes [n2]";
    assertThat(gapText(PAUSED.formatted(resumed))).isEmpty();
  }

  @Test
  void the_gap_about_a_short_fault_has_a_typed_cause() {
    var resumed = "1.900s nemesis invoke resume id a\n1.901s nemesis info resume nodes [n2]";
    var evidence = evidence(LOCK, PAUSED.formatted(resumed));
    assertThat(evidence.gaps()).anyMatch(gap -> gap.startsWith("No fault"));
    assertThat(evidence.causes()).extracting(Gap::text).isEqualTo(evidence.gaps());
  }

  @Test
  void a_stall_ends_by_itself() {
    assertThat(
            gapText(
                """
                1.000s p1 invoke acquire
                1.001s p1 ok acquire token 1
                1.500s nemesis invoke stall id a
                1.600s nemesis info stall nodes [n2] for "500 ms" bit true
                8.000s nemesis invoke end-stall id a
                8.001s nemesis info end-stall
                9.000s p1 invoke release token 1
                9.001s p1 ok release token 1
                """))
        .contains("stalled for at most 0.6 s");
  }

  @Test
  void a_fault_that_does_more_than_suspend_or_isolate_counts_at_any_duration() {
    assertThat(
            gapText(
                PAUSED.formatted(
                    """
                    1.900s nemesis invoke resume id a
                    1.901s nemesis info resume nodes [n2]
                    2.000s nemesis invoke kill id b
                    2.001s nemesis info kill nodes [n1] bit true
                    2.100s nemesis invoke restart id b
                    2.101s nemesis info restart nodes [n1]\
                    """)))
        .isEmpty();
  }

  @Test
  void missing_the_holder_is_no_gap_but_is_reported_for_a_fault_that_is_too_short() {
    var elsewhere =
        """
        1.000s p0 invoke acquire
        1.001s p0 ok acquire token 1
        1.500s nemesis invoke pause id a
        1.510s nemesis info pause nodes [n2] bit true
        %s nemesis invoke resume id a
        %1$s nemesis info resume nodes [n2]
        9.000s p0 invoke release token 1
        9.001s p0 ok release token 1
        """;
    assertThat(gapText(elsewhere.formatted("5.000s"))).isEmpty();
    assertThat(gapText(elsewhere.formatted("2.000s"))).contains("the lock holder was never paused");
  }

  @Test
  void a_request_abandoned_during_a_pause_is_still_pending_after_it() {
    assertThat(
            gapText(
                """
                1.000s p1 invoke acquire
                1.001s p1 ok acquire token 1
                1.500s nemesis invoke pause id a
                1.510s nemesis info pause nodes [n2] bit true
                1.600s p1 invoke write token 1 value 1
                1.700s p1 info write token 1 value 1
                3.000s nemesis invoke resume id a
                3.001s nemesis info resume nodes [n2]
                """))
        .contains("paused for at most 1.5 s");
  }

  @Test
  void a_lock_is_held_until_the_paused_node_has_processed_the_release() {
    assertThat(
            gapText(
                """
                1.000s p1 invoke acquire
                1.001s p1 ok acquire token 1
                1.500s nemesis invoke pause id a
                1.510s nemesis info pause nodes [n2] bit true
                1.600s p1 invoke release token 1
                2.500s nemesis invoke resume id a
                2.501s nemesis info resume nodes [n2]
                2.502s p1 ok release token 1
                """))
        .contains("paused for at most 1.0 s");
  }

  @Test
  void a_lock_may_be_held_from_the_invocation_of_its_acquire() {
    assertThat(
            gapText(
                """
                1.000s p1 invoke acquire
                1.500s nemesis invoke pause id a
                1.510s nemesis info pause nodes [n2] bit true
                2.500s nemesis invoke resume id a
                2.501s nemesis info resume nodes [n2]
                2.502s p1 ok acquire token 1
                """))
        .contains("paused for at most 1.0 s");
  }

  @Test
  void a_node_is_cut_off_if_it_receives_from_no_majority() {
    var cut =
        """
        1.000s p%d invoke acquire
        1.001s p%1$d ok acquire token 1
        1.500s nemesis invoke partition id a
        1.510s nemesis info partition halves {n1 [n2 n3] n2 [n1] n3 [n1]} cut blackhole bit true
        2.500s nemesis invoke heal-partition id a
        2.501s nemesis info heal-partition
        5.000s p%1$d invoke release token 1
        5.001s p%1$d ok release token 1
        """;
    assertThat(gapText(cut.formatted(3))).contains("was cut off for at most 1.0 s");
    assertThat(gapText(cut.formatted(1))).contains("was never cut off");
  }

  @Test
  void an_unspecified_lease_duration_is_listed_as_untested_and_is_no_gap() {
    var resumed = "1.900s nemesis invoke resume id a\n1.901s nemesis info resume nodes [n2]";
    var evidence = evidence(LOCK.lasting(Duration.ZERO), PAUSED.formatted(resumed));
    assertThat(evidence.gaps()).noneMatch(gap -> gap.startsWith("No fault"));
    assertThat(expiry(evidence))
        .containsExactly(
            "NOT_APPLICABLE expiry of an undeclared lease: the lock holder was paused for at most"
                + " 0.4 s");
  }

  @Test
  void a_fault_that_keeps_the_holder_beyond_its_lease_tests_the_expiry() {
    var resumed = "4.000s nemesis invoke resume id a\n4.001s nemesis info resume nodes [n2]";
    assertThat(expiry(evidence(LOCK, PAUSED.formatted(resumed))))
        .containsExactly(
            "MET expiry of the lease of 2.0 s: the lock holder was paused for at most 2.5 s");
  }

  @Test
  void a_long_fault_that_hit_no_holder_is_reported() {
    var evidence =
        evidence(
            LOCK,
            """
            1.000s p0 invoke acquire
            1.001s p0 ok acquire token 1
            1.500s nemesis invoke pause id a
            1.510s nemesis info pause nodes [n2] bit true
            5.000s nemesis invoke resume id a
            5.001s nemesis info resume nodes [n2]
            9.000s p0 invoke release token 1
            9.001s p0 ok release token 1
            """);
    assertThat(expiry(evidence))
        .containsExactly(
            "NOT_APPLICABLE expiry of the lease of 2.0 s: the lock holder was never paused");
  }

  @Test
  void the_expiry_is_not_listed_if_no_fault_suspends_or_isolates_a_node() {
    var healthy = "1.000s p1 invoke acquire\n1.001s p1 ok acquire token 1\n";
    assertThat(expiry(evidence(LOCK, healthy))).isEmpty();
  }
}
