package dev.ordeal.results.cli;

import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import dev.ordeal.results.StoredRun;
import dev.ordeal.results.run.Conclusion;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operations that {@code history --key} selects. Only the key function of a custom model
 * knows where its keys are, so a key that a verdict names is located in that verdict's witness.
 */
final class KeySelection {
  private KeySelection() {}

  /** Returns a test of invocations, or empty if no operation has the key. */
  static Optional<IntPredicate> of(String pasted, StoredRun run, History history) {
    String key = pasted.strip().replaceFirst("^key ", "").replaceFirst(":$", "");
    List<Op> witness =
        run.conclusion().flatMap(Conclusion::verdict).stream()
            .flatMap(verdict -> verdict.anomalies().stream())
            .filter(anomaly -> anomaly.because().startsWith("key " + key + ": "))
            .flatMap(anomaly -> anomaly.witness().stream())
            .filter(op ->
                op.type() == Op.Type.INVOKE
                    && !op.isNemesis()
                    && op.index() >= 0
                    && op.index() < history.size())
            .toList();
    var inputs = witness.stream().map(Op::value).collect(Collectors.toCollection(HashSet::new));
    IntPredicate isClient = at -> history.process(at) != Op.NEMESIS;
    Stream<IntPredicate> widening =
        Stream.of(
            at ->
                OperationKeys.of(history, at).contains(pasted)
                    || OperationKeys.of(history, at).contains(key),
            isClient.and(at -> has(history.value(at), key)),
            isClient.and(at -> inputs.contains(history.value(at))));
    return widening
        .filter(test -> witness.stream().allMatch(op -> test.test(op.index())))
        .filter(test -> history.invocations().anyMatch(test))
        .findFirst();
  }

  /** Returns whether a value, or any part of it, is printed as a text. */
  private static boolean has(@Nullable Object value, String text) {
    Collection<?> parts =
        value instanceof Map<?, ?> map
            ? map.values()
            : value instanceof List<?> list ? list : List.of();
    return value != null
        && (value.toString().equals(text)
            || Notation.value(value).equals(text)
            || parts.stream().anyMatch(part -> has(part, text)));
  }
}
