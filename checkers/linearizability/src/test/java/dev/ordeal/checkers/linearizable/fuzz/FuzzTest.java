package dev.ordeal.checkers.linearizable.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.linearizable.BruteForce;
import dev.ordeal.checkers.linearizable.fuzz.Campaign.Source;
import dev.ordeal.checkers.linearizable.fuzz.Differential.Judgement;
import dev.ordeal.testing.PropertyTests;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests on random histories of every model that each linearizability algorithm returns the correct
 * verdict, with a correct linearization or witness.
 */
@Tag("ci")
class FuzzTest {
  private static final int HISTORIES = PropertyTests.cases(200);

  static List<Subject<?>> all() {
    return Subjects.all();
  }

  @ParameterizedTest
  @MethodSource("all")
  <S> void deciders_agree_with_brute_force_on_small_histories(Subject<S> subject) {
    var campaign = agreed(subject, Source.SMALL, HISTORIES);
    assertBothVerdictsOccur(campaign, HISTORIES / 20);
  }

  @ParameterizedTest
  @MethodSource("all")
  <S> void deciders_agree_with_brute_force_on_mutants_of_valid_histories(Subject<S> subject) {
    var campaign = agreed(subject, Source.MUTANT, HISTORIES / 2);
    assertBothVerdictsOccur(campaign, campaign.count() / 100);
  }

  @ParameterizedTest
  @MethodSource("all")
  @Tag("benchmark")
  <S> void deciders_agree_with_each_other_on_histories_too_large_for_brute_force(
      Subject<S> subject) {
    agreed(subject, Source.MIDDLING, Math.max(2, HISTORIES / 2_000));
    agreed(subject, Source.MIDDLING_MUTANT, HISTORIES / 200);
    agreed(subject, Source.MIDDLING_CORRECT, HISTORIES / 200);
  }

  @ParameterizedTest
  @MethodSource("all")
  <S> void brute_force_with_a_memory_agrees_with_brute_force_without(Subject<S> subject) {
    for (long seed = 1; seed <= HISTORIES / 10; seed++) {
      var history = RandomHistory.small(new Dice(seed), subject);
      assertThat(Reachability.isLinearizable(history, subject.model()))
          .as("seed %d%n%s", seed, history)
          .isEqualTo(BruteForce.isLinearizable(history, subject.model()));
    }
  }

  private static <S> Campaign<S> agreed(Subject<S> subject, Source source, int histories) {
    return new Campaign<>(subject, source)
        .run(
            1,
            histories,
            disagreement -> {
              throw new AssertionError(disagreement);
            });
  }

  private static void assertBothVerdictsOccur(Campaign<?> campaign, long least) {
    assertThat(campaign.count(Judgement.VALID)).as(campaign.toString()).isGreaterThan(least);
    assertThat(campaign.count(Judgement.INVALID)).as(campaign.toString()).isGreaterThan(least);
  }
}
