package dev.ordeal.workloads.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Adds faults to an invalid history after its witness, and checks that it does not become valid.
 */
final class LaterFaults {
  private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");

  /** A kind of fault, the function that heals it, and whether a probe confirms it. */
  private record Kind(String f, String heal, boolean isConfirmed) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("kill", "restart", true),
          new Kind("kill", "restart", false),
          new Kind("kill", "heal", true),
          new Kind("power-loss", "power-on", true),
          new Kind("lose-disk", "restart-empty", true),
          new Kind("corrupt-file", "restart-damaged", true),
          new Kind("pause", "resume", true),
          new Kind("partition", "heal-partition", true),
          new Kind("slow", "heal-slow", true),
          new Kind("bump-clock", "reset-clock", true),
          new Kind("leave", "rejoin", true));

  private LaterFaults() {}

  /**
   * Checks each kind of fault directly after the witness, at the end, or somewhere between.
   *
   * @param isThorough whether to check all three places instead of a random one
   */
  static void check(String label, Checker checker, History history, long seed, boolean isThorough) {
    Verdict verdict = checker.check(history);
    assertThat(verdict.validity()).as(label).isEqualTo(Validity.INVALID);
    int witnessed =
        verdict.anomalies().stream().mapToInt(one -> end(one, history)).min().orElseThrow();
    int[] places =
        IntStream.rangeClosed(witnessed + 1, history.size())
            .filter(at -> isNemesisIdle(history, at))
            .toArray();
    var random = new SplittableRandom(seed);
    var passes = new ArrayList<String>();
    for (Kind kind : KINDS) {
      int last = places.length - 1;
      int[] all = IntStream.of(0, random.nextInt(last + 1), last).distinct().toArray();
      for (int place : isThorough ? all : new int[] {all[random.nextInt(all.length)]}) {
        int begin = places[place];
        int heal = random.nextBoolean() ? places[random.nextInt(place, last + 1)] : -1;
        var nodes = random.nextInt(3) > 0 ? NODES : List.of(NODES.get(random.nextInt(3)));
        Verdict later = checker.check(with(history, kind, nodes, begin, heal));
        if (later.validity() == Validity.VALID && later.evidence().causes().isEmpty()) {
          passes.add("%s of %s from %d to %d".formatted(kind, nodes, begin, heal));
        }
      }
    }
    assertThat(passes)
        .as("%s, seed %d: faults that hide %s", label, seed, verdict.anomalies().get(0))
        .isEmpty();
  }

  /** Returns the position at which all operations of a witness have completed. */
  private static int end(Anomaly anomaly, History history) {
    return anomaly.witness().stream()
        .mapToInt(op -> Math.max(op.index(), history.partner(op.index())))
        .max()
        .orElseThrow();
  }

  private static boolean isNemesisIdle(History history, int position) {
    int at = history.nextOfNemesis(position);
    return at < 0 || at >= history.size() || !history.type(at).completes();
  }

  /** Returns a history with a fault before one position, and its heal before another, or -1. */
  private static History with(History history, Kind kind, List<String> nodes, int begin, int heal) {
    String id = kind.f() + " later #1";
    var result = new HashMap<String, Object>(Map.of("id", id, "bit", kind.isConfirmed()));
    if (kind.heal().startsWith("heal-")) {
      var grudge = new HashMap<String, Object>();
      nodes.forEach(to -> grudge.put(to, NODES.stream().filter(any -> !any.equals(to)).toList()));
      result.put("isolate", grudge);
    } else {
      result.put("nodes", nodes);
    }
    var ops = new ArrayList<Op>();
    for (int at = 0; at <= history.size(); at++) {
      long time = history.time(Math.max(0, at - 1));
      if (at == begin) {
        add(ops, time, kind.f(), Map.of("id", id, "draw", 1L), result);
      }
      if (at == heal) {
        add(ops, time, kind.heal(), Map.of("id", id), Map.of("id", id));
      }
      if (at < history.size()) {
        Op op = history.get(at);
        ops.add(
            new Op(
                Op.UNPLACED,
                op.time(),
                op.process(),
                op.type(),
                op.f(),
                op.value(),
                op.error(),
                op.cause()));
      }
    }
    return History.of(ops);
  }

  private static void add(List<Op> ops, long time, String f, Object request, Object result) {
    ops.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Op.Type.INVOKE, f, request, null));
    ops.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Op.Type.INFO, f, result, null));
  }
}
