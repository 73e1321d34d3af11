package dev.ordeal.systems.sabotage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Gap;
import dev.ordeal.harness.Run;
import dev.ordeal.harness.Seeds;
import dev.ordeal.harness.Trial;
import dev.ordeal.nemesis.explore.Exploration;
import dev.ordeal.results.run.Outcome;
import dev.ordeal.systems.links.Forwarder.Trait;
import dev.ordeal.systems.links.Forwarders;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a trial of a buggy system never passes because a part of its set-up is broken. Each
 * case breaks one {@link Part} of a trial that detects a bug. The result must not be valid, and
 * must name that part.
 */
@Tag("ci")
class SetupSabotageTrial {
  enum Part {
    LINK(Sabotages::bypassedLink),
    OBSERVER(Sabotages::deadObserver),
    AGENT(Sabotages::blindAgent),
    FAULT(Sabotages::ineffectiveFault),
    CLIENTS(Sabotages::bypassedNodes),
    CHECKER(Sabotages::checkerWithoutTime);

    private final Function<Sabotages, Sabotages.Pair> sabotage;

    Part(Function<Sabotages, Sabotages.Pair> sabotage) {
      this.sabotage = sabotage;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"FAULT", "CLIENTS", "CHECKER"})
  void simulated(Part part) {
    check(part, 3);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("benchmark")
  void with_many_seeds(Part part) {
    Seeds.configured(2).list().forEach(seed -> check(part, seed));
  }

  @ParameterizedTest
  @CsvSource({"LOSSY, link-bypassed", "RESETS, link-(bypassed|unverified)"})
  void an_exploration_of_an_application_that_bypasses_its_link(Trait trait, String code) {
    var trial = Forwarders.trial(Trial.named("bypassed").seed(1).quiet(), trait, Trait.BYPASSES);
    var result = Exploration.of(trial).atMostRuns(1).run(Duration.ofSeconds(10));
    assertThat(result.outcome()).as(result.text()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.text()).containsPattern(code + ":app->ledger");
  }

  private static void check(Part part, long seed) {
    var pair =
        part.sabotage.apply(new Sabotages(Trial.named("sabotage-" + part).seed(seed).quiet()));
    Run intact = pair.intact().run();
    Run broken = pair.broken().run();
    var codes = broken.verdict().evidence().causes().stream().map(Gap::code).toList();
    System.out.printf(
        "%s, seed %d: %s, then %s %s%n", part, seed, intact.outcome(), broken.outcome(), codes);
    assertThat(intact.outcome()).as(intact::details).isEqualTo(Outcome.INVALID);
    assertThat(broken.outcome()).as(broken::details).isNotEqualTo(Outcome.VALID);
    // A check that needs no search may still find the bug.
    if (part != Part.CHECKER || broken.outcome() != Outcome.INVALID) {
      assertThat(codes).as(broken::details).anyMatch(code -> code.matches(pair.finding()));
    }
    if (part != Part.FAULT) {
      assertThatThrownBy(broken::assertNoViolation).isInstanceOf(AssertionError.class);
    }
  }
}
