package dev.ordeal.checkers.linearizable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.Model;
import dev.ordeal.checkers.Model.Call;
import dev.ordeal.checkers.Model.Step;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.internal.judge.Suspects;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Plants one wrong result in histories of random custom models. The anomaly must mark it, and give
 * a reason that holds in the whole history, as a search of all its orders shows.
 */
@Tag("ci")
class CustomWitnessTest {
  private static final int STATES = 5;

  /** What a call does to a state. A null result is one that the model does not examine. */
  private record Effect(long state, @Nullable Long result) {}

  /** A deterministic object whose state is a number. */
  private record Machine(String name, List<String> functions, Transition effect) {
    Model<Long> model() {
      return Model.of(name, 0L, this::step);
    }

    Step<Long> step(Long state, Call call) {
      Effect next = effect.apply(state, call.f(), (Long) Objects.requireNonNull(call.input()));
      return next.result == null || !call.seen() || next.result.equals(call.output())
          ? Step.to(next.state)
          : Step.illegal("wrong-result", "the state is " + state + ".");
    }
  }

  private interface Transition {
    Effect apply(long state, String f, long input);
  }

  private static Machine machine(Random random) {
    var functions = List.of("a", "b", "c");
    return switch (random.nextInt(4)) {
      case 0 ->
          new Machine(
              "sum",
              functions,
              (state, f, input) ->
                  new Effect(f.equals("c") ? state : state + input, f.equals("a") ? null : state));
      case 1 ->
          new Machine(
              "register",
              functions,
              (state, f, input) ->
                  f.equals("a") ? new Effect(input, null) : new Effect(state, state));
      case 2 ->
          new Machine(
              "digits",
              functions,
              (state, f, input) ->
                  f.equals("c")
                      ? new Effect(state / 10, state % 10)
                      : new Effect((state * 10 + input) % 10_000, null));
      default -> table(functions, random.nextLong());
    };
  }

  /** Results show only a part of the state, so a wrong one can stay hidden for a while. */
  private static Machine table(List<String> functions, long seed) {
    return new Machine(
        "table",
        functions,
        (state, f, input) -> {
          var entry = new SplittableRandom(seed + Objects.hash(state, f, input % 2));
          return new Effect(entry.nextInt(STATES), f.equals("a") ? null : (Long) entry.nextLong(2));
        });
  }

  /** Each client in turn invokes, takes effect and completes. Few calls stay indeterminate. */
  private static List<Op> run(Machine machine, Random random) {
    int clients = 1 + random.nextInt(3);
    var ops = new ArrayList<Op>();
    var pending = new HashMap<Integer, Op>();
    var done = new HashMap<Integer, Op>();
    int[] process = IntStream.range(0, clients).toArray();
    long state = 0;
    for (int left = 4 + random.nextInt(50); left > 0 || !pending.isEmpty(); ) {
      int client = random.nextInt(clients);
      Op call = pending.get(client);
      if (call == null && left-- > 0) {
        call = Op.invoke(machine.functions.get(random.nextInt(3)), 1L + random.nextInt(9));
        pending.put(client, call.withProcess(process[client]));
        ops.add(pending.get(client).withTime(ops.size() * 1_000_000L));
      } else if (call != null && !done.containsKey(client)) {
        Effect effect =
            machine.effect.apply(state, call.f(), (Long) Objects.requireNonNull(call.value()));
        state = effect.state;
        boolean isLost = process[client] < clients && random.nextInt(40) == 0;
        done.put(client, isLost ? call.info("timeout") : call.ok(effect.result));
        process[client] += isLost ? clients : 0;
      } else if (call != null) {
        pending.remove(client);
        ops.add(Objects.requireNonNull(done.remove(client)).withTime(ops.size() * 1_000_000L));
      }
    }
    return ops;
  }

  private static History history(List<Op> ops) {
    var builder = History.builder();
    ops.forEach(builder::add);
    return builder.build();
  }

  private record Point(long placed, long state) {}

