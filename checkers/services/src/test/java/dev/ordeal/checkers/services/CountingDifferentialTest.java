package dev.ordeal.checkers.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.DecidingReads;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.Counter;
import dev.ordeal.checkers.services.internal.ClientOperation;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import dev.ordeal.testing.PropertyTests;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the exact counter checker and the counter model both agree with an enumeration of all
 * orders on small random histories.
 */
class CountingDifferentialTest {

  private static final int HISTORIES = PropertyTests.cases(1_500);

  /**
   * A buggy counter that occasionally loses an update, applies it twice, or returns a count that is
   * one too low.
   */
  private static final class Buggy implements SmallHistory.SimulatedSystem {
    private long count;

    @Override
    public Op invocation(RandomGenerator random, int number) {
      int kind = random.nextInt(5);
      return Op.invoke(kind < 2 ? "read" : kind < 4 ? "increment" : "decrement");
    }

    @Override
    public Object happen(RandomGenerator random, Op invoke) {
      boolean isWrong = random.nextInt(12) == 0;
      if (invoke.f().equals("read")) {
        return isWrong ? count - 1 : count;
      }
      int times = isWrong ? 2 * random.nextInt(2) : 1;
      count += invoke.f().equals("increment") ? times : -times;
      return "done";
    }
  }

  @Test
  void the_exact_counter_is_invalid_if_no_order_of_its_operations_explains_it() {
    int invalid = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      var history = SmallHistory.of(seed, 4 + (int) (seed % 6), new Buggy());
      boolean isExplained =
          hasOrder(history.operations().filter(one -> one.outcome() != Type.FAIL).toList(), 0);
      for (var checker : List.of(ServiceCheckers.exactCounter(), Linearizable.of(new Counter()))) {
        Verdict verdict = checker.check(history);
        assertThat(verdict.validity() != Validity.INVALID)
            .as("seed %s:\n%s%s", seed, history, verdict)
            .isEqualTo(isExplained);
      }
      invalid += isExplained ? 0 : 1;
    }
    assertThat(invalid).isBetween(HISTORIES / 20, HISTORIES * 19 / 20);
  }

  @Test
  void two_reads_contradict_each_other_only_if_no_order_explains_the_history() {
    int found = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      var history = SmallHistory.of(seed, 4 + (int) (seed % 6), new Buggy());
      var least = new LeastCount(1);
      var most = new LeastCount(-1);
      var reading = Reading.ofPlain(history);
      for (var update : ClientOperation.in(reading, "increment", "decrement")) {
        least.add(update, update.f().equals("increment") ? 1 : -1);
        most.add(update, update.f().equals("increment") ? 1 : -1);
      }
      var reads = ClientOperation.in(reading, "read").stream().filter(one -> one.isOk()).toList();
      for (var bound : List.of(least, most)) {
        boolean hasPair = reads.stream().anyMatch(one -> isContradicted(one, reads, bound));
        assertThat(Regressions.in(reads, bound).isPresent()).as("seed %s", seed).isEqualTo(hasPair);
        if (hasPair) {
          found++;
          var effective = history.operations().filter(one -> one.outcome() != Type.FAIL).toList();
          assertThat(hasOrder(effective, 0)).as("seed %s:\n%s", seed, history).isFalse();
        }
      }
    }
    assertThat(found).isGreaterThan(HISTORIES / 100);
  }

  private static boolean isContradicted(
      ClientOperation first, List<ClientOperation> reads, LeastCount bound) {
    return reads.stream()
        .filter(first::isBefore)
        .anyMatch(
            read -> bound.isMissedBetween(first, Tally.count(first), read, Tally.count(read)));
  }

  @Test
  @Tag("ci")
  void a_count_that_goes_back_is_found_although_the_search_is_undecided() {
    var random = new SplittableRandom(7);
    var text = new StringBuilder("p0 invoke add 1\np0 ok add 1\n");
    long count = 1;
    for (int p = 1; p <= 80; p++) {
      long amount = random.nextLong(1, 1L << 40);
      count += random.nextBoolean() ? amount : 0;
      text.append("p%d invoke add %d\n".formatted(p, amount));
    }
    text.append("p0 invoke read\np0 ok read %d\np0 invoke read\np0 ok read 1\n".formatted(count));
    Verdict verdict = ServiceCheckers.exactCounter().check(History.parse(text.toString()));
    assertThat(verdict.anomalies())
        .singleElement()
        .satisfies(found -> assertThat(found.because()).contains("returns 1 after", "too low"));
  }

  /** Tries every order; an indeterminate operation may be left out. */
  private static boolean hasOrder(List<Operation> left, long count) {
    if (left.stream().noneMatch(one -> one.outcome() == Type.OK)) {
      return true;
    }
    for (Operation next : left) {
      var rest = left.stream().filter(one -> one != next).toList();
      boolean isRead = next.f().equals("read");
      if (rest.stream().noneMatch(one -> precedes(one, next))
          && (!isRead
              || next.outcome() == Type.OK && next.completion().orElseThrow().value().equals(count))
          && hasOrder(rest, count + (isRead ? 0 : next.f().equals("increment") ? 1 : -1))) {
        return true;
      }
    }
    return false;
  }

  /** Operations whose endpoints touch are concurrent, unless one process performed both. */
  private static boolean precedes(Operation one, Operation other) {
    return DecidingReads.end(one) < DecidingReads.begin(other)
        || one.process() == other.process() && one.invoke().index() < other.invoke().index();
  }
}
