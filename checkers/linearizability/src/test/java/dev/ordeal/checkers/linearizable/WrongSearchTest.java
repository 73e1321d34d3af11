package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.histories.Shape;
import dev.ordeal.bench.histories.Subject;
import dev.ordeal.checkers.Gap;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.internal.algorithm.Algorithm;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision;
import dev.ordeal.checkers.linearizable.internal.graph.PrecedenceGraph;
import dev.ordeal.checkers.linearizable.internal.problem.Intervals;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.models.Register;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.history.History;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the precedence graph overrules a deliberately wrong search, and confirms a right one.
 */
class WrongSearchTest {
  private static final History STALE =
      History.parse("1s p0 invoke write 1\n2s p0 ok write 1\n3s p1 invoke read\n4s p1 ok read nil");
  private static final History CONCURRENT =
      History.parse("1s p0 invoke write 1\n2s p1 invoke read\n3s p0 ok write 1\n4s p1 ok read nil");

  /** A search with a fixed result. */
  private record Fixed(String name, Decision result) implements Algorithm {
    @Override
    public Decision decide(Problem problem, Intervals order, Model<?> model) {
      return result;
    }
  }

  private static Linearizable<?> finding(Decision result) {
    return Linearizable.of(new Register()).using(List.of(new Fixed("fixed", result)));
  }

  private static Linearizable<?> ordering(int... order) {
    return finding(new Decision.Ordered(order, 1));
  }

  private static Linearizable<?> refuting(int... witness) {
    return finding(new Decision.Refuted("stale-read", "the search says so", witness, 1));
  }

  private static void assertDefect(Verdict verdict, String reason) {
    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
    assertThat(verdict.evidence())
        .isEqualTo(Verdict.unknown(Gap.Cause.CHECKER_DEFECT, verdict.reason()).evidence());
    assertThat(verdict.stats()).doesNotContainKey("confirmed-by");
  }

  private static void assertConfirmed(Verdict verdict, Validity validity, String by) {
    assertThat(verdict.validity()).isEqualTo(validity);
    assertThat(verdict.stats()).containsEntry("confirmed-by", by);
  }

  /** Returns a correct history in which each write is followed by a read. */
  private static String sequential(int writes) {
    var lines = new StringBuilder();
    for (int i = 0; i < writes; i++) {
      lines.append(
          "p0 invoke write %d\np0 ok write\np1 invoke read\np1 ok read %d\n".formatted(i, i));
    }
    return lines.toString();
  }

  @Test
  void right_results_are_confirmed() {
    assertConfirmed(ordering(1, 0).check(CONCURRENT), Validity.VALID, "precedence-graph");
    assertConfirmed(refuting(0, 1).check(STALE), Validity.INVALID, "precedence-graph");
    assertConfirmed(
        refuting(0, 1).withoutExplanation().check(STALE), Validity.INVALID, "precedence-graph");
  }

  @Test
  void a_wrong_linearization_is_rejected() {
    assertDefect(ordering(1, 0).check(STALE), "no topological order of the precedence graph");
    assertDefect(ordering(0, 1).check(STALE), "is placed where");
    assertDefect(ordering(0).check(STALE), "is missing");
    assertDefect(ordering(0, 0, 1).check(STALE), "placed twice");
  }

  @Test
  void a_wrong_witness_is_rejected() {
    String reason = "have a legal order in their precedence graph";
    assertDefect(refuting(0, 1).check(CONCURRENT), reason);
    assertDefect(refuting(0, 1).withoutExplanation().check(CONCURRENT), reason);
    assertDefect(
        refuting(IntStream.range(0, 200).toArray()).check(History.parse(sequential(100))),
        "have a legal order");
  }

  @Test
  void a_read_without_its_write_is_no_witness() {
    assertDefect(refuting(1).check(History.parse(sequential(1))), "have a legal order");
    assertDefect(refuting(101).check(History.parse(sequential(100))), "have a legal order");
  }

  @Test
  void the_verdict_names_another_check_beyond_the_limits() {
    var checker = Linearizable.of(new RegisterStore());
    var store = Subject.named("store");
    int most = PrecedenceGraph.MAX_OPERATIONS;
    assertConfirmed(
        checker.check(store.history(Shape.of(most, 20).withKeys(40))),
        Validity.VALID,
        "precedence-graph");
    assertConfirmed(
        checker.check(store.history(Shape.of(most + 1, 20).withKeys(40))),
        Validity.VALID,
        "array-replay");
    var late = History.parse(sequential(600) + "p1 invoke read\np1 ok read 0");
    assertConfirmed(
        refuting(IntStream.range(0, 1201).toArray()).withoutExplanation().check(late),
        Validity.INVALID,
        "search-only");
  }
}