  /**
   * Returns the reasons for which the model rejects a call, wherever that can come next. Later
   * results are not known at that moment.
   */
  private static Set<String> reasons(Machine machine, History history, Op blamed) {
    int[] calls = history.invocations().toArray();
    var reasons = new HashSet<String>();
    var seen = new HashSet<Point>();
    for (var open = new ArrayDeque<>(List.of(new Point(0, 0))); !open.isEmpty(); ) {
      Point now = open.pop();
      int firstEnd = Integer.MAX_VALUE;
      for (int i = 0; i < calls.length && calls[i] < firstEnd; i++) {
        if ((now.placed >>> i & 1) == 1) {
          continue;
        }
        int end = history.partner(calls[i]);
        boolean isSeen = history.type(end) == Op.Type.OK && end <= blamed.index();
        firstEnd = isSeen ? Math.min(firstEnd, end) : firstEnd;
        var call =
            new Call(
                0,
                history.f(end),
                history.value(calls[i]),
                isSeen,
                isSeen ? history.value(end) : null);
        Step<Long> step = machine.step(now.state, call);
        if (step instanceof Model.To<Long> to) {
          Stream.of(new Point(now.placed | 1L << i, to.state()))
              .filter(seen::add)
              .forEach(open::push);
        } else if (end == blamed.index()) {
          reasons.add(((Model.Illegal<Long>) step).because());
        }
      }
    }
    return reasons;
  }

  @Test
  void the_wrong_result_is_marked_and_the_reason_holds_in_the_whole_history() {
    int refuted = 0;
    int cases = PropertyTests.cases(400);
    for (int seed = 1; seed <= cases; seed++) {
      var random = new Random(seed * 7919L);
      Machine machine = machine(random);
      List<Op> ops = run(machine, random);
      int[] results =
          IntStream.range(0, ops.size())
              .filter(at -> ops.get(at).type() == Op.Type.OK && ops.get(at).value() != null)
              .toArray();
      if (results.length == 0) {
        continue;
      }
      int wrong = results[random.nextInt(results.length)];
      long right = (Long) Objects.requireNonNull(ops.get(wrong).value());
      ops.set(
          wrong,
          ops.get(wrong).withValue(right ^ (random.nextBoolean() ? 1 : 1 + random.nextInt(7))));
      History history = history(ops);

      Verdict verdict = Linearizable.of(machine.model()).check(history);

      for (Anomaly anomaly : verdict.anomalies()) {
        refuted++;
        String what =
            "seed %d, %s, wrong at %d:%n%s%n%s"
                .formatted(seed, machine.name, wrong, verdict, history);
        assertThat(Suspects.of(anomaly)).as(what).contains(history.get(wrong));
        assertThat(reasons(machine, history, anomaly.breaks()))
            .as(what)
            .anyMatch(anomaly.because()::startsWith);
        assertThat(
                Linearizable.of(machine.model()).check(History.of(anomaly.witness())).anomalies())
            .as(what)
            .isNotEmpty();
      }
    }
    assertThat(refuted).isGreaterThan(cases / 2);
  }

  private static Anomaly ofStock(int deliveries) {
    var text = new StringBuilder("p1 invoke a 5\np1 ok a 5\n".repeat(deliveries));
    Stream.of(5 * deliveries, 5 * deliveries - 1)
        .forEach(count -> text.append("p1 invoke c 0\np1 ok c " + count + "\n"));
    var stock =
        new Machine(
            "stock",
            List.of(),
            (state, f, input) -> new Effect(state + input, f.equals("a") ? null : state));
    return Linearizable.of(stock.model()).check(History.parse(text.toString())).anomalies().get(0);
  }

  @Test
  void a_witness_has_the_updates_that_lead_to_the_state() {
    Anomaly anomaly = ofStock(2);

    assertThat(anomaly.because()).startsWith("the state is 10.");
    assertThat(anomaly.witness()).extracting(Op::value).containsExactly(5L, 5L, 5L, 5L, 0L, 9L);
  }

  @Test
  void too_many_updates_are_summarised() {
    Anomaly anomaly = ofStock(2_000);

    assertThat(anomaly.because()).startsWith("the state is 10000.");
    assertThat(anomaly.witness())
        .hasSizeLessThan(20)
        .extracting(Op::value)
        .endsWith(10_000L, 0L, 9_999L);
    assertThat(anomaly.argument().get(0)).endsWith("its last 5 of 2001.");
  }
}
