package dev.ordeal.results.run;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.vocabulary.Vocabulary;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Maps the function names of a history to those that its checker expects. A run stores the mapping
 * in its options, so that its history can be rechecked.
 *
 * @param renamed maps a function name in the history to the checker's name for it
 * @param ignored the functions whose operations the checker ignores
 */
public record Wording(Map<String, String> renamed, Set<String> ignored) {
  private static final String RENAME = "rename ";
  private static final String IGNORE = "ignore ";

  /** Creates a mapping with order-preserving copies of its arguments. */
  public Wording {
    renamed = Collections.unmodifiableMap(new LinkedHashMap<>(renamed));
    ignored = Collections.unmodifiableSet(new LinkedHashSet<>(ignored));
  }

  /** Returns a mapping with the given renamed and ignored functions. */
  public static Wording of(Map<String, String> renamed, Collection<String> ignored) {
    return new Wording(renamed, new LinkedHashSet<>(ignored));
  }

  /** Returns the mapping that a checker's vocabulary already has. */
  public static Wording of(Vocabulary vocabulary) {
    return new Wording(vocabulary.renamed(), vocabulary.ignored());
  }

  /** Returns the mapping that is stored in the options of a run. */
  public static Wording among(Map<String, String> options) {
    var renamed = new LinkedHashMap<String, String>();
    var ignored = new LinkedHashSet<String>();
    options.forEach(
        (option, value) -> {
          if (option.startsWith(RENAME)) {
            renamed.put(option.substring(RENAME.length()), value);
          } else if (option.startsWith(IGNORE)) {
            ignored.add(option.substring(IGNORE.length()));
          }
        });
    return new Wording(renamed, ignored);
  }

  /** Returns this mapping as options of a run. */
  public Map<String, String> options() {
    var options = new LinkedHashMap<String, String>();
    renamed.forEach((from, to) -> options.put(RENAME + from, to));
    ignored.forEach(f -> options.put(IGNORE + f, "yes"));
    return options;
  }

  /** Returns a checker that applies this mapping and then delegates to the given checker. */
  public Checker on(Checker checker) {
    Checker told = checker;
    for (var name : renamed.entrySet()) {
      told = told.renaming(name.getKey(), name.getValue());
    }
    return ignored.isEmpty() ? told : told.ignoring(ignored.toArray(String[]::new));
  }
}
