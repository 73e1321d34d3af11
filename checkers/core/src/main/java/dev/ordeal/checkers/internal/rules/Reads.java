package dev.ordeal.checkers.internal.rules;

import dev.ordeal.checkers.internal.thresholds.Thresholds;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import dev.ordeal.checkers.vocabulary.internal.VocabularySignatures;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.internal.Assumption;
import dev.ordeal.history.formats.internal.Signatures;
import dev.ordeal.history.formats.internal.Signatures.Role;
import dev.ordeal.history.formats.internal.mapping.Translations;
import dev.ordeal.history.formats.internal.mapping.Words;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The successful reads of an imported history, without which a verdict shows little. */
public record Reads(Vocabulary vocabulary, History history, Signatures functions) {

  /** Matches numbers, ids and booleans, in which a part may only look like a status. */
  private static final Pattern DATA = Pattern.compile("[\\p{XDigit}\\W]*|false");

  public Reads(Vocabulary vocabulary, History history) {
    this(vocabulary, history, new VocabularySignatures(vocabulary));
  }

  private boolean isRead(String f) {
    return functions.role(f) == Role.READ;
  }

  /** Returns whether the checker can read, and no read or transaction with one has succeeded. */
  public boolean areMissing() {
    return vocabulary.functions().stream().anyMatch(f -> f.equals("txn") || isRead(f))
        && history.stream().filter(op -> op.type() == Op.Type.OK).noneMatch(this::observes);
  }

  /** Returns whether an op is a read, or a transaction with one. */
  public boolean observes(Op op) {
    return isRead(op.f()) || hasRead(op.value());
  }

  private static boolean hasRead(@Nullable Object steps) {
    return steps instanceof List<?> all
        && all.stream()
            .anyMatch(step ->
                step instanceof List<?> parts
                    && !parts.isEmpty()
                    && ("" + parts.get(0)).matches("r|read|get|poll"));
  }

  /** Returns whether the reads have many results, none of which any operation has as its input. */
  boolean areUnrelated() {
    var results = new HashSet<Object>();
    var inputs = new HashSet<Object>();
    for (Op op : history) {
      boolean isRead = isRead(op.f());
      if (op.type() == (isRead ? Op.Type.OK : Op.Type.INVOKE)) {
        last(op.value()).ifPresent(isRead ? results::add : inputs::add);
      }
    }
    return vocabulary.functions().stream().anyMatch(f -> functions.role(f) == Role.WRITE)
        && results.size() >= Thresholds.UNRELATED_RESULTS
        && Collections.disjoint(results, inputs);
  }

  /** Returns the assumption that no result is a status, if one that no client wrote sounds so. */
  Optional<Assumption> noStatus() {
    BitSet statuses =
        unwritten(
            f -> true,
            result -> !DATA.matcher(result).matches() && Words.Outcome.isNegative(result));
    return statuses.stream()
        .mapToObj(history::get)
        .findFirst()
        .map(op ->
            Assumption.ofOutcomes(
                history,
                statuses,
                "the results that sound like errors are data. If not, translate them to nil,"
                    + " fail or info, as in "
                    + option(op, "TYPE")));
  }

  /** Returns the assumption that no value such as -1 stands for nil, if no read returned nil. */
  Optional<Assumption> noSentinel() {
    BitSet sentinels =
        unwritten(this::isRead, Set.of("0", "-1", "-", "", "N/A", "n/a", "NA")::contains);
    Supplier<Stream<History>> withNil =
        () -> {
          var changed = History.builder();
          history.forEach(op -> changed.add(sentinels.get(op.index()) ? op.withValue(null) : op));
          return Stream.of(changed.build());
        };
    return sentinels.stream()
        .mapToObj(history::get)
        .findFirst()
        .filter(any -> !results().contains(Optional.empty()))
        .map(op ->
            new Assumption(
                withNil,
                "no read returned nil, and the history is valid with "
                    + option(op, "nil")
                    + ": if that is what the value means, use it, and otherwise"
                    + " --initial=nil"));
  }

  private static String option(Op op, String type) {
    return Translations.option(op.f() + ".", last(op.value()).orElse(""), type);
  }

  /** Returns the positions of the results that pass a test, and that no update has in its input. */
  private BitSet unwritten(Predicate<String> function, Predicate<String> test) {
    var written = new HashSet<Object>();
    history
        .invocations()
        .filter(at -> !isRead(history.f(at)))
        .forEach(at -> last(history.value(at)).ifPresent(written::add));
    var positions = new BitSet();
    for (int at = 0; at < history.size(); at++) {
      positions.set(
          at,
          history.type(at) == Op.Type.OK
              && function.test(history.f(at))
              && !history.f(at).equals("txn")
              && last(history.value(at))
                  .filter(one -> !written.contains(one) && test.test("" + one))
                  .isPresent());
    }
    return positions;
  }

  /** Returns whether some read returned 0, and none returned nil. */
  boolean showZeroButNoNil() {
    var results = results();
    return results.contains(Optional.of("0")) && !results.contains(Optional.empty());
  }

  private Set<Optional<Object>> results() {
    return history.stream()
        .filter(op -> op.type() == Op.Type.OK && isRead(op.f()))
        .map(op -> last(op.value()))
        .collect(Collectors.toSet());
  }

  /**
   * Returns the last scalar in a value, which is the data if the others are a key or a condition.
   */
  private static Optional<Object> last(@Nullable Object value) {
    List<?> items =
        value instanceof Map<?, ?> map
            ? new ArrayList<>(map.values())
            : value instanceof List<?> list ? list : null;
    return items == null
        ? Optional.ofNullable(value).map(Object::toString)
        : items.isEmpty() ? Optional.empty() : last(items.get(items.size() - 1));
  }
}
