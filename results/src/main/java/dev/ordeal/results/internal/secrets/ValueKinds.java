package dev.ordeal.results.internal.secrets;

import java.io.File;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Classifies a value by its form, whatever the name of its variable or option. */
final class ValueKinds {
  /** Divides a list, a command or a URL. A key in Base64 stays whole, except for its padding. */
  private static final Pattern SEPARATOR = Pattern.compile("://|[\\s,;:=&?@#\"'(){}\\[\\]<>|]+");

  private static final Pattern LONG_RUN = Pattern.compile("\\p{Alnum}{8,}");
  private static final Pattern DIGIT_GROUP = Pattern.compile("\\d+");
  private static final Pattern PIECE = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\\d+");

  /** From this length on, less irregularity suffices to tell a key from a name. */
  private static final int KEY_LENGTH = 20;

  /** A number with a unit, an address, a switch, or the name of a Java class. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          "|-?\\d{1,5}(\\.\\d+)?(?i:[kmgt]i?b?|[mnu]?s|h|d)?"
              + "|(?i:true|false|yes|no|on|off)"
              + "|(\\w+://)?(localhost|\\d{1,3}(\\.\\d{1,3}){3}|\\[[:\\p{XDigit}]+])(:\\d{1,5})?/?"
              + "|([a-z]\\w*\\.)+[A-Z][\\w$]*");

  private ValueKinds() {}

  /** Returns the parts of a value that look generated, as keys and tokens do. */
  static Stream<String> randomParts(String value) {
    return SEPARATOR.splitAsStream(value).filter(part -> looksRandom(part) && !isPath(part));
  }

  /**
   * A name such as {@code Log4j2Config} has few groups of digits, and its words have several
   * letters. A run of random characters falls into many short pieces.
   */
  private static boolean looksRandom(String part) {
    return LONG_RUN.matcher(part).results().map(MatchResult::group).anyMatch(ValueKinds::isRandom);
  }

  private static boolean isRandom(String run) {
    long numbers = DIGIT_GROUP.matcher(run).results().count();
    long pieces = PIECE.matcher(run).results().count();
    return run.length() < KEY_LENGTH
        ? numbers >= 3 || 2 * pieces > run.length()
        : numbers >= 2 || 4 * pieces > run.length();
  }

  /** Returns whether a value is an absolute path that begins with an existing folder. */
  static boolean isPath(String value) {
    var top = new File(value);
    while (top.getParentFile() != null && top.getParentFile().getParentFile() != null) {
      top = top.getParentFile();
    }
    return top.isAbsolute() && top.isDirectory();
  }

  /** Returns whether a value has a form that no credential has. */
  static boolean isHarmless(String value) {
    return isPath(value)
        || (HARMLESS.matcher(value).matches() && randomParts(value).findAny().isEmpty());
  }
}
