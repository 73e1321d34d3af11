package dev.ordeal.systems.election;

import static dev.ordeal.systems.simulator.Simulator.is;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the lease rules of {@code election-terms}. Each test scripts a scenario that goes wrong
 * without one rule and that random faults would rarely produce.
 */
class LeaseStepsTest {
  private static final Duration LEASE = Duration.ofMillis(500);

  private final Voters voters = new Voters(23, "election-terms");
  private final String leader = voters.awaitLeader();

  /**
   * The responses to the leader's renewal are delayed, and are the last messages that it receives.
   */
  @Test
  void the_holder_counts_its_lease_from_before_its_request() {
    var isCutOff = new boolean[1];
    voters
        .simulator()
        .filter((from, to, body) -> {
          if (to.equals(leader) && is(body, "accepted")) {
            isCutOff[0] = true;
            Duration late = Duration.ofMillis(400);
            voters.simulator().after(late, () -> voters.simulator().request(from, to, body));
          }
          return !isCutOff[0] || !List.of(from, to).contains(leader);
        });
    voters.leadOneByOne(Duration.ofSeconds(2));
    assertThat(isCutOff[0]).isTrue();
    assertThat(voters.leaders()).hasSize(1).doesNotContain(leader);
  }

  @Test
  void a_node_waits_a_whole_lease_if_its_start_time_is_unknown() {
    String other = leader.equals("n1") ? "n2" : "n1";
    voters.simulator().kill(other);
    voters.simulator().start(other);
    voters.leadOneByOne(LEASE);
    assertThat(voters.leaders()).containsExactly(leader);
  }

  @Test
  void a_resumed_holder_detects_its_expired_lease_before_any_message() {
    voters.simulator().pause(leader);
    voters.simulator().run(LEASE.multipliedBy(3));
    voters.simulator().resume(leader);
    assertThat(voters.leaders()).hasSize(1).doesNotContain(leader);
  }

  @Test
  void an_indeterminate_renewal_extends_no_lease() {
    voters.simulator().filter((from, to, body) -> !(to.equals(leader) && is(body, "accepted")));
    voters.simulator().run(LEASE.plusMillis(1));
    assertThat(voters.leaders()).doesNotContain(leader);
  }

  @Test
  void a_leader_that_was_restarted_leads_in_another_term() {
    long term = voters.term(leader);
    voters.simulator().kill(leader);
    voters.simulator().start(leader);
    assertThat(voters.leaders()).isEmpty();
    assertThat(voters.term(voters.awaitLeader())).isGreaterThan(term);
  }

  @Test
  void terms_grow_though_all_nodes_lose_power_at_once() {
    long term = voters.term(leader);
    Voters.NODES.forEach(node -> voters.simulator().powerLoss(node, record -> false));
    Voters.NODES.forEach(voters.simulator()::start);
    assertThat(voters.term(voters.awaitLeader())).isGreaterThan(term);
  }
}
