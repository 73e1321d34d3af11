package dev.ordeal.systems.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.systems.simulator.Simulator;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that lease-based election never has two leaders under random message loss, duplication,
 * crashes, pauses and partitions. Use {@code -Dordeal.election.seeds=5000} to run more seeds.
 */
@Tag("ci")
class LeaseFuzzTest {
  private static final long SEEDS = Long.getLong("ordeal.election.seeds", 30);
  private static final int STEPS = 100;

  @Test
  void one_node_leads_at_a_time_and_in_a_term_and_one_in_the_end() {
    long terms = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        terms += new FuzzRun(seed).run();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
    assertThat(terms).as("terms with a leader").isGreaterThan(3 * SEEDS);
  }

  /** One cluster under random faults. */
  private static final class FuzzRun {
    private final Voters voters;
    private final Simulator simulator;
    private final Map<Long, String> leaders = new HashMap<>();

    FuzzRun(long seed) {
      voters = new Voters(seed, "election-terms");
      simulator = voters.simulator();
      simulator.unreliable(0.05, 0.05, Duration.ofMillis(1 + simulator.random().nextInt(40)));
      simulator.watch(this::look);
    }

    private void look() {
      assertThat(voters.leaders()).hasSizeLessThan(2);
      voters
          .activeLeaders()
          .forEach(node ->
              assertThat(leaders.putIfAbsent(node.term(), node.leader()))
                  .as("who led in term %d before", node.term())
                  .isIn(null, node.leader()));
    }

    /** Runs the faults and returns the number of terms that had a leader. */
    int run() {
      for (int step = 0; step < STEPS; step++) {
        strike(simulator.random().nextBoolean() ? anyNode() : leaderOrAny());
        simulator.run(Duration.ofMillis(simulator.random().nextInt(200)));
      }
      simulator.healAll();
      Voters.NODES.forEach(simulator::resume);
      Voters.NODES.forEach(simulator::start);
      simulator.run(Duration.ofSeconds(3));
      assertThat(voters.leaders()).as("leaders in the end").hasSize(1);
      return leaders.size();
    }

    private String anyNode() {
      return Voters.NODES.get(simulator.random().nextInt(Voters.NODES.size()));
    }

    private String leaderOrAny() {
      return voters.leaders().stream().findFirst().orElseGet(this::anyNode);
    }

    /** Injects or heals a fault. Each fault is injected less often than it is healed. */
    private void strike(String node) {
      switch (simulator.random().nextInt(9)) {
        case 0 -> simulator.kill(node);
        case 1 -> simulator.pause(node);
        case 2 -> simulator.cut(node, anyNode());
        case 3, 4 -> simulator.start(node);
        case 5, 6 -> simulator.resume(node);
        default -> simulator.healAll();
      }
    }
  }
}
