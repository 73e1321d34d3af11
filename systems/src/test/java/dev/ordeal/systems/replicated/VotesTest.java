package dev.ordeal.systems.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.Systems;
import dev.ordeal.systems.port.Bodies;
import dev.ordeal.systems.world.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the {@code votes} metric that nodes log when they win an election or decide a value. */
class VotesTest {
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(3);

  @ParameterizedTest
  @ValueSource(strings = {"raft", "election-terms", "paxos-log"})
  void a_leader_has_the_votes_of_a_majority(String system) {
    assertThat(votes(cluster(system))).hasSize(1).containsOnly("3 of 5 nodes");
  }

  @Test
  void the_greatest_name_leads_with_its_own_vote_alone() {
    assertThat(votes(cluster("election-greatest"))).isNotEmpty().containsOnly("1 of 5 nodes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"paxos-votes", "paxos-single"})
  void a_value_has_the_votes_of_a_majority_and_is_told_once(String system) {
    World world = cluster(system);
    for (long id = 1; id <= 2; id++) {
      world.request("c1", "n1", Bodies.of("type", "decide", "slot", 7L, "value", id, "msg_id", id));
      world.run(LONG_ENOUGH);
    }
    assertThat(votes(world)).containsExactly("3 of 5 nodes");
  }

  private static World cluster(String system) {
    var world = new World(11, 5, Systems.named(system, Map.of()));
    world.run(LONG_ENOUGH);
    return world;
  }

  private static List<String> votes(World world) {
    String figure = "figure votes was ";
    return world.logged().stream()
        .filter(line -> line.startsWith(figure))
        .map(line -> line.substring(figure.length()))
        .toList();
  }
}
