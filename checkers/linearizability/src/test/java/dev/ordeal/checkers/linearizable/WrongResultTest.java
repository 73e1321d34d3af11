package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.checkers.linearizable.CorruptedHistory.Corruption;
import dev.ordeal.checkers.linearizable.CorruptedHistory.Load;
import dev.ordeal.checkers.linearizable.CorruptedHistory.Type;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.witness.BreakingPoint;
import dev.ordeal.checkers.models.GrowOnlySet;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a witness marks the one wrong result in an otherwise correct history. */
class WrongResultTest {
  /** Returns the number of anomalies. */
  private static int assertMarked(CorruptedHistory corrupted, Verdict verdict) {
    for (Anomaly anomaly : verdict.anomalies()) {
      assertThat(Suspects.of(anomaly)).as(anomaly.because()).contains(corrupted.wrong());
      String subject = anomaly.because().contains("explains p") ? "explains p" : "p";
      assertThat(anomaly.because()).containsPattern(subject + anomaly.breaks().process() + "\\b");
    }
    return verdict.anomalies().size();
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_NONE, names = ".*MUTEX")
  void is_marked_by_every_algorithm(Type type) {
    int invalid = 0;
    for (int seed = 0; seed < PropertyTests.cases(6); seed++) {
      var load = new Load(40, 3, 1 + seed / 3 % 2, seed % 2 * 0.05);
      var corrupted = CorruptedHistory.of(type, Corruption.OF_RESULTS.get(seed % 3), load, seed);
      var checker = Linearizable.of(corrupted.model());
      invalid += assertMarked(corrupted, checker.check(corrupted.history()));
      assertMarked(corrupted, checker.bySearchAlone().check(corrupted.history()));
    }
    assertThat(invalid).isGreaterThan(1);
  }

  @ParameterizedTest
  @CsvSource({
    "CAS, FALSE_SUCCESS",
    "CAS, FALSE_FAILURE",
    "MUTEX, FALSE_SUCCESS",
    "OWNED_MUTEX, FALSE_SUCCESS",
    "OWNED_MUTEX, FALSE_FAILURE"
  })
  void is_marked_if_it_is_an_outcome(Type type, Corruption corruption) {
    int invalid = 0;
    for (int seed = 0; seed < 10; seed++) {
      var corrupted =
          CorruptedHistory.of(type, corruption, new Load(100, 3, 1 + seed % 2, 0), seed);
      var checker = Linearizable.of(corrupted.model());
      invalid += assertMarked(corrupted, checker.check(corrupted.history()));
      assertMarked(corrupted, checker.bySearchAlone().check(corrupted.history()));
    }
    assertThat(invalid).isGreaterThan(1);
  }

  @Test
  void is_not_sought_in_an_acquire_whose_preceding_release_was_dropped() {
    var load = new Load(200, 5, 1, 0);
    var corrupted = CorruptedHistory.of(Type.OWNED_MUTEX, Corruption.FALSE_FAILURE, load, 1);

    var verdict = Linearizable.of(corrupted.model()).check(corrupted.history());

    assertThat(assertMarked(corrupted, verdict)).isOne();
    assertThat(verdict.anomalies().get(0).name()).isEqualTo("release-by-non-owner");
  }

  @Test
  void stays_marked_when_the_witness_grows() {
    var history =
        History.parse(
            "p0 invoke release\np0 ok release\np0 invoke acquire\np0 ok acquire\n"
                + "p1 invoke acquire\np1 ok acquire");
    List<Op> ops = history.stream().toList();
    var two = new Anomaly("mutual-exclusion", "", ops.subList(2, 6), List.of(), ops.get(5));

    Anomaly grown = Suspects.withWitness(Suspects.add(two, List.of(ops.get(3))), ops);

    assertThat(Suspects.of(grown)).containsExactly(ops.get(3), ops.get(5));
  }

  @Test
  void is_marked_among_ten_thousand_operations_on_one_key() {
    var corrupted = CorruptedHistory.of(Type.PUT, Corruption.STALE, new Load(10_000, 16, 1, 0), 0);

    var verdict = Linearizable.of(corrupted.model()).bySearchAlone().check(corrupted.history());

    assertThat(assertMarked(corrupted, verdict)).isOne();
    assertThat(verdict.anomalies().get(0).witness()).hasSizeLessThan(20);
  }

  @ParameterizedTest
  @EnumSource(names = {"REGISTER", "PUT", "APPEND"})
  @Tag("ci")
  void is_marked_in_a_small_witness_of_a_long_search(Type type) {
    for (Corruption corruption : Corruption.OF_RESULTS) {
      var corrupted = CorruptedHistory.of(type, corruption, new Load(10_000, 16, 1, 0), 0);
      var verdict = Linearizable.of(corrupted.model()).bySearchAlone().check(corrupted.history());
      assertThat(assertMarked(corrupted, verdict)).isOne();
      assertThat(verdict.anomalies().get(0).witness()).hasSizeLessThan(20);
    }
  }

  @Test
  @Tag("ci")
  void is_marked_rather_than_the_read_that_shows_it_to_be_stale() {
    var corrupted = CorruptedHistory.of(Type.CAS, Corruption.FUTURE, new Load(10_000, 16, 1, 0), 1);
    var verdict = Linearizable.of(corrupted.model()).check(corrupted.history());
    assertThat(assertMarked(corrupted, verdict)).isOne();
    assertThat(verdict.anomalies().get(0).witness()).extracting(Op::f).contains("write");
  }

  @Test
  void is_marked_although_the_witness_omits_the_adds_of_a_correct_read() {
    var history =
        History.parse(
            """
            p0 invoke add 1
            p1 invoke read
            p3 invoke read
            p1 ok read [1]
            p2 invoke read
            p2 ok read []
            p3 ok read [1]
            """);
    var model = new GrowOnlySet();
    int[] twoReads = {1, 3};
    assertThat(BreakingPoint.inHistory(Problem.of(history, model), model, twoReads)).hasValue(5);
  }

  @Test
  void is_marked_whenever_the_deadline_ends_the_shrinking() {
    var corrupted = CorruptedHistory.of(Type.PUT, Corruption.STALE, new Load(150, 8, 1, 0), 0);
    var checker = Linearizable.of(corrupted.model()).bySearchAlone();
    int invalid = 0;
    for (int polls = 1; polls < 1_000; polls += 1 + polls / 2) {
      var left = new AtomicInteger(polls);
      var deadline = Deadline.of(Duration.ofSeconds(1), () -> left.decrementAndGet() < 0);
      invalid += assertMarked(corrupted, deadline.judge(checker, corrupted.history()));
    }
    assertThat(invalid).isGreaterThan(3);
  }

  @Test
  void may_be_either_of_two_reads_unless_a_third_one_decides() {
    String write = "p0 invoke write 1\n";
    String early = "p1 invoke read\np1 ok read 1\n";
    String late = "p2 invoke read\np2 ok read nil\n";
    String thinAir = "p3 invoke write 2\np3 ok write 2\np3 invoke read\np3 ok read 1000\n";
    assertThat(marked(write + early + late)).containsExactly(1, 2);
    assertThat(marked(write + early + late + thinAir)).containsExactly(1, 2);
    assertThat(marked(write + early + early + late)).containsExactly(2);
  }

  private static List<Integer> marked(String history) {
    var verdict = Linearizable.of(new Register()).bySearchAlone().check(History.parse(history));
    return Suspects.of(verdict.anomalies().get(0)).stream().map(Op::process).toList();
  }
}
