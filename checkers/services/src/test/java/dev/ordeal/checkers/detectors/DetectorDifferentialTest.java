package dev.ordeal.checkers.detectors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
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
import org.junit.jupiter.api.Test;

/**
 * Compares the failure detector checker with its documented guarantee, evaluated for every tick of
 * a random history.
 */
class DetectorDifferentialTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final long TICK = 1_000_000;
  private static final int WITHIN = 25;
  private static final int HEAL = 200;
  private static final int END = 320;

  /**
   * A fault that is injected at tick {@code from} and healed at {@code to}; each step takes one
   * tick.
   */
  private record Fault(String node, boolean kills, int from, int to) {}

  /** A request that takes one tick. */
  private record Poll(String node, int at, boolean ok, List<String> suspects) {}

  private final List<Fault> faults = new ArrayList<>();
  private final List<Poll> polls = new ArrayList<>();

  @Test
  void the_checker_finds_exactly_the_violations_of_the_guarantee() {
    int histories = PropertyTests.cases(300);
    var seen = new TreeMap<String, Integer>();
    for (int seed = 0; seed < histories; seed++) {
      draw(new SplittableRandom(seed));
      if (NODES.stream()
          .allMatch(node -> polls.stream().anyMatch(poll -> poll.ok && poll.node.equals(node)))) {
        History history = history();
        Verdict verdict = DetectorCheckers.within(Duration.ofMillis(WITHIN)).check(history);
        var found = new HashMap<>(verdict.counts());
        found.remove("no-progress");
        assertThat(found).as("seed %d:%n%s", seed, history).isEqualTo(expected());
        seen.merge(new TreeMap<>(found).keySet().toString(), 1, Integer::sum);
      }
    }
    assertThat(seen)
        .hasSize(4)
        .allSatisfy((kind, times) -> assertThat(times).as(kind).isGreaterThan(histories / 50));
  }

  private Map<String, Verdict.Count> expected() {
    var counts = new HashMap<String, Verdict.Count>();
    long missed =
        NODES.stream()
            .mapToLong(node -> faults.stream().filter(death -> misses(node, death)).count())
            .sum();
    long falselySuspected =
        NODES.stream()
            .mapToLong(node -> NODES.stream().filter(other -> falselySuspects(node, other)).count())
            .sum();
    if (missed > 0) {
      counts.put("never-suspected", Verdict.Count.exactly(missed));
    }
    if (falselySuspected > 0) {
      counts.put("suspected-for-ever", Verdict.Count.exactly(falselySuspected));
    }
    return counts;
  }

  /**
   * Returns whether a node failed to suspect a dead node although, up to its response, it had been
   * running and the other had been dead for longer than the detection time.
   */
  private boolean misses(String node, Fault death) {
    return death.kills
        && !death.node.equals(node)
        && responses(node).stream()
            .filter(poll -> !poll.suspects.contains(death.node))
            .anyMatch(poll ->
                IntStream.rangeClosed(poll.at - WITHIN - 1, poll.at + 1)
                    .allMatch(tick -> tick > death.from && tick < death.to && runs(node, tick)));
  }

  private boolean runs(String node, int tick) {
    return faults.stream()
        .noneMatch(fault ->
            fault.node.equals(node) && tick >= fault.from && !isBack(node, fault.to + 1, tick));
  }

  /**
   * Returns whether a node has recovered by a tick. It recovers at its first response after the
   * heal, or at the heal itself if no request fails before that response.
   */
  private boolean isBack(String node, int healed, int tick) {
    boolean hasFailed = false;
    for (Poll poll : polls) {
      if (poll.at > healed && poll.ok && poll.node.equals(node)) {
        return tick >= (hasFailed ? poll.at + 1 : healed);
      }
      hasFailed |= poll.at > healed && !poll.ok;
    }
    return false;
  }

  /**
   * Returns whether a node permanently suspects a live node after both have been up again for
   * longer than the detection time.
   */
  private boolean falselySuspects(String node, String other) {
    var late =
        responses(node).stream()
            .filter(poll ->
                isBack(node, HEAL + 1, poll.at - WITHIN - 1)
                    && isBack(other, HEAL + 1, poll.at - WITHIN - 1))
            .toList();
    return !late.isEmpty()
        && late.stream().allMatch(poll -> poll.suspects.contains(other))
        && responses(other).stream().anyMatch(sign -> sign.at > late.get(0).at + 1);
  }

  private List<Poll> responses(String node) {
    return polls.stream().filter(poll -> poll.ok && poll.node.equals(node)).toList();
  }

  /** Generates random faults and polls on distinct ticks, so that no two ops have the same time. */
  private void draw(SplittableRandom random) {
    faults.clear();
    polls.clear();
    for (int i = 0; i < 3; i++) {
      int from = 20 * random.nextInt(7) + 4 * i;
      faults.add(
          new Fault(
              NODES.get(random.nextInt(3)),
              random.nextInt(3) > 0,
              from,
              Math.min(180 + 4 * i, from + 20 * random.nextInt(1, 6))));
    }
    double suspicion = random.nextDouble();
    for (int at = 2; at < END; at += 4) {
      if (random.nextInt(3) > 0) {
        var suspects = NODES.stream().filter(any -> random.nextDouble() < suspicion).toList();
        polls.add(new Poll(NODES.get(random.nextInt(3)), at, random.nextInt(6) > 0, suspects));
      }
    }
  }

  private History history() {
    var ops = new ArrayList<Op>();
    for (Fault fault : faults) {
      nemesis(
          ops,
          fault.kills ? "kill" : "pause",
          fault.from,
          fault.from,
          Map.of("nodes", List.of(fault.node)));
      nemesis(ops, fault.kills ? "restart" : "resume", fault.from, fault.to, Map.of());
    }
    nemesis(ops, "heal", -1, HEAL, Map.of());
    for (Poll poll : polls) {
      Op invocation =
          Op.invoke("suspects").withProcess(NODES.indexOf(poll.node)).withTime(poll.at * TICK);
      Op ended =
          poll.ok
              ? invocation.ok(Map.of("node", poll.node, "suspects", poll.suspects))
              : invocation.fail("down");
      ops.addAll(List.of(invocation, ended.withTime((poll.at + 1) * TICK)));
    }
    ops.sort(Comparator.comparingLong(Op::time));
    return History.of(ops);
  }

  private static void nemesis(List<Op> ops, String f, int id, int at, Map<String, ?> done) {
    Op invocation =
        Op.invoke(f, id < 0 ? null : Map.of("id", id)).withProcess(Op.NEMESIS).withTime(at * TICK);
    ops.addAll(List.of(invocation, invocation.info("").withValue(done).withTime((at + 1) * TICK)));
  }
}
