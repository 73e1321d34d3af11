package dev.ordeal.checkers.actions;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.actions.internal.Declaration;
import dev.ordeal.checkers.actions.internal.Flows;
import dev.ordeal.checkers.actions.internal.Rule;
import dev.ordeal.checkers.internal.events.RunEvent;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Writes histories of actions. The load runs in the first second, the final heal is at 2 s, and the
 * final phase lasts from 2 s to 12 s, with one round of observations per second.
 */
final class Script {
  static final int LAST_ROUND = 10;

  private final List<Op> ops = new ArrayList<>();
  private int process;
  private long nextId = 1_000;
  private boolean probes = true;
  private Flows flows = Flows.NONE;

  Script() {
    this(10_000);
  }

  /** Declares another recovery time. The rounds of observations stay as they are. */
  Script(int recoveryMillis) {
    this(recoveryMillis, recoveryMillis);
  }

  /** Declares a final phase that could have been extended, but was not. */
  Script(int recoveryMillis, int capMillis) {
    var input =
        Map.of("clients", List.of("n1", "n2"), "recovery-ms", recoveryMillis, "cap-ms", capMillis);
    nemesis(50, "agenda", null, null);
    nemesis(2_000, "heal", input, null);
    for (int i = 0; i < 8; i++) {
      add(100 + 2 * i, i % 2, Op.invoke("order", nextId++), Op::ok);
    }
  }

  /** Adds a setting to the final heal. */
  Script healedWith(String key, Object value) {
    ops.replaceAll(op -> {
      if (op.f().equals("heal") && op.value() instanceof Map<?, ?> input) {
        var more = new HashMap<Object, Object>(input);
        more.put(key, value);
        return op.withValue(more);
      }
      return op;
    });
    return this;
  }

  /** Makes the observers that are added later declare flows. */
  Script declaring(Flows declared) {
    flows = declared;
    return this;
  }

  Script order(int millis, Object id, Op.Type outcome) {
    return attempt(millis, Op.invoke("order", id), outcome, id);
  }

  /** Adds an attempt. An indeterminate one ends in an error, and a failed one is rejected. */
  Script attempt(int millis, Op invocation, Op.Type outcome, Object result) {
    return add(
        millis,
        0,
        invocation,
        op ->
            switch (outcome) {
              case OK -> op.ok(result);
              case FAIL -> op.fail("409");
              default -> op.info(FailureCause.ERROR, "500");
            });
  }

  /** Adds a kill, after the plan's agenda, which is no fault. */
  Script kill(int from, int to, String node) {
    var agenda = Map.<String, Object>of("faults", List.of("kill " + node));
    nemesis(0, "agenda", agenda, agenda);
    nemesis(from, "kill", null, Map.of("nodes", List.of(node), "bit", true));
    nemesis(to, "restart", null, Map.of("nodes", List.of(node)));
    return this;
  }

  /** Adds a kill before the load, so that no part of the run is a calibration without faults. */
  Script afterKill() {
    return kill(20, 30, "n1");
  }

  /** Ends the history with a control in which observers showed these summaries. */
  Script controlled(List<String> openLists, Map<String, ?> summary) {
    nemesis(
        12_000,
        "control-run",
        new RunEvent.RunControl(openLists).value(),
        new RunEvent.Control("controls/1", summary, "").value());
    return this;
  }

  /** Adds the hold with which an experiment catches a request. */
  Script hold(int from, int to) {
    return hold(from, to, List.of("app"));
  }

  /** Adds a hold of the links from several senders to the database. */
  Script hold(int from, int to, List<String> senders) {
    var id = Map.<String, Object>of("id", "hold #experiment.1.1.1");
    nemesis(from, "hold", id, Map.of("grudge", Map.of("db", senders), "id", id.get("id")));
    nemesis(to, "heal-hold", id, id);
    return this;
  }

  Script event(int millis, RunEvent.Request event) {
    nemesis(millis, event.op().f(), event.op().value(), null);
    return this;
  }

  Script silence(int millis, String from, String to) {
    nemesis(millis, "silence", null, Map.of("grudge", Map.of(to, List.of(from))));
    return this;
  }

  /** Adds an effect whose ids in each round are given. The eight initial actions are added. */
  Script effect(String name, Rule rule, IntFunction<List<?>> rounds) {
    return observer(
        new Declaration(name, rule, "order"),
        List.of(),
        round ->
            rounds.apply(round) == null
                ? null
                : Stream.concat(
                        LongStream.range(1_000, 1_008).boxed(), rounds.apply(round).stream())
                    .toList());
  }

  /** Adds an observer. A null result stands for an exception. */
  Script observer(Declaration declared, List<?> initially, IntFunction<List<?>> rounds) {
    sample(10, declared, initially);
    for (int round = 0; round <= LAST_ROUND; round++) {
      sample(Math.min(2_010 + 1_000 * round, 11_950), declared, rounds.apply(round));
    }
    return this;
  }

  Script sample(int millis, Declaration declared, List<?> result) {
    return add(
        millis,
        0,
        flows.declaredIn(declared.invocation()),
        op -> result == null ? op.fail(FailureCause.ERROR, "no such table") : op.ok(result));
  }

  /** Replaces the final phase's actions, which by default succeed at the last moment. */
  Script probes(IntFunction<UnaryOperator<Op>> byNode) {
    probes = false;
    for (int millis = 5_500; millis < 12_000; millis += 800) {
      for (int node = 0; node < 2; node++) {
        add(millis, node, Op.invoke("order", nextId++), byNode.apply(node));
      }
    }
    return this;
  }

  private Script add(int millis, int node, Op invocation, UnaryOperator<Op> completion) {
    process += 2;
    Op placed = invocation.withProcess(process + node).withTime(millis * 1_000_000L);
    ops.add(placed);
    ops.add(completion.apply(placed).withTime((millis + 1) * 1_000_000L));
    return this;
  }

  private void nemesis(int millis, String f, Object input, Object result) {
    long time = millis * 1_000_000L;
    ops.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Op.Type.INVOKE, f, input, null));
    ops.add(new Op(Op.UNPLACED, time, Op.NEMESIS, Op.Type.INFO, f, result, null));
  }

  History history() {
    if (probes) {
      probes = false;
      add(11_900, 0, Op.invoke("order", nextId++), Op::ok);
      add(11_900, 1, Op.invoke("order", nextId++), Op::ok);
    }
    var history = History.builder();
    ops.stream()
        .sorted(Comparator.comparingLong(Op::time))
        .forEach(op -> history.add(op.withIndex(history.size())));
    return history.build();
  }

  Verdict verdict() {
    return Checkers.named("actions").orElseThrow().check(history());
  }

  /** Returns {@code valid}, {@code unknown}, or the names of the anomalies. */
  String result() {
    Verdict verdict = verdict();
    return verdict.anomalies().isEmpty()
        ? verdict.validity().name().toLowerCase(Locale.ROOT)
        : String.join(" ", verdict.counts().keySet());
  }
}
