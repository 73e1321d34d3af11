package dev.ordeal.testing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What {@link TestRecorder} wrote below a directory: for one module's tests, or a whole build. */
final class Records {
  /** The file with the table of the core trials. */
  static final String VERDICTS = "verdicts.txt";

  private static final int COLUMNS = 110;
  private static final String INDENT = "       ";

  private final Tally tally;
  private final List<Skip> skips;
  private final List<String> verdicts;

  private Records(Tally tally, List<Skip> skips, List<String> verdicts) {
    this.tally = tally;
    this.skips = skips;
    this.verdicts = verdicts;
  }

  static Records read(Path directory) throws IOException {
    return new Records(
        lines(directory, Tally.FILES).stream()
            .map(Tally::parse)
            .reduce(Tally::plus)
            .orElse(new Tally(0, 0, 0, 0)),
        lines(directory, Skip.FILES).stream().map(Skip::parse).toList(),
        lines(directory, VERDICTS));
  }

  private static List<String> lines(Path directory, String ending) throws IOException {
    var lines = new ArrayList<String>();
    if (Files.isDirectory(directory)) {
      try (var files = Files.walk(directory)) {
        for (Path file : files.filter(each -> each.toString().endsWith(ending)).toList()) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines;
  }

  boolean isEmpty() {
    return tally.passed() == 0 && !hasFailure() && skips.isEmpty();
  }

  boolean hasFailure() {
    return tally.failed() > 0;
  }

  /** Returns one line with the numbers of tests and their duration. */
  String counts(String title) {
    return String.format(
        Locale.ROOT,
        "%-44s %5d passed %3d failed %3d skipped %5d s",
        title,
        tally.passed(),
        tally.failed(),
        count(skips),
        tally.seconds());
  }

  /** Returns the numbers of tests in Surefire's words, which CI servers recognise. */
  String total() {
    long skipped = count(skips);
    return String.format(
        Locale.ROOT,
        "Tests run: %d, Failures: %d, Errors: 0, Skipped: %d, Time elapsed: %d s",
        tally.passed() + tally.failed() + skipped,
        tally.failed(),
        skipped,
        tally.seconds());
  }

  /** Returns each reason for which tests were skipped, followed by their classes. */
  List<String> reasons() {
    return reasons(skips);
  }

  private static List<String> reasons(List<Skip> skips) {
    var lines = new ArrayList<String>();
    skips.stream()
        .collect(groupingBy(Skip::reason, TreeMap::new, toList()))
        .forEach((reason, group) -> {
          lines.add("    " + count(group) + " skipped: " + reason);
          lines.addAll(wrap(classes(group)));
        });
    return lines;
  }

  /** Returns the table of the core trials, which is empty unless they ran. */
  List<String> verdicts() {
    return verdicts;
  }

  void requireReasons(Pattern allowed) {
    var forbidden =
        skips.stream().filter(skip -> !allowed.matcher(skip.reason()).matches()).toList();
    if (!forbidden.isEmpty()) {
      throw new IllegalStateException(
          "this build must run every test, but skipped some:\n"
              + String.join("\n", reasons(forbidden)));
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
