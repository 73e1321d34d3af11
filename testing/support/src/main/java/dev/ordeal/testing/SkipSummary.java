package dev.ordeal.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Lists the tests that a build skipped, and fails the build if it had to run them. */
final class SkipSummary {
  private static final int COLUMNS = 110;
  private static final String INDENT = "      ";

  private final List<Skip> skips;

  private SkipSummary(List<Skip> skips) {
    this.skips = skips;
  }

  static SkipSummary read(Path directory) throws IOException {
    var skips = new ArrayList<Skip>();
    if (Files.isDirectory(directory)) {
      try (var files = Files.newDirectoryStream(directory, "*.tsv")) {
        for (Path file : files) {
          Files.readAllLines(file).forEach(line -> skips.add(Skip.parse(line)));
        }
      }
    }
    return new SkipSummary(skips);
  }

  String text() {
    var lines = new ArrayList<String>();
    lines.add(skips.isEmpty() ? "No test was skipped." : "Skipped tests: " + count(skips));
    skips.stream()
        .collect(groupingBy(Skip::reason, TreeMap::new, toList()))
        .forEach(
            (reason, group) -> {
              lines.add("%4d  %s".formatted(count(group), reason));
              lines.addAll(wrap(classes(group)));
            });
    return String.join(System.lineSeparator(), lines);
  }

  void requireReasons(Pattern allowed) {
    var forbidden =
        skips.stream().filter(skip -> !allowed.matcher(skip.reason()).matches()).toList();
    if (!forbidden.isEmpty()) {
      throw new IllegalStateException(
          "this build must run every test, but skipped tests of "
              + classes(forbidden)
              + "; the summary above gives the reasons");
    }
  }

  private static long count(List<Skip> skips) {
    return skips.stream().mapToLong(Skip::tests).sum();
  }

  private static List<String> classes(List<Skip> skips) {
    return skips.stream().map(Skip::testClass).distinct().sorted().toList();
  }

  private static List<String> wrap(List<String> words) {
    var lines = new ArrayList<String>();
    String line = INDENT;
    for (String word : words) {
      if (line.length() + word.length() >= COLUMNS) {
        lines.add(line);
        line = INDENT;
      }
      line += " " + word;
    }
    lines.add(line);
    return lines;
  }
}
