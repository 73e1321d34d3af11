package dev.ordeal.results.run.internal;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Translates the operation names in a history, such as {@code get}, to the names that the checker
 * expects, such as {@code read}. It also lists the operations that the checker must ignore. The
 * translation is stored with the options of a run, so that the run's history can be checked again
 * later.
 *
 * @param renamed maps a function name in the history to the checker's name for it
 * @param ignored the functions whose operations the checker ignores
 */
public record Wording(Map<String, String> renamed, Set<String> ignored) {
  private static final String RENAME = "rename ";
  private static final String IGNORE = "ignore ";

  /** Copies the renamed and the ignored operation names, preserving their iteration order. */
  public Wording {
    renamed = Collections.unmodifiableMap(new LinkedHashMap<>(renamed));
    ignored = Collections.unmodifiableSet(new LinkedHashSet<>(ignored));
  }

  /**
   * Returns a translation of operation names for a checker. {@code renamed} maps names in the
   * history to the checker's names, and {@code ignored} lists the operations that the checker
   * skips.
   */
  public static Wording of(Map<String, String> renamed, Collection<String> ignored) {
    return new Wording(renamed, new LinkedHashSet<>(ignored));
  }

  /**
   * Returns the operation names that a checker is already configured to rename or to ignore, taken
   * from its {@code Vocabulary}.
   */
  public static Wording of(Vocabulary vocabulary) {
    return new Wording(vocabulary.renamed(), vocabulary.ignored());
  }

  /**
   * Reads from the stored options of a run which operation names were renamed or ignored for its
   * checker. These are the options whose keys begin with {@code rename} or {@code ignore}.
   */
  public static Wording among(Map<String, String> options) {
    var renamed = new LinkedHashMap<String, String>();
    var ignored = new LinkedHashSet<String>();
    options.forEach((option, value) -> {
      if (option.startsWith(RENAME)) {
        renamed.put(option.substring(RENAME.length()), value);
      } else if (option.startsWith(IGNORE)) {
        ignored.add(option.substring(IGNORE.length()));
      }
    });
    return new Wording(renamed, ignored);
  }

  /**
   * Returns the renamed and ignored operation names as key-value options, to be stored with a run.
   */
  public Map<String, String> options() {
    var options = new LinkedHashMap<String, String>();
    renamed.forEach((from, to) -> options.put(RENAME + from, to));
    ignored.forEach(f -> options.put(IGNORE + f, "yes"));
    return options;
  }

  /**
   * Returns a checker that first renames or drops a history's operations as this record specifies,
   * and then delegates to the given checker.
   */
  public Checker on(Checker checker) {
    Checker adapted = checker;
    for (var name : renamed.entrySet()) {
      adapted = adapted.renaming(name.getKey(), name.getValue());
    }
    return ignored.isEmpty() ? adapted : adapted.ignoring(ignored.toArray(String[]::new));
  }
}
