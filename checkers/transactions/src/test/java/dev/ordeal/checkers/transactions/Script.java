package dev.ordeal.checkers.transactions;

import dev.ordeal.checkers.internal.events.FinalHeal;
import dev.ordeal.checkers.internal.events.RunEvent.HealAll;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryBuilder;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds a transaction history for tests, with one event per millisecond. Even-numbered processes
 * use node n1, and odd-numbered ones use n2.
 */
final class Script {
  private final HistoryBuilder builder = History.builder();
  private long time;
  private int retired = 100;

  static List<Object> r(String key, @Nullable Object value) {
    return Arrays.asList("r", key, value);
  }

  static List<Object> w(String key, @Nullable Object value) {
    return Arrays.asList("w", key, value);
  }

  static List<Object> append(String key, long element) {
    return List.of("append", key, element);
  }

  Script event(int process, Type type, String f, @Nullable Object value) {
    time += 1_000_000;
    builder.add(new Op(Op.UNPLACED, time, process, type, f, value, null));
    return this;
  }

  Script invoke(int process, List<? extends List<?>> steps) {
    var input =
        steps.stream()
            .map(step -> step.get(0).equals("r") ? Arrays.asList("r", step.get(1), null) : step)
            .toList();
    return event(process, Type.INVOKE, "txn", input);
  }

  Script ok(int process, List<?>... steps) {
    return invoke(process, List.of(steps)).event(process, Type.OK, "txn", List.of(steps));
  }

  Script ended(Type outcome, List<?>... steps) {
    return invoke(++retired, List.of(steps)).event(retired, outcome, "txn", List.of(steps));
  }

  Script call(
      int process, String f, @Nullable Object input, Type outcome, @Nullable Object result) {
    return event(process, Type.INVOKE, f, input).event(process, outcome, f, result);
  }

  Script fault(String f) {
    return call(Op.NEMESIS, f, null, Type.INFO, null);
  }

  Script heal() {
    var input =
        new HealAll(Optional.of(new FinalHeal(List.of("n1", "n2"), Duration.ofSeconds(20))))
            .value();
    return call(Op.NEMESIS, "heal", input, Type.INFO, null);
  }

  Script later(Duration pause) {
    time += pause.toNanos();
    return this;
  }

  History history() {
    return builder.build();
  }
}
