package dev.ordeal.history.formats;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The row of a table that names its columns.
 *
 * @param line the line number, from 1
 */
record TableHeader(int line, char separator) {
  private static final String SEPARATORS = ",\t;|";
  private static final Pattern NAME =
      Pattern.compile("[\\p{L}_@][\\p{L}\\p{N}_ .()\\[\\]%/?#-]{0,63}+");
  private static final Pattern TYPE = Pattern.compile("(?i)invoke|ok|fail|info");
  private static final Pattern FUNCTION = Pattern.compile("(?i)read|write|cas|get|put|add");
  private static final int FEWEST_COLUMNS = 3;

  /**
   * Returns the header if this line is one: names only, of which at least one has a meaning.
   *
   * @param number the line number, from 1
   */
  static Optional<TableHeader> of(String line, int number, ImportOptions options) {
    return of(line, number)
        .filter(
            header ->
                header.names(line).stream()
                    .anyMatch(
                        name ->
                            Meaning.ofField(name) != null || options.fields().containsValue(name)));
  }

  /** Returns the header if this line could be one, whatever its names are. */
  static Optional<TableHeader> of(String line, int number) {
    for (char separator : SEPARATORS.toCharArray()) {
      if (line.indexOf(separator) < 0) {
        continue;
      }
      var header = new TableHeader(number, separator);
      List<String> names = header.names(line);
      if (names.size() >= FEWEST_COLUMNS
          && names.stream().allMatch(NAME.asMatchPredicate())
          && (names.stream().noneMatch(TYPE.asMatchPredicate())
              || names.stream().noneMatch(FUNCTION.asMatchPredicate()))) {
        return Optional.of(header);
      }
    }
    return Optional.empty();
  }

  private List<String> names(String text) {
    return Pattern.compile(Pattern.quote(String.valueOf(separator)))
        .splitAsStream(text)
        .map(name -> name.replace("\"", "").strip())
        .filter(name -> !name.isEmpty())
        .toList();
  }
}
