package dev.ordeal.systems.paxos;

import dev.ordeal.systems.simulator.StoreFuzzer;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code paxos-log} stays linearizable under random message loss, duplication,
 * partitions, crashes and pauses. Use {@code -Dordeal.paxos.seeds=5000} to run more seeds.
 */
@Tag("ci")
class PaxosFuzzTest {
  private static final long SEEDS = Long.getLong("ordeal.paxos.seeds", 6);
  private static final long FIRST = Long.getLong("ordeal.paxos.first-seed", 0);
  private static final Map<String, String> HASTY =
      Map.of("timeout-ms", "400", "retry-ms", "20", "election-ms", "100");

  @Test
  void every_key_is_linearizable() {
    StoreFuzzer.assertValid("paxos-log", HASTY, FIRST, SEEDS);
  }
}
