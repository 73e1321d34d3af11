package dev.ordeal.history.formats.internal.mapping;

import dev.ordeal.history.formats.internal.syntax.Cells;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the {@code --type} option that applies to a value. */
public final class Translations {
  private final Set<String> words;

  /** The words by their function, which may be empty, and their typed value. */
  private final Map<List<@Nullable Object>, String> typed = new HashMap<>();

  /** The words that have a star, the longest first. */
  private final Map<String, Pattern> patterns =
      new TreeMap<>(
          Comparator.comparingInt((String word) -> -word.length()).thenComparing(word -> word));

  public Translations(Set<String> words) {
    this.words = words;
    for (String word : new TreeSet<>(words)) {
      int dot = word.indexOf('.');
      typed.put(Arrays.asList("", Cells.ofOption(word)), word);
      if (dot > 0) {
        typed.put(
            Arrays.asList(word.substring(0, dot), Cells.ofOption(word.substring(dot + 1))), word);
      }
      if (word.contains("*")) {
        patterns.put(
            word, Pattern.compile(Pattern.quote(word).replace("*", "\\E.*\\Q"), Pattern.DOTALL));
      }
    }
  }

  /**
   * Returns the word of the option that matches a value of a function, or null.
   *
   * @param isWord whether an option also applies if it does not name the function
   */
  public @Nullable String word(@Nullable Object value, String f, boolean isWord) {
    String text = Objects.toString(value, "");
    String ofFunction = f + "." + text;
    String word = words.contains(ofFunction) ? ofFunction : typed.get(Arrays.asList(f, value));
    if (word != null || !isWord) {
      return word;
    }
    word = words.contains(text) ? text : typed.get(Arrays.asList("", value));
    for (var pattern : patterns.entrySet()) {
      if (word == null
          && Outcomes.standard(text) == null
          && Stream.of(ofFunction, text).anyMatch(pattern.getValue().asMatchPredicate())) {
        word = pattern.getKey();
      }
    }
    return word == null && name(value) != value ? word(name(value), f, true) : word;
  }

  /** Returns the name of an error such as {@code [:name "details"]}, or else the whole error. */
  static @Nullable Object name(@Nullable Object error) {
    return error instanceof List<?> items
            && !items.isEmpty()
            && items.get(0) instanceof String name
            && !name.equals("unknown")
        ? name
        : error;
  }

  /** Returns an option that matches a value. Of a long text, it has only the beginning. */
  public static String option(String prefix, @Nullable Object value, String type) {
    String text = Objects.toString(name(value), "").replaceFirst("(?s)((?<=.{150}).|\\R).*", "*");
    return "--type " + FieldMapping.quoted(prefix + text + "=" + type);
  }
}
