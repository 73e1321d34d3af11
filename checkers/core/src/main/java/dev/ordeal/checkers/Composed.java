package dev.ordeal.checkers;

import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.internal.budget.Budget;
import dev.ordeal.checkers.internal.custom.Composite;
import dev.ordeal.checkers.internal.custom.CustomCode;
import dev.ordeal.checkers.internal.custom.Frames;
import dev.ordeal.checkers.vocabulary.Reading;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.history.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A checker that runs several checkers on one history. Each of them may support functions that the
 * others do not. The history's operations are therefore validated and converted only once, against
 * the combined declarations of all the checkers.
 */
final class Composed implements Checker, Composite<Checker>, CustomCode {
  private final Map<String, Checker> parts;
  private final Vocabulary vocabulary;

  private Composed(Map<String, Checker> parts, Vocabulary vocabulary) {
    this.parts = parts;
    this.vocabulary = vocabulary;
  }

  static Composed of(Map<String, ? extends Checker> parts) {
    if (parts.isEmpty()) {
      throw new IllegalArgumentException(
          "parts must not be empty, because a checker without parts would accept every history");
    }
    return new Composed(
        new LinkedHashMap<>(parts),
        parts.values().stream().map(Checker::vocabulary).reduce(Vocabulary::and).orElseThrow());
  }

  @Override
  public Vocabulary vocabulary() {
    return vocabulary;
  }

  @Override
  public Checker renaming(String from, String to) {
    return new Composed(parts, vocabulary.renaming(from, to));
  }

  @Override
  public Checker ignoring(String... fs) {
    return new Composed(parts, vocabulary.ignoring(fs));
  }

  @Override
  public Map<String, Checker> parts() {
    var alone = new LinkedHashMap<>(parts);
    alone.replaceAll((_, part) ->
        part instanceof Composed nested
            ? new Composed(nested.parts, vocabulary)
            : isPlain(part) ? part : new ReadingChecker(vocabulary, part));
    return alone;
  }

  @Override
  public boolean hasCustomCode() {
    return parts.values().stream().anyMatch(CustomCode::isIn);
  }

  @Override
  public Verdict check(History history) {
    return Checker.reading(vocabulary, this::judge).check(history);
  }

  /** If a part throws, so does the whole, unless another part has proved a violation. */
  @Override
  public Verdict judge(Reading reading) {
    var verdicts = new LinkedHashMap<String, Verdict>();
    Throwable first = null;
    for (var part : parts.entrySet()) {
      try {
        verdicts.put(part.getKey(), Budget.verdict(() -> judge(part.getValue(), reading)));
      } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError thrown) {
        first = first == null ? thrown : first;
        verdicts.put(
            part.getKey(),
            Verdict.unknown(
                Gap.Cause.CHECKER_DEFECT, Frames.failure("the checker " + part.getKey(), thrown)));
      }
    }
    Verdict whole = Verdict.compose(verdicts);
    if (whole.validity() != Validity.INVALID) {
      rethrow(first);
    }
    return whole;
  }

  private static Verdict judge(Checker part, Reading reading) {
    return Objects.requireNonNull(
        isPlain(part) ? part.check(reading.recorded()) : part.judge(reading),
        "the checker returned null instead of a verdict");
  }

  /** A checker that declares no vocabulary gets the history as it was recorded. */
  private static boolean isPlain(Checker part) {
    return part.vocabulary() == Vocabulary.ofEverything();
  }

  private static void rethrow(@Nullable Throwable thrown) {
    if (thrown instanceof RuntimeException exception) {
      throw exception;
    } else if (thrown instanceof Error error) {
      throw error;
    }
  }
}
