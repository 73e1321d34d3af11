package dev.ordeal.nemesis.internal.experiments.catalogue;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files in a data folder whose paths differ only in numbers and hashes, such as the segments of
 * a log.
 *
 * @param glob matches their paths
 * @param hasData whether any of them is not empty
 */
public record FileKind(String glob, boolean hasData) {
  /** All files, which is the only kind until some are known. */
  static final FileKind ANY = new FileKind("**", true);

  /** Each kind needs several fresh clusters, so more kinds than this are merged. */
  static final int MOST = 16;

  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");
  private static final Pattern HEXADECIMAL = Pattern.compile("(?i)(?=.*\\d|.{8})[0-9a-f]+");
  private static final Pattern NUMBERED = Pattern.compile("([a-z]+|[A-Z]+)\\d+");

  /** Ever coarser groups: by name, by folder and extension, and by the outermost folder. */
  private static final List<UnaryOperator<String>> GROUPINGS =
      List.of(
          glob -> glob,
          glob -> glob.replaceFirst("[^/]+?(\\.[A-Za-z]+)?$", "*$1"),
          glob -> glob.contains("/") ? glob.replaceFirst("/.*", "/**") : "*");

  /** Returns the kinds of some files, given their paths and sizes. There is at least one. */
  public static List<FileKind> of(Collection<Map.Entry<String, Long>> files) {
    for (UnaryOperator<String> grouping : GROUPINGS) {
      var kinds = new TreeMap<String, Boolean>();
      files.forEach(file ->
          kinds.merge(
              grouping.apply(glob(file.getKey())), file.getValue() > 0, Boolean::logicalOr));
      if (!kinds.isEmpty() && kinds.size() <= MOST) {
        return kinds.entrySet().stream()
            .map(kind -> new FileKind(kind.getKey(), kind.getValue()))
            .toList();
      }
    }
    return List.of(ANY);
  }

  /** Characters that a glob or a name would have to escape match any character instead. */
  private static String glob(String path) {
    return WORD.matcher(path.replaceAll("[^\\w./@=+-]", "?"))
        .replaceAll(FileKind::withoutNumber)
        .replaceAll("\\*(-\\*)+", "*");
  }

  private static String withoutNumber(MatchResult found) {
    String word = found.group();
    Matcher numbered = NUMBERED.matcher(word);
    if (HEXADECIMAL.matcher(word).matches()) {
      return "*";
    } else if (numbered.matches()) {
      return numbered.group(1) + "*";
    }
    return word.chars().anyMatch(Character::isDigit) ? "*" : word;
  }

  /** Returns its name in experiments, where an asterisk would be a wildcard. */
  String name() {
    return equals(ANY) ? "all files" : glob.replace("**", "...").replace('*', 'N');
  }
}
