package dev.ordeal.history.formats.internal.advice;

import static dev.ordeal.history.formats.internal.advice.Sample.values;

import dev.ordeal.history.formats.internal.mapping.FieldMapping;
import dev.ordeal.history.formats.internal.mapping.Translations;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The values of a file that the user must translate to outcomes. This class is mutable. */
final class UnclearValues {
  private static final String LEGEND =
      """
      Say what these values mean. TYPE is invoke, ok, fail (no effect), info (indeterminate, as an
      error is by default), or the result nil, true or false. FUNCTION.VALUE selects one function,
      and * is any text\
      """;
  private final Translations translations;

  /** The option for each value, with the functions that have it. */
  private final Map<String, Set<String>> open = new LinkedHashMap<>();

  UnclearValues(Translations translations) {
    this.translations = translations;
  }

  /**
   * Adds the unclear values of a field in the records of a function, unless they are translated.
   */
  void add(
      String f,
      List<Map<String, Object>> records,
      String field,
      String prefix,
      Predicate<Object> isUnclear) {
    var alike = new HashMap<Object, Integer>();
    for (Object value : values(records, field)) {
      // Messages that differ only in their numbers must leave room for the others.
      Object shape = value instanceof String text ? text.replaceAll("[0-9]+", "") : value;
      if (isUnclear.test(value)
          && translations.word(value, f, true) == null
          && alike.merge(shape, 1, Integer::sum) <= Proposal.MOST_LINES / 6) {
        String line = Translations.option(prefix, value, "TYPE") + ", the " + field + " of ";
        open.computeIfAbsent(line, any -> new LinkedHashSet<>()).add(f);
      }
    }
  }

  String text() {
    return Proposal.section(
        LEGEND,
        open.entrySet().stream()
            .map(one -> "- " + one.getKey() + FieldMapping.names(one.getValue().stream())));
  }
}
