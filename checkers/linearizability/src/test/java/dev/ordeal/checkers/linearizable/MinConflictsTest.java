package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.OrdinaryLog;
import dev.ordeal.checkers.Deadline;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.internal.LinearizationVerifier;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.search.MinConflicts;
import dev.ordeal.checkers.models.Independent;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the local search against brute force, and tests its limits. */
class MinConflictsTest {
  private static final int HISTORIES = PropertyTests.cases(800);
  private static final long MILLISECOND = 1_000_000;
  private static final Model<?> MODEL = Independent.casRegisters();
  private static final MinConflicts UNLIMITED = new MinConflicts(Long.MAX_VALUE, Deadline.NONE);

  /** Searches without hints, and returns the orders with the positions of the history. */
  private static Optional<int[][]> find(MinConflicts search, History history) {
    var problem = Problem.of(history, MODEL);
    return search
        .find(problem, MODEL, new int[0][])
        .map(found ->
            found.stream()
                .map(one -> Arrays.stream(one.order()).map(problem::invocation).toArray())
                .toArray(int[][]::new));
  }

  /** Returns a small history in which some reads return a random value. */
  private static History small(long seed) {
    var random = new SplittableRandom(seed);
    long tick = MILLISECOND << random.nextInt(4);
    var log = new OrdinaryLog(9, 2 + random.nextInt(2), 1 + random.nextInt(2), tick, 2, 0.15);
    var correct = log.history(seed, false);
    var history = History.builder();
    for (int at = 0; at < correct.size(); at++) {
      Op op = correct.get(at);
      if (op.type() == Op.Type.OK
          && op.f().equals("read")
          && op.value() instanceof List<?> pair
          && random.nextBoolean()) {
        op = op.withValue(Arrays.asList(pair.get(0), random.nextLong(2)));
      }
      history.add(op);
    }
    return history.build();
  }

  @Test
  void the_search_and_the_checker_agree_with_brute_force() {
    int valid = 0;
    int found = 0;
    int invalidByTies = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      History history = small(seed);
      boolean expected = BruteForce.isLinearizable(history, MODEL);
      var orders = find(UNLIMITED, history);
      if (orders.isPresent()) {
        assertThat(expected).as("seed %d", seed).isTrue();
        var objection = LinearizationVerifier.verify(history, MODEL, orders.get());
        assertThat(objection).as("seed %d", seed).isEmpty();
        found++;
      }
      var verdict = Linearizable.of(MODEL).withoutExplanation().check(history);
      if (!verdict.reason().startsWith("no operation that the model")) {
        assertThat(verdict.validity())
            .as("seed %d", seed)
            .isEqualTo(expected ? Validity.VALID : Validity.INVALID);
      }
      valid += expected ? 1 : 0;
      var untied = Problem.of(history, MODEL).untied();
      invalidByTies += !expected && UNLIMITED.find(untied, MODEL, new int[0][]).isPresent() ? 1 : 0;
    }
    assertThat(valid).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    assertThat(invalidByTies).isGreaterThan(HISTORIES / 100);
    // The search is incomplete, but it should hardly ever miss so small a solution.
    assertThat(found).isGreaterThan(valid * 99 / 100);
  }

  @Test
  void the_search_is_deterministic() {
    var history = new OrdinaryLog(1_000, 16, 10, 10 * MILLISECOND, 5, 0.05).history(1, false);
    assertThat(find(UNLIMITED, history).orElseThrow())
        .isDeepEqualTo(find(UNLIMITED, history).orElseThrow());
  }

  @Test
  void the_search_stops_at_the_budget_and_at_the_deadline() {
    var history = new OrdinaryLog(1_000, 16, 10, 10 * MILLISECOND, 5, 0.05).history(1, false);
    assertThat(find(new MinConflicts(5_000, Deadline.NONE), history)).isEmpty();
    var polls = new AtomicInteger();
    var deadline = Deadline.of(Duration.ofSeconds(1), () -> polls.incrementAndGet() > 5);
    assertThat(find(new MinConflicts(Long.MAX_VALUE, deadline), history)).isEmpty();
    assertThat(polls).hasValueBetween(6, 10);
  }
}
