package dev.ordeal.checkers.logs;

import dev.ordeal.checkers.logs.internal.LogSteps;
import dev.ordeal.checkers.vocabulary.Form;
import dev.ordeal.checkers.vocabulary.Shape;
import dev.ordeal.checkers.vocabulary.Shape.Holds;
import dev.ordeal.checkers.vocabulary.Shapes;
import dev.ordeal.checkers.vocabulary.Utterance;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.Word;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The formats of the operations that {@link LogCheckers} lists. */
final class LogVocabulary {
  private static final Shape STEPS =
      new Shape(
          "a list of steps [send key value] or [poll]",
          (value, operation) -> LogSteps.of(value).isWellFormed() ? Form.THIS : Form.UNREADABLE);

  private static final Shape RESULTS =
      new Shape(
          "the requested steps, as [send key [offset value]] or [poll {key [[offset value] ..]}]",
          LogVocabulary::result);

  private static final Shape KEYS =
      Shapes.of("a list of keys", Holds.NOTHING, value -> value == null || areKeys(value));

  private static final Shape OFFSETS =
      Shapes.of("{key offset}", Holds.NOTHING, value -> value == null || areOffsets(value));

  private static final Shape STARTS =
      Shapes.of(
          "{key offset} or a list of keys",
          Holds.NOTHING,
          value -> value == null || areKeys(value) || areOffsets(value));

  private LogVocabulary() {}

  static Vocabulary named(String name) {
    return ImportTraits.withProcesses(
        Vocabulary.of(
                name,
                new Word("send", STEPS, RESULTS),
                new Word("poll", STEPS, RESULTS),
                new Word("txn", STEPS, RESULTS),
                new Word("seek", STARTS, Shapes.DONE),
                new Word("assign", KEYS, Shapes.DONE),
                new Word("subscribe", KEYS, Shapes.DONE),
                new Word("commit", OFFSETS, Shapes.DONE),
                new Word("committed", KEYS, OFFSETS))
            .besides("crash", "debug-topic-partitions"));
  }

  private static Form result(@Nullable Object result, Utterance operation) {
    var done = LogSteps.of(result);
    var requested = LogSteps.of(operation.input());
    if (!done.isWellFormed()) {
      return Form.unreadable(
          "each offset must be a whole number, and each polled record needs one. In a file with"
              + " one row for each record, name that field offset");
    } else if (done.results() < requested.polls()) {
      // Taking it for an empty poll would make the next one skip its records.
      return Form.unreadable(
          "this poll has no result: record {} for an empty one. If the run folder has a"
              + " history.txt with the results, check that file");
    }
    return matches(done, requested.sends()) ? Form.THIS : Form.UNREADABLE;
  }

  private static boolean matches(LogSteps done, List<LogSteps.Send> requested) {
    return done.sends().size() == requested.size()
        && IntStream.range(0, requested.size())
            .allMatch(i ->
                requested.get(i).key().equals(done.sends().get(i).key())
                    && requested.get(i).value().equals(done.sends().get(i).value()));
  }

  private static boolean areKeys(Object value) {
    return value instanceof List<?> keys && keys.stream().allMatch(LogSteps::isKey);
  }

  private static boolean areOffsets(Object value) {
    return value instanceof Map<?, ?> map
        && map.values().stream().allMatch(one -> one == null || LogSteps.offset(one) != null);
  }
}
