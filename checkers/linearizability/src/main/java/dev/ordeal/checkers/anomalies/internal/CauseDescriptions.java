package dev.ordeal.checkers.anomalies.internal;

import dev.ordeal.checkers.Anomaly;
import dev.ordeal.checkers.anomalies.internal.ValueFlow.Item;
import dev.ordeal.history.FailureCause;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the causes of anomalies in words, and builds their witnesses. */
record CauseDescriptions(History history, LongFunction<String> clock) {
  private static final int VALUE_WIDTH = 40;

  /** The maximum number of causes in a witness. */
  private static final int SHOWN = 6;

  /** Returns an instance that prints times precisely enough to distinguish these operations. */
  static CauseDescriptions of(History history, List<Op> completions, List<Integer> causes) {
    var times =
        LongStream.concat(
            completions.stream().mapToLong(Op::time),
            causes.stream().limit(SHOWN).mapToLong(history::time));
    return new CauseDescriptions(history, Notation.apart(times));
  }

  static String value(@Nullable Object value) {
    String text = value == null ? "null" : Notation.value(value);
    return text.length() > VALUE_WIDTH ? text.substring(0, VALUE_WIDTH) + "..." : text;
  }

  /** Describes an observation, such as {@code p1 read 2 at 0.005s}. */
  String shows(Op completion, Item item) {
    String when = clock.apply(completion.time());
    boolean isOfKey = item.key() != null && !item.key().equals(item.value());
    String what = value(item.value()) + (isOfKey ? " of key " + value(item.key()) : "");
    boolean isWhole =
        completion.f().equals("read") && (isOfKey || !(completion.value() instanceof List));
    String verb = completion.f().equals("read") ? "contains" : "found";
    return isWhole
        ? "p%d read %s at %s".formatted(completion.process(), what, when)
        : "p%d's %s at %s %s %s".formatted(completion.process(), completion.f(), when, verb, what);
  }

  /** Describes an operation by its invocation, such as {@code p0's write at 0.003s}. */
  String operation(int invocation) {
    return "p%d's %s at %s"
        .formatted(
            history.process(invocation),
            history.f(invocation),
            clock.apply(history.time(invocation)));
  }

  /** Returns the hint for an operation that was recorded as failed but took effect. */
  String whyFailed(int invocation) {
    int end = history.partner(invocation);
    boolean isTimeout = end >= 0 && history.cause(end) == FailureCause.NO_RESPONSE;
    return isTimeout
        ? "; it timed out, so its client must record it as info"
        : "; if a failed operation may have taken effect, record it as info";
  }

  /** Returns why this operation is the most likely to have been applied twice; may be empty. */
  String whyRetried(int invocation) {
    return PossibleSources.isAcknowledged(history, invocation)
        ? ""
        : "; it is indeterminate, so it was probably retried";
  }

  /** Returns an anomaly that breaks at the last response, with its causes in the witness. */
  Anomaly anomaly(String name, String because, List<Op> completions, List<Integer> causes) {
    var ops =
        Stream.concat(
                completions.stream().map(completion -> history.partner(completion.index())),
                causes.stream().limit(SHOWN))
            .flatMapToInt(at -> IntStream.of(at, history.partner(at)))
            .filter(at -> at >= 0)
            .sorted()
            .distinct()
            .mapToObj(history::get)
            .toList();
    Op breaks = completions.stream().max(Comparator.comparingInt(Op::index)).orElseThrow();
    return new Anomaly(name, because, ops, List.of(), breaks);
  }
}
