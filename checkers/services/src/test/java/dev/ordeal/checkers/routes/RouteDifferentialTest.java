package dev.ordeal.checkers.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.LONG;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the routing checker with its documented guarantee, evaluated for every interval of a
 * random history on a ring of four nodes.
 */
@Tag("ci")
class RouteDifferentialTest {
  private static final int NODES = 4;
  private static final long TICK = 1_000_000;
  private static final int WITHIN = 15;
  private static final int END = 200;

  /** Kills a node, or cuts the link from it to the next. Each change takes one tick. */
  private record Fault(int node, boolean kills, int from, int to) {}

  private enum Result {
    REACHED,
    LOOPED,
    TIMED_OUT,
    REFUSED
  }

  /** An attempt to reach the node n2. */
  private record Try(int from, int begin, int end, Result result) {
    boolean isOk() {
      return result == Result.REACHED || result == Result.LOOPED;
    }
  }

  private final List<Fault> faults = new ArrayList<>();
  private final List<Try> tries = new ArrayList<>();

  /** Whether a single failure may lie between two successes. */
  private boolean isSporadic;

  @Test
  void the_checker_finds_exactly_the_violations_of_the_guarantee() {
    int histories = PropertyTests.cases(80);
    var checker = RouteCheckers.within(Duration.ofMillis(WITHIN), "n0|n1,n1|n2,n2|n3,n3|n0");
    var seen = new TreeMap<String, Integer>();
    for (int seed = 0; seed < histories; seed++) {
      draw(new SplittableRandom(seed));
      if (tries.stream().anyMatch(Try::isOk)) {
        History history = history();
        var found = checker.check(history).counts();
        var expected = expected();
        if (isSporadic) {
          // Random loss may excuse a failure, but must never add a violation.
          found.forEach((name, count) ->
              assertThat(expected.get(name))
                  .as("%s", history)
                  .extracting(Verdict.Count::number, LONG)
                  .isGreaterThanOrEqualTo(count.number()));
        } else {
          assertThat(found).as("seed %d:%n%s", seed, history).isEqualTo(expected);
        }
        seen.merge(new TreeMap<>(found).keySet().toString(), 1, Integer::sum);
      }
    }
    assertThat(seen)
        .hasSize(4)
        .allSatisfy((kind, times) -> assertThat(times).as(kind).isGreaterThan(histories / 50));
  }

  private Map<String, Verdict.Count> expected() {
    var counts = new HashMap<String, Verdict.Count>();
    long unreachable = IntStream.range(0, NODES).filter(this::keepsFailing).count();
    long loops =
        tries.stream().filter(one -> one.result == Result.LOOPED).map(Try::from).distinct().count();
    if (unreachable > 0) {
      counts.put("unreachable", Verdict.Count.exactly(unreachable));
    }
    if (loops > 0) {
      counts.put("routing-loop", Verdict.Count.exactly(loops));
    }
    return counts;
  }

