package dev.ordeal.checkers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.elections.ElectionCheckers;
import dev.ordeal.checkers.lock.LockCheckers;
import dev.ordeal.checkers.services.ServiceCheckers;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.Operation;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the checkers of locks, elections, progress and rate limits with their documented
 * guarantees, evaluated by brute force on small random histories.
 */
@Tag("ci")
class CoordinationDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(1_000);
  private static final int CLIENTS = 3;
  private static final long MS = 1_000_000;
  private static final Duration WITHIN = Duration.ofMillis(10);

  /** Returns the successful completion of an invocation; it need not be correct. */
  private interface Responses extends BiFunction<RandomGenerator, Op, Op> {}

  @Test
  void mutual_exclusion_holds_if_some_order_of_the_operations_has_one_owner_at_a_time() {
    agree(
        seed -> history(seed, false, (random, op) -> op.ok(), "acquire", "release"),
        history -> isInvalid(LockCheckers.exclusive().check(history)),
        history -> !hasOrder(history.operations().toList(), -1));
  }

  private static boolean hasOrder(List<Operation> left, int owner) {
    if (left.stream().noneMatch(one -> one.outcome() == Type.OK)) {
      return true;
    }
    for (Operation next : left) {
      boolean isAcquire = next.f().equals("acquire");
      int process = next.invoke().process();
      if (next.outcome() != Type.FAIL
          && owner == (isAcquire ? -1 : process)
          && left.stream().noneMatch(other -> precedes(other, next))
          && hasOrder(without(left, next), isAcquire ? process : -1)) {
        return true;
      }
    }
    return false;
  }

  @Test
  void terms_are_violated_if_two_nodes_claim_the_same_one() {
    agree(
        seed -> history(seed, false, CoordinationDifferentialTest::view, "leader"),
        history -> isInvalid(ElectionCheckers.terms(WITHIN).check(history)),
        history ->
            claims(history).stream()
                .anyMatch(a ->
                    claims(history).stream()
                        .anyMatch(b -> !same(a, b, "node") && same(a, b, "term"))));
  }

  @Test
  void two_nodes_lead_at_once_if_no_choice_of_instants_separates_their_terms_of_office() {
    agree(
        seed -> history(seed, false, CoordinationDifferentialTest::steadyView, "leader"),
        history -> isInvalid(ElectionCheckers.exclusive(WITHIN).check(history)),
        history -> !hasSuccession(oks(history), new ArrayList<>()));
  }

  /** Tries every order in which the responses may have been true. */
  private static boolean hasSuccession(List<Operation> left, List<Operation> order) {
    for (Operation next : left) {
      if (left.stream().noneMatch(other -> precedes(other, next)) && !resumes(order, next)) {
        order.add(next);
        boolean found = hasSuccession(without(left, next), order);
        order.remove(order.size() - 1);
        if (found) {
          return true;
        }
      }
    }
    return left.isEmpty();
  }

  /**
   * Returns whether a node claims again, without having stepped down, after another has claimed.
   */
  private static boolean resumes(List<Operation> order, Operation next) {
    boolean hasRival = false;
    for (int at = order.size() - 1; at >= 0; at--) {
      Operation earlier = order.get(at);
      if (same(earlier, next, "node")) {
        return hasRival && isClaim(earlier) && isClaim(next) && same(earlier, next, "term");
      }
      hasRival |= isClaim(earlier);
    }
    return false;
  }

  @Test
  void nodes_must_agree_before_each_has_responded_after_the_deadline() {
    agree(
        seed -> history(seed, true, CoordinationDifferentialTest::view, "leader"),
        history -> {
          var leaders = ElectionCheckers.terms(WITHIN).check(history).parts().get("leaders");
          var end = leaders.parts().get("in the end");
          return end != null && isInvalid(end);
        },
        CoordinationDifferentialTest::neverAgrees);
  }

  private static boolean neverAgrees(History history) {
    var oks = oks(history);
    var nodes = oks.stream().map(one -> field(one, "node")).distinct().toList();
    boolean wasAgreedAtDeadline = false;
    for (Op now : history) {
      var known =
          oks.stream().filter(one -> one.completion().get().index() <= now.index()).toList();
      var latest = new HashMap<Object, Operation>();
      known.forEach(one -> latest.put(field(one, "node"), one));
      var named =
          latest.values().stream()
              .map(one -> field(one, "leader"))
              .filter(Objects::nonNull)
              .toList();
      boolean isAgreed =
          named.stream().distinct().count() == 1
              && latest.values().stream().anyMatch(CoordinationDifferentialTest::isClaim);
      wasAgreedAtDeadline = now.time() <= WITHIN.toNanos() ? isAgreed : wasAgreedAtDeadline;
      if (!nodes.isEmpty() && latest.size() == nodes.size()) {
        if (isAgreed) {
          return false;
        }
        if (latest.values().stream().allMatch(one -> begin(one) > WITHIN.toNanos())) {
          return nodes.containsAll(named) && !wasAgreedAtDeadline;
        }
      }
    }
    return false;
  }

  @Test
  void a_process_makes_no_progress_if_it_had_enough_time_and_never_succeeded() {
    Responses rarely = (random, op) -> random.nextInt(3) == 0 ? op.ok() : op.fail("held");
    agree(
        seed -> history(seed, true, rarely, "acquire"),
        history -> isInvalid(new Progress("acquire", "the lock").check(history)),
        CoordinationDifferentialTest::starves);
  }

  private static boolean starves(History history) {
    var all = history.operations().toList();
    long end = history.time(history.size() - 1);
    var since = new HashMap<Integer, Long>();
    all.forEach(one -> since.putIfAbsent(one.invoke().process(), begin(one)));
    var waits = new HashMap<Integer, Long>();
    history
        .oks("acquire")
        .forEach(ok -> waits.putIfAbsent(ok.process(), ok.time() - since.get(ok.process())));
    int lastOk = history.last(Type.OK, "acquire").map(Op::index).orElse(0);
    var tail = history.clientOps().filter(op -> op.index() > lastOk).toList();
    var fails = tail.stream().filter(op -> op.type() == Type.FAIL).toList();
    boolean isStarved =
        fails.size() > tail.stream().filter(op -> op.type() == Type.INFO).count()
            && 2 * fails.get(0).time() <= end;
    long enough = isStarved ? 0 : waits.values().stream().max(Long::compare).orElse(end / 2);
    var completions = history.clientOps().filter(op -> op.type().completes()).toList();
    boolean neverResponded =
        completions.stream().noneMatch(op -> op.type() == Type.OK || op.cause().isResponse());
    return !neverResponded
        && since.keySet().stream()
            .filter(p -> !waits.containsKey(p) && end - since.get(p) >= enough)
            .anyMatch(p ->
                history.clientOps().noneMatch(op -> op.process() == p && op.type() == Type.INFO));
  }

  @Test
  void a_rate_limit_is_valid_if_it_decided_on_more_requests_in_a_window_than_it_may_admit() {
    Responses half = (random, op) -> random.nextBoolean() ? op.ok() : op.fail("limited");
    var checker = ServiceCheckers.rateLimit(2, Duration.ofMillis(10));
    agree(
        seed -> history(seed, false, half, "request"),
        history -> checker.check(history).validity() == Validity.VALID,
        history -> !exceeds(history, false) && exceeds(history, true));
  }

  private static boolean exceeds(History history, boolean withRejected) {
    long span = 10 * MS - 2 * MS - 10 * MS / 1_000;
    var counted =
        history
            .operations()
            .filter(one ->
                one.outcome() == Type.OK
                    || withRejected
                        && one.outcome() == Type.FAIL
                        && one.completion().get().cause() == FailureCause.REJECTED)
            .toList();
    return oks(history).stream()
        .anyMatch(first ->
            counted.stream()
                    .filter(one -> begin(one) >= begin(first) && end(one) < begin(first) + span)
                    .count()
                > 2);
  }

  private static void agree(
      Function<Long, History> histories, Predicate<History> checker, Predicate<History> oracle) {
    int positive = 0;
    for (long seed = 1; seed <= HISTORIES; seed++) {
      History history = histories.apply(seed);
      boolean expected = oracle.test(history);
      assertThat(checker.test(history)).as("seed %s:\n%s", seed, history).isEqualTo(expected);
      positive += expected ? 1 : 0;
    }
    assertThat(positive).isBetween(HISTORIES / 100, HISTORIES - HISTORIES / 100);
  }

  /**
   * Returns a random history in which each client cycles through the functions. Timestamps are
   * distinct, and some operations never complete.
   */
  private static History history(long seed, boolean isHealed, Responses responses, String... fs) {
    var random = new SplittableRandom(seed);
    var history = History.builder();
    if (isHealed) {
      Op heal = Op.invoke("heal").withProcess(Op.NEMESIS);
      history.add(heal).add(new Op(0, 0, Op.NEMESIS, Type.INFO, "heal", null, null));
    }
    int[] processes = {0, 1, 2};
    int[] turns = new int[CLIENTS];
    var open = new HashMap<Integer, Op>();
    for (int events = 6 + random.nextInt(isHealed ? 24 : 14); events > 0; events--) {
      int client = random.nextInt(CLIENTS);
      Op op = open.remove(client);
      if (op == null) {
        op = Op.invoke(fs[turns[client] % fs.length]).withProcess(processes[client]);
        open.put(client, op);
      } else {
        var cause = FailureCause.values()[random.nextInt(FailureCause.values().length)];
        int ending = random.nextInt(10);
        op =
            ending == 0
                ? op.info(cause, "?")
                : ending == 1 ? op.fail(cause, "no") : responses.apply(random, op);
        turns[client] = op.type() == Type.INFO ? 0 : turns[client] + (op.type() == Type.OK ? 1 : 0);
        processes[client] += op.type() == Type.INFO ? CLIENTS : 0;
      }
      history.add(op.withTime(history.lastTime() + (1 + random.nextInt(2)) * MS));
    }
    return history.build();
  }

  private static Op view(RandomGenerator random, Op op) {
    var view = new HashMap<String, Object>();
    view.put("node", "n" + op.process() % CLIENTS);
    view.put("leader", random.nextInt(4) == 0 ? null : "n" + random.nextInt(2));
    view.put("term", random.nextLong(3));
    return op.ok(view);
  }

  /**
   * Returns a response that usually claims leadership in the same term, so that terms of office are
   * long.
   */
  private static Op steadyView(RandomGenerator random, Op op) {
    String node = "n" + op.process() % CLIENTS;
    String leader = random.nextInt(4) == 0 ? "n0" : node;
    return op.ok(Map.of("node", node, "leader", leader, "term", random.nextInt(6) == 0 ? 2 : 1));
  }

  private static boolean isInvalid(Verdict verdict) {
    return verdict.validity() == Validity.INVALID;
  }

  private static List<Operation> oks(History history) {
    return history.operations().filter(one -> one.outcome() == Type.OK).toList();
  }

  private static List<Operation> claims(History history) {
    return oks(history).stream().filter(CoordinationDifferentialTest::isClaim).toList();
  }

  private static boolean isClaim(Operation one) {
    return field(one, "node").equals(field(one, "leader"));
  }

  private static boolean same(Operation a, Operation b, String name) {
    return Objects.equals(field(a, name), field(b, name));
  }

  private static Object field(Operation one, String name) {
    return ((Map<?, ?>) one.completion().orElseThrow().value()).get(name);
  }

  private static List<Operation> without(List<Operation> all, Operation one) {
    return all.stream().filter(other -> !other.equals(one)).toList();
  }

  private static boolean precedes(Operation one, Operation other) {
    return one.outcome() == Type.OK && end(one) < begin(other);
  }

  private static long begin(Operation one) {
    return one.invoke().time();
  }

  private static long end(Operation one) {
    return one.completion().orElseThrow().time();
  }
}
