package dev.ordeal.checkers.services;

import static dev.ordeal.checkers.DecidingReads.begin;
import static dev.ordeal.checkers.DecidingReads.end;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.DecidingReads;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.linearizable.Linearizable;
import dev.ordeal.checkers.models.AppendLog;
import dev.ordeal.checkers.models.GrowOnlySet;
import dev.ordeal.checkers.store.StoreCheckers;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checkers of final-state guarantees, such as durability and convergence, with direct
 * implementations of their definitions on small random histories with a final phase.
 */
@Tag("ci")
class FinalStateDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(500);

  /** A simulated system that applies most updates and serves reads from a recent prefix of them. */
  private static final class Lagging implements SmallHistory.SimulatedSystem {
    private final Function<Long, Op> update;
    private final Op read;
    private final Function<List<Object>, Object> view;
    private final List<Object> applied = new ArrayList<>();

    Lagging(Function<Long, Op> update, Op read, Function<List<Object>, Object> view) {
      this.update = update;
      this.read = read;
      this.view = view;
    }

    @Override
    public Op invocation(RandomGenerator random, int number) {
      return random.nextInt(4) == 0 ? read : update.apply((long) number);
    }

    @Override
    public Object happen(RandomGenerator random, Op invoke) {
      if (invoke.f().equals(read.f())) {
        return view.apply(applied.subList(0, Math.max(0, applied.size() - random.nextInt(4) / 3)));
      }
      if (random.nextInt(20) > 0) {
        applied.add(invoke.value());
      }
      return invoke.value();
    }

    @Override
    public Op finalRead(RandomGenerator random) {
      return read;
    }
  }

  private static Lagging collection(String add) {
    return new Lagging(number -> Op.invoke(add, number), Op.invoke("read"), List::copyOf);
  }

  private static void agree(
      Checker checker, Supplier<SmallHistory.SimulatedSystem> system, Predicate<History> holds) {
    int invalid = 0;
    int valid = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      var history = SmallHistory.concluded(seed, 3 + (int) (seed % 6), system.get());
      Verdict verdict = checker.check(history);
      boolean expected = holds.test(history);
      assertThat(verdict.validity() != Validity.INVALID)
          .as("seed %s:\n%s%s", seed, history, verdict)
          .isEqualTo(expected);
      invalid += expected ? 0 : 1;
      valid += verdict.validity() == Validity.VALID ? 1 : 0;
    }
    assertThat(invalid).as("invalid").isGreaterThan(HISTORIES / 50);
    assertThat(valid).as("valid").isGreaterThan(HISTORIES / 50);
  }

  private static List<Operation> all(History history, String f) {
    return history.operations().filter(one -> one.f().equals(f)).toList();
  }

  private static List<Operation> oks(History history, String f) {
    return all(history, f).stream().filter(one -> one.outcome() == Type.OK).toList();
  }

  private static Object result(Operation ok) {
    return ok.completion().orElseThrow().value();
  }

  /**
   * Returns whether every deciding read is complete and no two nodes remain in different states.
   */
  private static boolean isSettled(
      History history,
      String f,
      Predicate<Operation> isComplete,
      Function<Operation, Object> state) {
    var oracle = new DecidingReads(history);
    var finals = oracle.finals(oks(history, f), List.of());
    var deciding = oracle.among(finals, isComplete);
    var steadyStates = new HashSet<Object>();
    for (Operation last : deciding) {
      var own = finals.stream().filter(read -> oracle.isSameReader(read, last)).toList();
      int late = (int) own.stream().filter(oracle::isAtDeadline).count();
      if (oracle.namesNodes()
          && late > 0
          && late < own.size()
          && own.stream().skip(own.size() - late - 1L).map(state).distinct().count() == 1) {
        steadyStates.add(state.apply(last));
      }
    }
    return deciding.stream().allMatch(isComplete) && steadyStates.size() < 2;
  }

  private static boolean hasElements(History history, String add, String read) {
    return isSettled(
        history,
        read,
        one ->
            oks(history, add).stream()
                .allMatch(added ->
                    end(added) >= begin(one)
                        || ((List<?>) result(one)).contains(added.invoke().value())),
        one -> new HashSet<>((List<?>) result(one)));
  }

  @Test
  void every_node_of_a_durable_set_has_every_element() {
    agree(
        ServiceCheckers.durableSet(),
        () -> collection("add"),
        history -> hasElements(history, "add", "read"));
  }

  @Test
  void the_linearizable_set_and_log_agree_with_their_models() {
    var set = Linearizable.of(new GrowOnlySet());
    agree(
        ServiceCheckers.linearizableSet(),
        () -> collection("add"),
        history -> set.check(history).validity() != Validity.INVALID);
    var log = Linearizable.of(new AppendLog());
    agree(
        ServiceCheckers.linearizableLog(),
        () -> collection("append"),
        history -> log.check(history).validity() != Validity.INVALID);
  }

  @Test
  void every_node_of_a_durable_counter_has_a_possible_sum() {
    agree(
        ServiceCheckers.durableCounter(),
        () ->
            new Lagging(
                number -> Op.invoke("increment"), Op.invoke("read"), all -> (long) all.size()),
        history ->
            isSettled(
                history,
                "read",
                read -> isPossibleSum(history, read),
                FinalStateDifferentialTest::result));
  }

  private static boolean isPossibleSum(History history, Operation read) {
    var increments = all(history, "increment");
    long must = increments.stream().filter(one -> end(one) < begin(read)).count();
    long may = increments.stream().filter(one -> one.outcome() != Type.FAIL).count();
    return must <= (Long) result(read) && (Long) result(read) <= may;
  }

  @Test
  void every_node_of_a_durable_store_has_a_latest_write() {
    var empty = Arrays.asList(7L, null);
    agree(
        StoreCheckers.durable(),
        () ->
            new Lagging(
                number -> Op.invoke("write", List.of(7L, number)),
                Op.invoke("read", empty),
                all -> all.isEmpty() ? empty : all.get(all.size() - 1)),
        history ->
            isSettled(
                history,
                "read",
                read -> isLatest(history, read),
                read -> "no agreement is required"));
  }

  private static boolean isLatest(History history, Operation read) {
    long stored =
        all(history, "write").stream()
            .filter(write -> write.invoke().value().equals(result(read)))
            .mapToLong(DecidingReads::end)
            .findAny()
            .orElse(-1);
    return oks(history, "write").stream()
        .noneMatch(write -> stored < begin(write) && end(write) < begin(read));
  }

  /** A simulated system that usually keeps the first value for each of two keys. */
  private static final class FirstWins implements SmallHistory.SimulatedSystem {
    private final boolean isRequest;
    private final Object[] first = new Object[2];
    private final List<Object> effects = new ArrayList<>();
    private long serial;

    FirstWins(boolean isRequest) {
      this.isRequest = isRequest;
    }

    @Override
    public Op invocation(RandomGenerator random, int number) {
      long key = random.nextInt(2);
      return isRequest
          ? Op.invoke("request", key)
          : Op.invoke("decide", List.of(key, (long) number));
    }

    @Override
    public Object happen(RandomGenerator random, Op invoke) {
      if (invoke.f().equals("effects")) {
        return List.copyOf(effects.subList(0, Math.max(0, effects.size() - random.nextInt(8) / 7)));
      }
      long key = (Long) (isRequest ? invoke.value() : ((List<?>) invoke.value()).get(0));
      if (first[(int) key] == null || random.nextInt(15) == 0) {
        first[(int) key] =
            isRequest ? "receipt-" + serial++ / 2 : ((List<?>) invoke.value()).get(1);
        effects.add(key);
      }
      return isRequest
          ? first[(int) key]
          : List.of(key, random.nextInt(60) == 0 ? 99L : first[(int) key]);
    }

    @Override
    public Op finalRead(RandomGenerator random) {
      return isRequest
          ? Op.invoke("effects")
          : Op.invoke("decide", List.of((long) random.nextInt(2), -1L));
    }
  }

  @Test
  void a_request_has_one_effect_and_one_result() {
    agree(
        ServiceCheckers.idempotent(),
        () -> new FirstWins(true),
        history ->
            hasElements(history, "request", "effects")
                && oks(history, "effects").stream()
                    .map(read -> (List<?>) result(read))
                    .allMatch(all -> new HashSet<>(all).size() == all.size())
                && isFunction(oks(history, "request"), one -> one.invoke().value()));
  }

  @Test
  void a_slot_has_one_decision_that_was_proposed() {
    agree(
        ServiceCheckers.decisions(),
        () -> new FirstWins(false),
        history ->
            isFunction(oks(history, "decide"), one -> ((List<?>) one.invoke().value()).get(0))
                && oks(history, "decide").stream()
                    .allMatch(learned -> wasProposed(history, learned)));
  }

  private static boolean isFunction(List<Operation> oks, Function<Operation, Object> key) {
    return oks.stream()
        .allMatch(one ->
            oks.stream()
                .allMatch(other ->
                    !key.apply(one).equals(key.apply(other))
                        || Objects.equals(result(one), result(other))));
  }

  private static boolean wasProposed(History history, Operation learned) {
    return all(history, "decide").stream()
        .anyMatch(one ->
            one.outcome() != Type.FAIL
                && begin(one) <= end(learned)
                && one.invoke().value().equals(result(learned)));
  }
}
