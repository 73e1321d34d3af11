package dev.ordeal.checkers.vocabulary;

import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.history.History;
import dev.ordeal.history.Notation;
import dev.ordeal.history.Op;
import dev.ordeal.history.Op.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds operations that a client recorded as {@code ok} although their result suggests another
 * meaning, such as an {@code acquire} that returned 0. Checkers ignore these results, so a
 * violation that depends on such an operation may be the client's mistake. A single result proves
 * nothing, because 0 may be an offset or an exit status. It is therefore compared with the other
 * results of the same function.
 */
record AmbiguousResults(Vocabulary vocabulary, History history) {
  private static final Set<String> LOCKING = Set.of("acquire", "release");
  private static final Set<String> YES = Set.of("1", "true", "ok", "yes");
  private static final Set<String> NO = Set.of("0", "-1", "no");

  /** Returns why a witness may rest on a misinterpreted result. */
  Optional<Misunderstanding> in(List<Op> witness) {
    List<Op> oks =
        witness.stream()
            .filter(op -> op.type() == Type.OK && !op.isNemesis() && op.index() >= 0)
            .toList();
    return vocabulary.functions().stream()
        .flatMap(f -> vocabulary.words(f).stream())
        .filter(word -> word.answer().holds() == Holds.NOTHING)
        .flatMap(word -> rejection(word, oks).or(() -> chosenByServer(word, oks)).stream())
        .findFirst();
  }

  /** If an operation has only two results, such as 1 and 0, one of them probably means failure. */
  private Optional<Misunderstanding> rejection(Word word, List<Op> witness) {
    boolean isLocking = LOCKING.contains(word.f());
    var shown =
        witness.stream().filter(op -> op.f().equals(word.f())).map(op -> said(op.index())).toList();
    boolean isAtStake =
        isLocking
            ? !shown.isEmpty()
            : word.input().holds() == Holds.VALUE
                && shown.stream().anyMatch(said -> NO.contains(result(word, said)));
    if (!isAtStake || !isAcknowledgement(word, shown.get(0))) {
      return Optional.empty();
    }
    var results =
        oks(word).map(said -> result(word, said)).filter(text -> !text.isEmpty()).toList();
    var distinct = new HashSet<>(results);
    boolean hasYes = distinct.removeAll(YES);
    String no = distinct.size() == 1 ? distinct.iterator().next() : "";
    boolean isNo =
        isLocking ? NO.contains(no) || no.equals("nil") : NO.contains(no) && results.size() > 2;
    if (!hasYes || !isNo) {
      return Optional.empty();
    }
    String because =
        ("some %s operations are recorded as ok although the system answered %s, which looks like a"
                + " rejection")
            .formatted(word.f(), no);
    int times = (int) results.stream().filter(no::equals).count();
    return Optional.of(
        new Misunderstanding(
            word.f(),
            times,
            because,
            "ok means that the operation took effect; if it did not, record it as fail"));
  }

  /** A result that could be replaced by {@code true} carries no data, unlike a fencing token. */
  private static boolean isAcknowledgement(Word word, Utterance said) {
    return !(word.hear(new Utterance(said.process(), said.f(), said.input(), true, true))
        instanceof Word.Unclear);
  }

  /**
   * Returns a result in lower case, unwrapping a map with one entry; empty if it repeats the input.
   */
  private static String result(Word word, Utterance said) {
    Object result = inner(word, said.output());
    if (result != null && result.equals(inner(word, said.input()))) {
      return "";
    }
    if (result instanceof Map<?, ?> map && map.size() == 1) {
      result = map.values().iterator().next();
    }
    return result == null ? "nil" : result.toString().toLowerCase(Locale.ROOT);
  }

  /**
   * Finds a write without input whose result is read later, which means that the server chose the
   * value.
   */
  private Optional<Misunderstanding> chosenByServer(Word word, List<Op> witness) {
    if (word.input().holds() != Holds.VALUE) {
      return Optional.empty();
    }
    var found = new HashSet<@Nullable Object>();
    witness.forEach(
        op ->
            vocabulary
                .words(op.f())
                .forEach(reader -> found.addAll(reader.found(said(op.index())))));
    return oks(word)
        .filter(said -> inner(word, said.input()) == null)
        .flatMap(said -> unwrapped(inner(word, said.output())))
        .filter(found::contains)
        .filter(value -> oks(word).noneMatch(said -> word.written(said).contains(value)))
        .findFirst()
        .map(
            value ->
                new Misunderstanding(
                    word.f(),
                    1,
                    ("a %s operation has no input, and its result %s is later read as the value")
                        .formatted(word.f(), Notation.value(value)),
                    "put the value that the server chose into the invocation, or let the client"
                        + " choose it"));
  }

  private static Stream<Object> unwrapped(@Nullable Object result) {
    return result instanceof Map<?, ?> map
        ? Stream.<Object>concat(Stream.of(map), map.values().stream().filter(Objects::nonNull))
        : Stream.ofNullable(result);
  }

  private static @Nullable Object inner(Word word, @Nullable Object value) {
    return word.isKeyed() && value instanceof List<?> pair && pair.size() == 2
        ? pair.get(1)
        : value;
  }

  private Stream<Utterance> oks(Word word) {
    return IntStream.range(0, history.size())
        .filter(at -> history.type(at) == Type.OK && history.process(at) != Op.NEMESIS)
        .filter(at -> history.f(at).equals(word.f()))
        .mapToObj(this::said);
  }

  private Utterance said(int completion) {
    return Utterance.at(history, history.partner(completion));
  }
}
