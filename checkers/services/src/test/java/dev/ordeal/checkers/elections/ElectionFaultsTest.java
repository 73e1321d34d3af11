package dev.ordeal.checkers.elections;

import static dev.ordeal.checkers.elections.ElectionCheckersTest.EXCLUSIVE;
import static dev.ordeal.checkers.elections.ElectionCheckersTest.TERMS;
import static dev.ordeal.checkers.elections.ElectionCheckersTest.check;
import static dev.ordeal.checkers.elections.ElectionCheckersTest.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Evidence;
import dev.ordeal.checkers.Gap;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the leader election checkers conclude from the faults of a history. */
class ElectionFaultsTest {
  @ParameterizedTest
  @CsvSource({
    "pause, nodes [n1], 1.5 n3:n3/2, true",
    "pause, nodes [n1], 1.5 n3:n3/2; 2.1 n1:n1/1, true",
    "pause, nodes [n1], 1.5 n3:n3/2; 8 n3:n3/2; 9 n1:n1/3, true",
    "partition, grudge {n1 [n2 n3]}, 1.2 n1:n1/1; 1.5 n3:n3/2, true",
    // The fault spares the leader.
    "pause, nodes [n2], 9 n3:n3/2, false",
    "partition, grudge {n2 [n1 n3]}, 1.5 n3:n3/2, false",
    // The leader steps down before the fault, or long after it.
    "pause, nodes [n1], 0.5 n1:nil/1; 1.5 n3:n3/2, false",
    "pause, nodes [n1], 8 n1:n1/1; 9 n3:n3/2, false",
    // A mild fault counts, unless the leader also changes without it.
    "slow, nodes [n1], 1.5 n3:n3/2, true",
    "partition, grudge {n1 [db]}, 1.5 n3:n3/2, true",
    "slow, nodes [n1], 1.5 n3:n3/2; 8 n3:n3/2; 9 n1:n1/3, false"
  })
  void an_election_counts_only_if_a_fault_on_the_leader_forced_it(
      String fault, String targets, String responses, boolean isForced) {
    assertThat(gaps(TERMS, fault, targets, responses))
        .filteredOn(Gap.Cause.FAULT_TOO_WEAK::equals)
        .hasSize(isForced ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({
    "partition, grudge {n1 [n2 n3]}, 1.5 n3:n3/2; 2.1 n1:n3/2, true",
    "partition, grudge {n1 [n2 n3]}, 1.4 n1:nil/1; 1.5 n3:n3/2, false",
    "partition, grudge {n1 [n2 n3]}, 1.5 n3:n3/2; 1.6 n1:nil/1, false",
    "slow, grudge {n1 [n2 n3]}, 2.1 n3:n3/2; 3 n1:n3/2, true",
    "kill, nodes [n1], 1.5 n3:n3/2; 2.1 n1:n3/2, false"
  })
  void exclusive_leadership_needs_a_response_from_an_isolated_leader(
      String fault, String targets, String responses, boolean isUndecided) {
    assertThat(gaps(EXCLUSIVE, fault, targets, responses))
        .filteredOn(Gap.Cause.CHECK_UNDECIDED::equals)
        .hasSize(isUndecided ? 1 : 0);
    assertThat(gaps(TERMS, fault, targets, responses)).doesNotContain(Gap.Cause.CHECK_UNDECIDED);
  }

  @ParameterizedTest
  @CsvSource({
    "1.1, n1, true, true",
    // The node may have read the request before the pause, or may not have been paused.
    "0.9, n1, true, false",
    "1.1, n1, false, false",
    "1.1, n3, true, false"
  })
  void a_request_that_waited_for_a_paused_leader_counts_from_the_end_of_the_pause(
      double sent, String paused, boolean isConfirmed, boolean isSplit) {
    var lines = new TreeMap<Double, String>();
    put(lines, "1000", "nemesis invoke pause id a");
    put(lines, "1001", "nemesis info pause id a nodes [%s] bit %s".formatted(paused, isConfirmed));
    put(lines, String.valueOf(sent * 1e3), "p0 invoke leader");
    put(lines, "2000", "nemesis invoke resume id a");
    put(lines, "2001", "nemesis info resume id a nodes [%s]".formatted(paused));
    put(lines, "2002", "p0 ok leader node n1 leader n1 term 1");
    for (String ms : List.of("1500", "2100")) {
      put(lines, ms, "p1 invoke leader");
      put(lines, ms, "p1 ok leader node n2 leader n2 term 2");
    }
    assertThat(check(EXCLUSIVE, lines).anomalies())
        .filteredOn(anomaly -> anomaly.because().contains("n1 read its request after a pause"))
        .hasSize(isSplit ? 1 : 0);
  }

  /** Checks a history in which n1 leads first, and a fault lasts from 1 s to 2 s. */
  private static Evidence evidence(String checker, String fault, String targets, String responses) {
    var lines = new TreeMap<Double, String>();
    put(lines, "1000", "nemesis invoke " + fault + " id a");
    put(lines, "1001", "nemesis info " + fault + " " + targets + " bit true");
    put(lines, "2000", "nemesis invoke heal");
    put(lines, "2001", "nemesis info heal");
    for (String response : ("0 n1:n1/1; 0.1 n2:n1/1; 0.2 n3:n1/1; " + responses).split("; ")) {
      String[] parts = response.split("[ :/]");
      String ms = String.valueOf(Double.parseDouble(parts[0]) * 1e3);
      put(lines, ms, "p0 invoke leader");
      put(
          lines,
          ms,
          "p0 ok leader node %s leader %s term %s".formatted(parts[1], parts[2], parts[3]));
    }
    return check(checker, lines).evidence();
  }

  private static List<Gap.Cause> gaps(
      String checker, String fault, String targets, String responses) {
    return evidence(checker, fault, targets, responses).causes().stream().map(Gap::cause).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "partition, grudge {n1 [n2 n3]}, 1.4 n1:nil/1; 1.5 n3:n3/2, true",
    "partition, grudge {n1 [db]}, 1.4 n1:nil/1; 1.5 n3:n3/2, true",
    "kill, nodes [n1], 1.5 n3:n3/2; 2.1 n1:n3/2, false",
    "pause, nodes [n1], 1.5 n3:n3/2; 2.1 n1:n3/2, false",
    "slow, grudge {n1 [n2 n3]}, 1.4 n1:nil/1; 1.5 n3:n3/2, false",
    "partition, grudge {n1 [clients]}, 1.4 n1:nil/1; 1.5 n3:n3/2, false",
    // The partition is over before the successor leads.
    "partition, grudge {n1 [n2 n3]}, 1.9 n1:nil/1; 2.3 n3:n3/2, false"
  })
  void exclusive_leadership_needs_an_isolated_leader(
      String fault, String targets, String responses, boolean isShown) {
    assertThat(gaps(EXCLUSIVE, fault, targets, responses))
        .filteredOn(Gap.Cause.FAULT_TOO_WEAK::equals)
        .hasSize(isShown ? 0 : 1);
  }

  @Test
  void the_verdict_states_the_shortest_overlap_that_it_could_see() {
    String responses = "1.3 n1:nil/1; 1.4 n3:nil/1; 1.5 n3:n3/2; 1.75 n1:nil/1";
    assertThat(evidence(EXCLUSIVE, "partition", "grudge {n1 [n2 n3]}", responses).obligations())
        .asString()
        .contains("an overlap of 350 ms or more");
  }
}
