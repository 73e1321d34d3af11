package dev.ordeal.checkers.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the checkers of replica convergence and key placement with direct implementations of
 * their definitions on random responses.
 */
class RingDifferentialTest {
  private static final int HISTORIES = PropertyTests.cases(1_000);
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  private static final int SAMPLE = 400;

  private static boolean holds(
      Checker checker, String f, List<? extends Map<String, ?>> responses) {
    var ops = new ArrayList<Op>();
    Op heal = Op.invoke("heal").withProcess(Op.NEMESIS);
    ops.add(heal);
    ops.add(new Op(Op.UNPLACED, 0, Op.NEMESIS, Op.Type.INFO, "heal", null, null));
    for (var response : responses) {
      Op invoke = Op.invoke(f).withProcess(0).withTime(ops.size());
      ops.add(invoke);
      ops.add(invoke.ok(response));
    }
    return checker.check(History.of(ops)).validity() == Validity.VALID;
  }

  @Test
  void the_last_responses_of_the_nodes_agree() {
    int converged = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      var random = new SplittableRandom(seed);
      var responses =
          IntStream.range(0, 2 + random.nextInt(4)).mapToObj(any -> holding(random)).toList();
      var last = new HashMap<Object, Map<String, Object>>();
      responses.forEach(response -> last.put(response.get("node"), response));
      boolean expected = isConverged(List.copyOf(last.values()));
      assertThat(holds(new Convergence(), "holds", responses))
          .as("seed %d: %s", seed, responses)
          .isEqualTo(expected);
      converged += expected ? 1 : 0;
    }
    assertThat(converged).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  private static Map<String, Object> holding(SplittableRandom random) {
    var entries = new HashMap<String, Object>();
    for (String key : List.of("a", "b")) {
      if (random.nextInt(10) > 0) {
        entries.put(key, mostlyZero(random));
      }
    }
    return Map.of(
        "node",
        NODES.get(random.nextInt(3)),
        "version",
        mostlyZero(random),
        "entries",
        entries,
        "roots",
        Map.of("all", mostlyZero(random)));
  }

  private static long mostlyZero(SplittableRandom random) {
    return random.nextInt(20) / 19;
  }

  private static boolean isConverged(List<Map<String, Object>> last) {
    var copies = new HashMap<Object, List<Object>>();
    last.forEach(one ->
        ((Map<?, ?>) one.get("entries"))
            .forEach(
                (key, value) -> copies.computeIfAbsent(key, any -> new ArrayList<>()).add(value)));
    return last.stream()
                .map(one -> List.of(one.get("version"), one.get("roots")))
                .distinct()
                .count()
            == 1
        && copies.values().stream().allMatch(values -> values.stream().distinct().count() == 1)
        && copies.values().stream().map(List::size).distinct().count() < 2;
  }

  @Test
  void a_join_moves_few_keys_and_shares_are_even() {
    int kept = 0;
    for (long seed = 0; seed < HISTORIES; seed++) {
      var random = new SplittableRandom(seed);
      int members = 3 + random.nextInt(3);
      int moved = random.nextInt(SAMPLE / 2);
      long points = 1L << random.nextInt(8);
      double largest = (1 + random.nextDouble()) / members;
      double must = (double) SAMPLE / members;
      // The share of a node has the distribution Beta(a, b).
      double a = points;
      double b = (members - 1.0) * points;
      double deviation = Math.sqrt(a * b / ((a + b) * (a + b) * (a + b + 1)));
      boolean expected =
          (moved <= 1.25 * must || moved <= must + 5 * Math.sqrt(must))
              && largest <= a / (a + b) + 5 * deviation;
      var views = List.of(view(members - 1, 0, points, 0), view(members, moved, points, largest));
      assertThat(holds(new KeyPlacement(), "placement", views))
          .as("seed %d", seed)
          .isEqualTo(expected);
      kept += expected ? 1 : 0;
    }
    assertThat(kept).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
  }

  private static Map<String, Object> view(int members, int moved, long points, double largest) {
    var owners =
        IntStream.range(0, SAMPLE).mapToObj(key -> NODES.get(key < moved ? members - 1 : 0));
    return Map.of(
        "node",
        "n1",
        "version",
        members,
        "members",
        NODES.subList(0, members),
        "virtual-nodes",
        points,
        "owned",
        Map.of("n1", largest),
        "owners",
        owners.toList());
  }
}
