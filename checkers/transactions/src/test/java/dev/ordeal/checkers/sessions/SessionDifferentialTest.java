package dev.ordeal.checkers.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the session guarantee checker, which uses a constraint graph, agrees with the textbook
 * definitions on random histories, and that its witnesses are correct and minimal.
 */
@Tag("ci")
class SessionDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(3_000);
  private static final Set<Guarantee> ALL = EnumSet.allOf(Guarantee.class);

  @Test
  void all_four_together() {
    agrees(ALL, HISTORIES);
  }

  @Test
  void every_choice_of_guarantees() {
    for (int set = 1; set < 15; set++) {
      var chosen = EnumSet.noneOf(Guarantee.class);
      for (var guarantee : Guarantee.values()) {
        if ((set & guarantee.bit()) != 0) {
          chosen.add(guarantee);
        }
      }
      agrees(chosen, HISTORIES / 10);
    }
  }

  /** Random reads rarely keep the guarantees within each key, so these histories are made to. */
  @Test
  void guarantees_across_keys() {
    int acrossKeys = 0;
    for (int seed = 1; seed <= HISTORIES; seed++) {
      var random = new Random(seed);
      var lines = new StringBuilder();
      int keys = 2 + random.nextInt(3);
      var steps = new ArrayList<String>();
      for (int key = 0; key < keys; key++) {
        steps.add("write [%d 1]".formatted(key));
        steps.add("read [%d 1]".formatted(key));
        steps.add("read [%d %s]".formatted(key, random.nextBoolean() ? "nil" : "1"));
      }
      steps.add("write [0 2]");
      steps.add("read [0 2]");
      Collections.shuffle(steps, random);
      for (String step : steps) {
        lines.append("p%1$d invoke %2$s\np%1$d ok %2$s\n".formatted(random.nextInt(4), step));
      }
      var history = History.parse(lines.toString());
      var chosen = EnumSet.allOf(Guarantee.class);
      int omitted = random.nextInt(15);
      chosen.removeIf(guarantee -> (omitted & guarantee.bit()) != 0);
      Verdict verdict = checker(chosen).check(history);
      assertThat(verdict.validity())
          .as("seed %d", seed)
          .isEqualTo(TextbookSessions.holds(history, chosen) ? Validity.VALID : Validity.INVALID);
      for (var anomaly : verdict.anomalies()) {
        if (anomaly.because().contains("across keys")) {
          assertWitness(anomaly, chosen, seed);
          acrossKeys++;
        }
      }
    }
    assertThat(acrossKeys).isGreaterThan(HISTORIES / 50);
  }

  private static void agrees(Set<Guarantee> guarantees, int histories) {
    int valid = 0;
    int invalid = 0;
    var checker = checker(guarantees);
    for (long seed = 1; seed <= histories; seed++) {
      var history = RandomRegisters.of(seed, 3 + (int) (seed % 7));
      Verdict verdict = checker.check(history);
      boolean expected = TextbookSessions.holds(history, guarantees);
      if (verdict.validity() == Validity.UNKNOWN) {
        assertThat(verdict.reason()).startsWith("no read succeeded");
        assertThat(expected).isTrue();
        continue;
      }
      if (expected != (verdict.validity() == Validity.VALID)) {
        throw new AssertionError("seed " + seed + " is " + expected + "\n" + history + verdict);
      }
      valid += expected ? 1 : 0;
      invalid += expected ? 0 : 1;
      for (var anomaly : verdict.anomalies()) {
        assertWitness(anomaly, guarantees, seed);
      }
    }
    assertThat(valid).isGreaterThan(histories / 10);
    assertThat(invalid).isGreaterThan(histories / 50);
  }

  /**
   * Asserts that the witness violates the reported guarantees and that each of its reads is
   * necessary.
   */
  private static void assertWitness(Anomaly anomaly, Set<Guarantee> guarantees, long seed) {
    var witness = History.of(anomaly.witness());
    var reported = reported(anomaly);
    assertThat(guarantees).containsAll(reported);
    if (TextbookSessions.holds(witness, reported)) {
      throw new AssertionError("seed " + seed + " shows no proof:\n" + witness + anomaly);
    }
    for (var spared : witness.operations().filter(op -> op.f().equals("read")).toList()) {
      var less = witness.filter(op -> op.index() != spared.invoke().index());
      if (!TextbookSessions.holds(less, reported)) {
        throw new AssertionError("seed " + seed + " shows too much:\n" + witness + anomaly);
      }
    }
  }

  private static Set<Guarantee> reported(Anomaly anomaly) {
    var headline = anomaly.because().lines().findFirst().orElseThrow();
    var reported = EnumSet.noneOf(Guarantee.class);
    for (var guarantee : Guarantee.values()) {
      if (headline.contains(guarantee.kebab())) {
        reported.add(guarantee);
      }
    }
    return reported;
  }

  private static SessionGuarantees checker(Set<Guarantee> guarantees) {
    var list = List.copyOf(guarantees);
    return SessionGuarantees.ofKeys()
        .only(list.get(0), list.subList(1, list.size()).toArray(Guarantee[]::new));
  }
}
