package dev.ordeal.checkers.transactions.internal.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.transactions.internal.isolation.SatSolver.Result;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@link SatSolver} finds a satisfying assignment if and only if one exists, and that it
 * prefers to keep the variables with a higher priority true.
 */
class SatSolverTest {
  private static final int SEEDS = PropertyTests.cases(500);
  private static final int SIZE = 8;

  @Test
  void finds_a_solution_exactly_if_brute_force_does() {
    int possible = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var choices = new SatSolver();
      IntStream.range(0, SIZE).forEach(choice -> choices.add(random.nextInt(5)));
      List<int[]> clauses = new ArrayList<>();
      boolean isPossible = true;
      // Add the clauses a few at a time, as the isolation search does.
      while (isPossible && clauses.size() < 6 * SIZE) {
        for (int i = 0; i < 6; i++) {
          int[] clause = random.ints(1 + random.nextInt(3), 0, 2 * SIZE).toArray();
          clauses.add(clause);
          choices.require(clause);
        }
        isPossible = IntStream.range(0, 1 << SIZE).anyMatch(made -> holds(clauses, made));
        assertThat(choices.solve(Long.MAX_VALUE))
            .as("seed %d", seed)
            .isEqualTo(isPossible ? Result.SAT : Result.UNSAT);
        if (isPossible) {
          possible++;
          int made =
              IntStream.range(0, SIZE).filter(choices::isKept).map(choice -> 1 << choice).sum();
          assertThat(holds(clauses, made)).as("seed %d", seed).isTrue();
        }
      }
    }
    assertThat(possible).isGreaterThan(SEEDS);
  }

  private static boolean holds(List<int[]> clauses, int made) {
    return clauses.stream()
        .allMatch(clause ->
            IntStream.of(clause)
                .anyMatch(literal -> (made >> (literal >> 1) & 1) == 1 - (literal & 1)));
  }

  @Test
  void flips_the_choice_with_the_lowest_priority() {
    var choices = new SatSolver();
    int sure = choices.add(100);
    int doubtful = choices.add(1);
    int alsoSure = choices.add(50);
    choices.require(2 * sure + 1, 2 * doubtful + 1, 2 * alsoSure + 1);
    assertThat(choices.solve(Long.MAX_VALUE)).isEqualTo(Result.SAT);
    assertThat(choices.isKept(sure)).isTrue();
    assertThat(choices.isKept(alsoSure)).isTrue();
    assertThat(choices.isKept(doubtful)).isFalse();
  }
}
