package dev.ordeal.history.formats.internal.advice;

import dev.ordeal.history.formats.internal.mapping.FieldVisitor;
import dev.ordeal.history.formats.internal.mapping.Meaning;
import dev.ordeal.history.formats.internal.mapping.Words;
import dev.ordeal.history.formats.internal.syntax.Tape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Flat records of a file for {@link Advice}: the first ones, and later ones that show a new value.
 * This class is mutable.
 */
public final class Sample {
  /** This many leading rows are consecutive in the file. */
  public static final int CONSECUTIVE = 100;

  private static final int MOST_ROWS = 2_000;
  private static final int MOST_TOKENS = 200_000;
  private static final int MOST_VALUES = 32;

  /** A nested map with such a field holds parts of an operation, and is no value. */
  private static final String PARTS =
      "key|k|value|val|v|op|operation|old|new|expected|err|status|code|message"
          + "|ok|found|client|thread|ms|ns|date|method|cmd|action|begin|t0";

  final List<Map<String, Object>> rows = new ArrayList<>();
  private final Map<String, Set<Object>> seen = new LinkedHashMap<>();
  private long tokens;

  /** Considers a record. After the first ones, that is only done if advice may be needed. */
  public void offer(Tape tape, int map, boolean isNeeded) {
    if (rows.size() >= (isNeeded ? MOST_ROWS : CONSECUTIVE) || tokens >= MOST_TOKENS) {
      return;
    }
    var row = new LinkedHashMap<String, Object>();
    FieldVisitor.walk(
        tape,
        map,
        "",
        (path, at) -> row.computeIfAbsent(path, any -> tape.object(at)) instanceof Map);
    boolean isNew = rows.size() < CONSECUTIVE;
    for (var field : row.entrySet()) {
      // A field of many values may still have a rare status word, which has no digits.
      boolean isWord =
          field.getValue() instanceof String text && text.chars().noneMatch(Character::isDigit);
      Set<Object> values = seen.computeIfAbsent(field.getKey(), any -> new HashSet<>());
      isNew |= values.size() < (isWord ? 2 : 1) * MOST_VALUES && values.add(field.getValue());
    }
    if (isNew) {
      rows.add(row);
      tokens += tape.next(map) - map;
    }
  }

  /** Returns the fields. A nested map is one field, unless it holds parts of an operation. */
  public List<String> names() {
    var envelopes = new HashSet<String>();
    for (String name : seen.keySet()) {
      if (!Words.has(Words.outer(name), "value|val|" + Words.ERROR)
          && (Meaning.ofField(Words.last(name)) != null || Words.has(Words.last(name), PARTS))) {
        Stream.iterate(Words.outer(name), path -> !path.isEmpty(), Words::outer)
            .forEach(envelopes::add);
      }
    }
    return seen.keySet().stream()
        .filter(name -> !envelopes.contains(name))
        .filter(
            name -> envelopes.contains(Words.outer(name)) || !seen.containsKey(Words.outer(name)))
        .limit(MOST_ROWS)
        .toList();
  }

  /** Returns the number of records in which a field has a value that passes a test. */
  long count(String field, Predicate<Object> test) {
    return rows.stream().map(row -> row.get(field)).filter(Objects::nonNull).filter(test).count();
  }

  /** Returns the distinct values of a field in some records. */
  static List<Object> values(List<Map<String, Object>> some, String field) {
    return some.stream().flatMap(row -> Stream.ofNullable(row.get(field))).distinct().toList();
  }
}
