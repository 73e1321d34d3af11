package dev.ordeal.checkers.transactions;

import static dev.ordeal.checkers.transactions.Script.append;
import static dev.ordeal.checkers.transactions.Script.r;
import static dev.ordeal.checkers.transactions.Script.w;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import dev.ordeal.history.Op.Type;
import dev.ordeal.testing.PropertyTests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the durability check of transactions with its definition on random histories: for each
 * node and key, some order of the committed transactions must produce the value that the node
 * returned last.
 */
class DurabilityDifferentialTest {
  private static final int SEEDS = PropertyTests.cases(400);
  private static final List<String> KEYS = List.of("x", "y");

  /** A transaction that reads one key and then writes one or both; its id is also its value. */
  private static final class Writer {
    long id;
    List<String> keys = List.of();
    String readKey = "";
    List<Long> found = List.of();
    Type outcome = Type.INFO;
    int begin;
    int end = Integer.MAX_VALUE;
  }

  private final List<Writer> writers = new ArrayList<>();
  private final Map<String, List<Long>> applied = new HashMap<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void agrees_with_trying_every_order(boolean isOfLists) {
    int valid = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      var random = new SplittableRandom(seed);
      Script script = run(random, isOfLists).heal();
      boolean isDurable = true;
      for (int read = 0; read < 8; read++) {
        String key = KEYS.get(read / 2 % 2);
        var state = new ArrayList<>(applied.get(key));
        if (!state.isEmpty() && random.nextInt(4) == 0) {
          state.remove(random.nextBoolean() ? state.size() - 1 : random.nextInt(state.size()));
        }
        script.ok(read % 2, r(key, value(state, isOfLists)));
        isDurable &= read < 4 || (isOfLists ? hasAll(key, state) : canBeLast(key, state));
      }
      History history = script.history();
      var level = Isolation.READ_COMMITTED;
      var checker =
          isOfLists ? IsolationCheckers.appends(level) : IsolationCheckers.registers(level);
      Verdict verdict = Objects.requireNonNull(checker.check(history).parts().get("durable"));

      assertThat(verdict.validity())
          .as("seed %d: %s\n%s", seed, verdict.anomalies(), history)
          .isEqualTo(isDurable ? Validity.VALID : Validity.INVALID);
      valid += isDurable ? 1 : 0;
    }
    assertThat(valid).isBetween(SEEDS / 5, SEEDS - SEEDS / 5);
  }

  /** Runs five overlapping transactions, each of which takes effect when it ends, if at all. */
  private Script run(SplittableRandom random, boolean isOfLists) {
    writers.clear();
    KEYS.forEach(key -> applied.put(key, new ArrayList<>()));
    var script = new Script();
    var open = new ArrayList<Writer>();
    for (int step = 0; writers.size() < 5 || !open.isEmpty(); step++) {
      if (writers.size() < 5 && (open.isEmpty() || random.nextBoolean())) {
        var writer = new Writer();
        writer.id = writers.size() + 2L;
        writer.keys = random.nextBoolean() ? KEYS : List.of(KEYS.get(random.nextInt(2)));
        writer.readKey = KEYS.get(random.nextInt(2));
        writer.begin = step;
        writers.add(writer);
        open.add(writer);
        script.invoke((int) writer.id, steps(writer, isOfLists));
      } else {
        Writer writer = open.remove(random.nextInt(open.size()));
        complete(writer, step, random);
        script.event((int) writer.id, writer.outcome, "txn", steps(writer, isOfLists));
      }
    }
    if (!isOfLists) {
      writers.forEach(
          one -> one.found = one.found.stream().skip(Math.max(0, one.found.size() - 1)).toList());
    }
    for (Writer reader : writers) {
      writers.stream()
          .filter(one -> reader.found.contains(one.id))
          .forEach(one -> one.end = Math.min(one.end, reader.end));
    }
    return script;
  }

  private void complete(Writer writer, int step, SplittableRandom random) {
    writer.outcome =
        List.of(Type.OK, Type.OK, Type.OK, Type.INFO, Type.FAIL).get(random.nextInt(5));
    if (writer.outcome == Type.OK) {
      writer.end = step;
      writer.found = List.copyOf(applied.get(writer.readKey));
    }
    if (writer.outcome == Type.OK || writer.outcome == Type.INFO && random.nextBoolean()) {
      writer.keys.forEach(key -> applied.get(key).add(writer.id));
    }
  }

  private static List<List<Object>> steps(Writer writer, boolean isOfLists) {
    var steps = new ArrayList<>(List.of(r(writer.readKey, value(writer.found, isOfLists))));
    writer.keys.forEach(key -> steps.add(isOfLists ? append(key, writer.id) : w(key, writer.id)));
    return steps;
  }

  private static @Nullable Object value(List<Long> state, boolean isOfLists) {
    return state.isEmpty() ? null : isOfLists ? state : state.get(state.size() - 1);
  }

  /** Returns the writers of a key that were acknowledged or read. */
  private List<Writer> committed(String key) {
    return writers.stream()
        .filter(one -> one.keys.contains(key) && one.end < Integer.MAX_VALUE)
        .toList();
  }

  private boolean hasAll(String key, List<Long> state) {
    return committed(key).stream().allMatch(one -> state.contains(one.id));
  }

  private boolean canBeLast(String key, List<Long> state) {
    var all = new ArrayList<>(committed(key));
    Object value = value(state, false);
    writers.stream()
        .filter(one -> Objects.equals(one.id, value) && !all.contains(one))
        .forEach(all::add);
    return endsWith(key, all, null, value);
  }

  private static boolean endsWith(
      String key, List<Writer> left, @Nullable Long held, @Nullable Object wanted) {
    for (Writer next : left) {
      var rest = left.stream().filter(one -> one != next).toList();
      boolean isTooEarly =
          rest.stream()
              .anyMatch(one ->
                  one.end < next.begin || next.readKey.equals(key) && next.found.contains(one.id));
      if (!isTooEarly && endsWith(key, rest, next.id, wanted)) {
        return true;
      }
    }
    return left.isEmpty() && Objects.equals(held, wanted);
  }
}