  /**
   * Returns whether there is an interval without topology changes in which a path was intact but
   * three attempts failed, one of them after the time limit.
   */
  private boolean keepsFailing(int node) {
    var own = tries.stream().filter(one -> one.from == node).toList();
    var isSteady =
        IntStream.range(0, END + 8)
            .mapToObj(tick -> !isChanging(tick) && hasWay(node, tick))
            .toList();
    for (int start = 0; start < END; start++) {
      for (int end = start + 1; end < END + 8 && isSteady.get(end - 1); end++) {
        int from = start;
        int to = end;
        var met = own.stream().filter(one -> one.begin <= to && one.end > from).toList();
        if (met.stream().anyMatch(Try::isOk)) {
          break;
        }
        var inside = met.stream().filter(one -> one.begin >= from && one.end <= to).toList();
        if (inside.size() >= 3 && inside.stream().anyMatch(one -> one.begin - from > WITHIN)) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isChanging(int tick) {
    return faults.stream()
        .anyMatch(fault -> tick == fault.from || (tick >= fault.to && tick < back(fault)));
  }

  /**
   * Returns the tick at which a fault is over. A node that refuses connections after its restart
   * has recovered when it first accepts one.
   */
  private int back(Fault fault) {
    var after =
        tries.stream()
            .filter(one -> fault.kills && one.from == fault.node && one.begin > fault.to + 1)
            .sorted(Comparator.comparingInt(Try::end))
            .toList();
    if (after.isEmpty() || after.get(0).result != Result.REFUSED) {
      return fault.to + 1;
    }
    return after.stream()
        .filter(one -> one.result != Result.REFUSED)
        .mapToInt(Try::end)
        .min()
        .orElse(Integer.MAX_VALUE);
  }

  /** Returns whether n2 is reachable from a node in either direction round the ring. */
  private boolean hasWay(int from, int tick) {
    for (int step : List.of(1, NODES - 1)) {
      int at = from;
      while (!isBroken(at, true, tick)) {
        int next = (at + step) % NODES;
        if (at == 2) {
          return true;
        } else if (isBroken(step == 1 ? at : next, false, tick)) {
          break;
        }
        at = next;
      }
    }
    return false;
  }

  private boolean isBroken(int node, boolean kills, int tick) {
    return faults.stream()
        .anyMatch(fault ->
            fault.node == node && fault.kills == kills && fault.from <= tick && tick < fault.to);
  }

  /**
   * Generates random faults and attempts on distinct ticks, so that no two ops have the same time.
   */
  private void draw(SplittableRandom random) {
    faults.clear();
    tries.clear();
    for (int i = random.nextInt(3); i < 3; i++) {
      int from = 20 * random.nextInt(6) + 4 * i;
      faults.add(
          new Fault(
              random.nextInt(NODES), random.nextBoolean(), from, from + 20 * random.nextInt(1, 5)));
    }
    double success = random.nextDouble();
    isSporadic = random.nextInt(4) == 0;
    int[] failures = new int[2];
    for (int at = 2; at < END; at += 4) {
      Result ok = random.nextInt(40) == 0 ? Result.LOOPED : Result.REACHED;
      Result failed = random.nextInt(3) == 0 ? Result.REFUSED : Result.TIMED_OUT;
      int end = at + (at % 8 == 2 && random.nextBoolean() ? 5 : 1);
      int from = random.nextInt(2);
      boolean isOk = random.nextDouble() < success && (isSporadic || failures[from] != 1);
      failures[from] = isOk ? 0 : failures[from] + 1;
      tries.add(new Try(from, at, end, isOk ? ok : failed));
    }
  }

  private History history() {
    var ops = new ArrayList<Op>();
    for (Fault fault : faults) {
      String node = "n" + fault.node;
      var cut = Map.of(node, List.of("n" + (fault.node + 1) % NODES));
      nemesis(
          ops,
          fault.kills ? "kill" : "partition",
          fault.from,
          fault.from,
          fault.kills ? Map.of("nodes", List.of(node)) : Map.of("one-pair", cut));
      nemesis(ops, fault.kills ? "restart" : "heal-partition", fault.from, fault.to, Map.of());
    }
    for (Try one : tries) {
      String from = "n" + one.from;
      var way = one.result == Result.LOOPED ? List.of(from, "n3", from, "n2") : List.of(from, "n2");
      Op invocation =
          Op.invoke("reach", Map.of("to", "n2")).withProcess(one.begin).withTime(one.begin * TICK);
      var cause = one.result == Result.REFUSED ? FailureCause.NOT_SENT : FailureCause.NO_RESPONSE;
      Op ended =
          one.isOk()
              ? invocation.ok(Map.of("from", from, "to", "n2", "way", way))
              : invocation.fail(cause, "failed").withValue(Map.of("from", from, "to", "n2"));
      ops.addAll(List.of(invocation, ended.withTime(one.end * TICK)));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    return History.of(ops);
  }

  private static void nemesis(List<Op> ops, String f, int id, int at, Map<String, ?> done) {
    Op invocation = Op.invoke(f, Map.of("id", id)).withProcess(Op.NEMESIS).withTime(at * TICK);
    ops.addAll(List.of(invocation, invocation.info("").withValue(done).withTime((at + 1) * TICK)));
  }
}
