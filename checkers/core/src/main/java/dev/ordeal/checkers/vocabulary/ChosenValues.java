package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import dev.ordeal.history.internal.Notation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects writes whose value the server chose, such as an {@code add} without input that returns
 * the new ID. Checkers take the written value from the invocation, so they would report a read of
 * that ID as a read of a value that was never written.
 */
record ChosenValues(Vocabulary vocabulary, History history) {
  private static final String HINT =
      "put the value that the server chose into the invocation, or let the client choose it";

  /** Returns a problem if a witness read a value that the server may have chosen. */
  Optional<Misunderstanding> in(List<Op> witness) {
    List<Word> writes =
        vocabulary.functions().stream()
            .flatMap(f -> vocabulary.words(f).stream())
            .filter(word -> word.input().holds() == Holds.VALUE && word.isAcknowledged())
            .toList();
    Set<@Nullable Object> unwritten = writes.isEmpty() ? Set.of() : unwritten(witness);
    return writes.stream()
        .filter(word -> !unwritten.isEmpty())
        .flatMap(word -> returned(word, unwritten).or(() -> unknown(word)).stream())
        .findFirst();
  }

  /** Returns the values that a witness read and that no invocation has as its input. */
  private Set<@Nullable Object> unwritten(List<Op> witness) {
    var unwritten = new HashSet<@Nullable Object>();
    for (Op op : witness) {
      if (op.type() == Type.OK && !op.isNemesis() && op.index() >= 0) {
        Utterance operation = Utterance.at(history, history.partner(op.index()));
        vocabulary.words(op.f()).forEach(word -> unwritten.addAll(word.found(operation)));
      }
    }
    for (int at = 0; at < history.size() && !unwritten.isEmpty(); at++) {
      if (isInvocation(at)) {
        for (Word word : vocabulary.words(history.f(at))) {
          word.written(Utterance.at(history, at)).forEach(unwritten::remove);
        }
      }
    }
    return unwritten;
  }

  /** Finds a write of nothing, or of a document that the server completes, by its result. */
  private Optional<Misunderstanding> returned(Word word, Set<@Nullable Object> unwritten) {
    return calls(word)
        .filter(operation -> isIncomplete(word.inner(operation.input())))
        .flatMap(operation -> unwrapped(word.inner(operation.output())))
        .filter(unwritten::contains)
        .findFirst()
        .map(value ->
            "%s is read, which no client wrote but one %s returned, as if the server chose it"
                .formatted(Notation.value(value), word.f()))
        .map(because -> new Misunderstanding(word.f(), 1, because, HINT));
  }

  /** If no write has an input, an indeterminate one may have written any value. */
  private Optional<Misunderstanding> unknown(Word word) {
    boolean isUnknown =
        calls(word).allMatch(operation -> word.inner(operation.input()) == null)
            && calls(word).anyMatch(operation -> word.inner(operation.output()) == null);
    String because =
        "no %s has an input, and one has no result either, so the written values are unknown";
    return isUnknown
        ? Optional.of(new Misunderstanding(word.f(), 1, because.formatted(word.f()), HINT))
        : Optional.empty();
  }

  private static boolean isIncomplete(@Nullable Object input) {
    return input == null || input instanceof Map;
  }

  private static Stream<Object> unwrapped(@Nullable Object result) {
    return result instanceof Map<?, ?> map
        ? Stream.<Object>concat(Stream.of(map), map.values().stream().filter(Objects::nonNull))
        : Stream.ofNullable(result);
  }

  /** Returns the operations of a function that may have taken effect. */
  private Stream<Utterance> calls(Word word) {
    return IntStream.range(0, history.size())
        .filter(at -> isInvocation(at) && history.f(at).equals(word.f()))
        .filter(at -> history.outcome(at) != Type.FAIL)
        .mapToObj(at -> Utterance.at(history, at));
  }

  private boolean isInvocation(int at) {
    return history.type(at) == Type.INVOKE && history.process(at) != Op.NEMESIS;
  }
}
