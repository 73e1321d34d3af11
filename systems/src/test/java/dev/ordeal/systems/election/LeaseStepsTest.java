package dev.ordeal.systems.election;

import static dev.ordeal.systems.world.World.is;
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
  void the_holder_counts_its_lease_from_before_it_asked() {
    var isCutOff = new boolean[1];
    voters
        .world()
        .filter(
            (from, to, body) -> {
              if (to.equals(leader) && is(body, "accepted")) {
                isCutOff[0] = true;
                Duration late = Duration.ofMillis(400);
                voters.world().after(late, () -> voters.world().request(from, to, body));
              }
              return !isCutOff[0] || !List.of(from, to).contains(leader);
            });
    voters.leadOneByOne(Duration.ofSeconds(2));
    assertThat(isCutOff[0]).isTrue();
    assertThat(voters.leaders()).hasSize(1).doesNotContain(leader);
  }

  @Test
  void who_does_not_know_since_when_a_lease_lasts_waits_for_all_of_it() {
    String other = leader.equals("n1") ? "n2" : "n1";
    voters.world().kill(other);
    voters.world().start(other);
    voters.leadOneByOne(LEASE);
    assertThat(voters.leaders()).containsExactly(leader);
  }

  @Test
  void a_holder_that_wakes_up_knows_that_its_lease_is_over_before_it_hears_anything() {
    voters.world().pause(leader);
    voters.world().run(LEASE.multipliedBy(3));
    voters.world().resume(leader);
    assertThat(voters.leaders()).hasSize(1).doesNotContain(leader);
  }

  @Test
  void a_renewal_whose_outcome_nobody_knows_extends_no_lease() {
    voters.world().filter((from, to, body) -> !(to.equals(leader) && is(body, "accepted")));
    voters.world().run(LEASE.plusMillis(1));
    assertThat(voters.leaders()).doesNotContain(leader);
  }

  @Test
  void a_leader_that_was_restarted_leads_in_another_term() {
    long term = voters.term(leader);
    voters.world().kill(leader);
    voters.world().start(leader);
    assertThat(voters.leaders()).isEmpty();
    assertThat(voters.term(voters.awaitLeader())).isGreaterThan(term);
  }

  @Test
  void terms_grow_though_all_nodes_lose_power_at_once() {
    long term = voters.term(leader);
    Voters.NODES.forEach(node -> voters.world().powerLoss(node, record -> false));
    Voters.NODES.forEach(voters.world()::start);
    assertThat(voters.term(voters.awaitLeader())).isGreaterThan(term);
  }
}
