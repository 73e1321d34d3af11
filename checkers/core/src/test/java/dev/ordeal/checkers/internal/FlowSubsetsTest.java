package dev.ordeal.checkers.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.FlowSubsets.Move;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FlowSubsetsTest {
  private static final int SEEDS = PropertyTests.cases(2_000);

  @Test
  void agrees_with_trying_every_subset() {
    int possible = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      int accounts = random.nextInt(2, 6);
      int given = random.nextInt(1, accounts + 1);
      int largest = random.nextInt(2, 30);
      var moves = new ArrayList<Move>();
      for (int i = random.nextInt(3, 12); i > 0; i--) {
        moves.add(
            new Move(
                "a" + random.nextInt(accounts),
                "a" + random.nextInt(accounts),
                random.nextInt(-2, largest),
                random.nextInt(2)));
      }
      var changes = changes(moves, bits(random.nextInt(1 << moves.size())), given);
      var offered = moves.subList(2, moves.size());
      boolean exists =
          LongStream.range(0, 1L << offered.size())
              .anyMatch(set -> changes(offered, bits(set), given).equals(changes));
      var result = FlowSubsets.find(offered, changes, Budget.UNLIMITED);
      assertThat(result.isImpossible()).as("seed %d", seed).isEqualTo(!exists);
      if (exists) {
        possible++;
        assertThat(changes(offered, result.subset().orElseThrow(), given))
            .as("seed %d", seed)
            .isEqualTo(changes);
      }
    }
    assertThat(possible).isBetween(SEEDS / 5, SEEDS - SEEDS / 5);
  }

  @Test
  void many_different_sums_between_two_accounts_are_decided_unless_the_work_runs_out() {
    var moves =
        LongStream.range(0, 16)
            .mapToObj(i -> new Move("a", "b", (long) Math.pow(3, (double) i), 0))
            .toList();
    long last = moves.get(15).amount();
    assertThat(FlowSubsets.find(moves, Map.of("b", last + 1), Budget.UNLIMITED).subset())
        .contains(bits(1 << 15 | 1));
    assertThat(FlowSubsets.find(moves, Map.of("b", last + 2), Budget.UNLIMITED).isImpossible())
        .isTrue();
    assertThat(FlowSubsets.find(moves, Map.of("b", last + 2), 100).isDecided()).isFalse();
  }

  private static BitSet bits(long set) {
    return BitSet.valueOf(new long[] {set});
  }

  private static Map<String, Long> changes(List<Move> moves, BitSet subset, int given) {
    var changes = new HashMap<String, Long>();
    for (int i = 0; i < given; i++) {
      changes.put("a" + i, 0L);
    }
    for (Move move : subset.stream().mapToObj(moves::get).toList()) {
      changes.computeIfPresent(move.from(), (account, sum) -> sum - move.amount());
      changes.computeIfPresent(move.to(), (account, sum) -> sum + move.amount());
    }
    return changes;
  }
}
