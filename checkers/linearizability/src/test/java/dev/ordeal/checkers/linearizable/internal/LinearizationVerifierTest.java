package dev.ordeal.checkers.linearizable.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.bench.histories.Shape;
import dev.ordeal.bench.histories.Subject;
import dev.ordeal.checkers.linearizable.internal.algorithm.ByIntervals;
import dev.ordeal.checkers.linearizable.internal.algorithm.Decision.Ordered;
import dev.ordeal.checkers.linearizable.internal.graph.LinearizationCheck;
import dev.ordeal.checkers.linearizable.internal.problem.Keys;
import dev.ordeal.checkers.linearizable.internal.problem.Problem;
import dev.ordeal.checkers.linearizable.internal.registers.GibbonsKorach;
import dev.ordeal.checkers.models.RegisterStore;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests that {@link LinearizationVerifier} accepts a correct linearization and rejects corrupted
 * ones. The store history is long enough to be replayed by several threads, window by window.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class LinearizationVerifierTest {
  private static final int KEYS = 40;
  private static final RegisterStore MODEL = new RegisterStore();

  private History history;
  private int[][] correct;

  @BeforeAll
  void finds_an_order_for_each_key() {
    history = Subject.named("store").history(Shape.of(60_000, 20).withKeys(KEYS).withInfos(0.001));
    var keys = Keys.of(Problem.of(history, MODEL), MODEL).orElseThrow();
    correct =
        IntStream.range(0, keys.names().size())
            .mapToObj(keys::part)
            .map(LinearizationVerifierTest::order)
            .toArray(int[][]::new);
  }

  private static int[] order(Problem part) {
    var found = (Ordered) ByIntervals.decide(new GibbonsKorach(), part, MODEL);
    return Arrays.stream(found.order()).map(part::invocation).toArray();
  }

  private Optional<String> objection(int[][] orders) {
    var onArrays = LinearizationVerifier.verify(history, MODEL, orders);
    assertThat(LinearizationCheck.objection(history, MODEL, orders).isPresent())
        .as("the graph agrees with %s", onArrays)
        .isEqualTo(onArrays.isPresent());
    return onArrays;
  }

  private int[][] copy() {
    return Arrays.stream(correct).map(int[]::clone).toArray(int[][]::new);
  }

  @Test
  void the_order_that_was_found_is_accepted() {
    assertThat(objection(correct)).isEmpty();
  }

  @Test
  void an_order_with_unknown_operations_is_rejected() {
    int[][] orders = copy();
    orders[3] = with(orders[3], orders[3].length, history.size() + 7);
    assertThat(objection(orders)).hasValueSatisfying(why -> assertThat(why).contains("no op"));
  }

  @RepeatedTest(10)
  void an_order_that_omits_an_operation_is_rejected(RepetitionInfo info) {
    var random = new SplittableRandom(info.getCurrentRepetition());
    int[][] orders = copy();
    int one = random.nextInt(KEYS);
    int at = seen(orders[one], random);
    orders[one] = without(orders[one], at);
    assertThat(objection(orders)).as("key %d without op %d", one, correct[one][at]).isPresent();
  }

  @RepeatedTest(10)
  void an_order_that_repeats_an_operation_is_rejected(RepetitionInfo info) {
    var random = new SplittableRandom(info.getCurrentRepetition());
    int[][] orders = copy();
    int from = random.nextInt(KEYS);
    int to = random.nextBoolean() ? from : random.nextInt(KEYS);
    int index = orders[from][random.nextInt(orders[from].length)];
    orders[to] = with(orders[to], random.nextInt(orders[to].length + 1), index);
    assertThat(objection(orders)).as("op %d of %d also in %d", index, from, to).isPresent();
  }

  @RepeatedTest(10)
  void an_operation_belongs_to_its_key(RepetitionInfo info) {
    var random = new SplittableRandom(info.getCurrentRepetition());
    int[][] orders = copy();
    int from = random.nextInt(KEYS);
    int to = (from + 1 + random.nextInt(KEYS - 1)) % KEYS;
    int at = random.nextInt(orders[from].length);
    int index = orders[from][at];
    orders[from] = without(orders[from], at);
    orders[to] = with(orders[to], nearest(orders[to], index), index);
    assertThat(objection(orders)).as("op %d of %d in %d", index, from, to).isPresent();
  }

  @RepeatedTest(10)
  void an_order_must_respect_precedence(RepetitionInfo info) {
    var random = new SplittableRandom(info.getCurrentRepetition());
    int[][] orders = copy();
    int one = random.nextInt(KEYS);
    // Choose from the first half, so that some later operation in the order begins after this one
    // ends.
    int at = seen(Arrays.copyOf(orders[one], orders[one].length / 2), random);
    int index = orders[one][at];
    int later = at;
    while (orders[one][later] <= history.partner(index)) {
      later++;
    }
    orders[one] = with(without(orders[one], at), later, index);
    assertThat(objection(orders)).as("op %d of %d comes late", index, one).isPresent();
  }

  @RepeatedTest(10)
  void a_read_sees_what_was_written_last(RepetitionInfo info) {
    var random = new SplittableRandom(info.getCurrentRepetition());
    int[][] orders = copy();
    int one = random.nextInt(KEYS);
    int[] order = orders[one];
    int at = random.nextInt(order.length - 1);
    while (!(history.f(order[at]).equals("write") && history.f(order[at + 1]).equals("read"))) {
      at = (at + 1) % (order.length - 1);
    }
    int write = order[at];
    order[at] = order[at + 1];
    order[at + 1] = write;
    assertThat(objection(orders)).as("ops %d and %d change places", write, order[at]).isPresent();
  }

  /** Returns a random position in the order that holds a successful operation. */
  private int seen(int[] order, SplittableRandom random) {
    int at = random.nextInt(order.length);
    while (history.partner(order[at]) < 0 || history.type(history.partner(order[at])) != Type.OK) {
      at = (at + 1) % order.length;
    }
    return at;
  }

  private static int nearest(int[] order, int index) {
    int at = 0;
    while (at < order.length && order[at] < index) {
      at++;
    }
    return at;
  }

  private static int[] without(int[] order, int at) {
    return IntStream.range(0, order.length).filter(i -> i != at).map(i -> order[i]).toArray();
  }

  private static int[] with(int[] order, int at, int index) {
    return IntStream.concat(
            IntStream.concat(Arrays.stream(order, 0, at), IntStream.of(index)),
            Arrays.stream(order, at, order.length))
        .toArray();
  }

  @Test
  void the_array_replay_of_longs_agrees_with_the_model() {
    var random = new SplittableRandom(1);
    Object[] values = {0L, 0L, 0L, 1L, null, "a"};
    int[][] orders = {{0, 4, 8, 12}, {2, 6, 10}};
    int valid = 0;
    for (int round = 0; round < 2_000; round++) {
      var builder = History.builder();
      for (long i = 0; i < 7; i++) {
        long key = random.nextInt(20) == 0 ? 2 : i % 2;
        var pair = Arrays.asList(key, values[random.nextInt(values.length)]);
        Op call =
            random.nextInt(3) > 0
                ? Op.invoke("write", pair)
                : Op.invoke("read", Arrays.asList(i % 2, null));
        builder.add(call.withProcess(0).withTime(2 * i));
        builder.add(call.ok(pair).withProcess(0).withTime(2 * i + 1));
      }
      History history = builder.build();
      boolean isValid =
          LinearizationVerifier.verify(history, new RegisterStore(), orders).isEmpty();
      assertThat(LinearizationVerifier.onArrays(history, new RegisterStore(), orders).isEmpty())
          .as("%s", history)
          .isEqualTo(isValid);
      valid += isValid ? 1 : 0;
    }
    assertThat(valid).isBetween(100, 1_900);
  }
}
