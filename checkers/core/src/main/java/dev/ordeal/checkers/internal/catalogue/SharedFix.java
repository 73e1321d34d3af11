package dev.ordeal.checkers.internal.catalogue;

import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fix that applies to several anomalies, as {@code shared-fixes.txt} lists it. The fix of an
 * anomaly refers to it by its title in square brackets.
 *
 * @param title a short imperative, such as {@code Deduplicate retries}
 * @param text the explanation, as Markdown
 */
public record SharedFix(String title, String text) {
  /** All shared fixes, in the order of the file. */
  public static final List<SharedFix> ALL =
      AnomalyCatalogue.lines("shared-fixes.txt").stream()
          .map(line -> line.split(" \\| ", 2))
          .map(cells -> new SharedFix(cells[0], cells[1]))
          .toList();

  private static final Pattern REFERENCE = Pattern.compile("\\[([^]]+)]");

  /** Returns the shared fixes to which the fix of an anomaly refers. */
  public static List<SharedFix> in(String fix) {
    return REFERENCE.matcher(fix).results().map(one -> titled(one.group(1))).distinct().toList();
  }

  /**
   * Returns the fix of an anomaly with each reference replaced.
   *
   * @param replacement receives the words in the brackets, and the shared fix that they name
   */
  public static String replaceIn(String fix, BiFunction<String, SharedFix, String> replacement) {
    return REFERENCE
        .matcher(fix)
        .replaceAll(
            one -> Matcher.quoteReplacement(replacement.apply(one.group(1), titled(one.group(1)))));
  }

  private static SharedFix titled(String title) {
    return ALL.stream()
        .filter(one -> one.title.equalsIgnoreCase(title))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no shared fix has the title " + title));
  }
}
