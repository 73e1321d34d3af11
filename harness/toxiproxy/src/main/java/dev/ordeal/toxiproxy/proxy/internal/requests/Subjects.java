package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.util.Set;
import java.util.regex.Pattern;

/** Removes ids and values from the keys, paths and identifiers in the names of requests. */
final class Subjects {
  private static final String ID = "N";
  private static final int EXAMINED = 256;
  private static final int LONGEST = 64;
  private static final int LONGEST_WORD = 32;
  private static final int MOST_CAPITALS = 3;
  private static final Pattern COMPOUND_ID =
      Pattern.compile(
          "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"
              + "|(?<![^/:])[^/:@%]++(?:@|%40)[^/:]*");
  private static final Pattern WORD = Pattern.compile("(?![a-fA-F]{7,}$)[A-Za-z_-]*|v\\d");
  private static final Pattern NUMBERED = Pattern.compile("([a-z][a-z_-]{2,24}[_-])\\d[\\d_-]*");
  private static final Pattern SUFFIX = Pattern.compile("(?<=_)[a-f]*\\d\\w*|\\d{3}\\w*");

  private Subjects() {}

  static boolean isSeparator(char one) {
    return " /:.".indexOf(one) >= 0;
  }

  /** Returns a key or a path with {@code N} for each segment that is no plain word. */
  static String ofKey(String key) {
    String text =
        key.substring(0, Math.min(key.length(), EXAMINED)).replace("{", "").replace("}", "");
    text = COMPOUND_ID.matcher(HostName.LOCAL.replacedIn(text)).replaceAll("0");
    var name = new StringBuilder();
    for (int from = 0, at = 0; at <= text.length() && name.length() < LONGEST; at++) {
      if (at == text.length() || (isSeparator(text.charAt(at)) && text.charAt(at) != ' ')) {
        name.append(segment(text.substring(from, at)))
            .append(text, at, Math.min(at + 1, text.length()));
        from = at + 1;
      }
    }
    return name.toString();
  }

  private static String segment(String text) {
    boolean isRandom =
        text.length() > LONGEST_WORD
            || (text.chars().filter(Character::isUpperCase).count() > MOST_CAPITALS
                && text.chars().anyMatch(Character::isLowerCase));
    if (!isRandom && WORD.matcher(text).matches()) {
      return text;
    }
    var numbered = NUMBERED.matcher(text);
    return numbered.matches() ? numbered.group(1) + ID : ID;
  }

  /** Returns the name of a table, a command or a method, with {@code N} for a generated suffix. */
  static String ofIdentifier(String identifier) {
    var name = new StringBuilder();
    identifier
        .chars()
        .limit(LONGEST)
        .forEach(one ->
            name.append(
                one < 128 && (Character.isLetterOrDigit(one) || one == '.') ? (char) one : '_'));
    return name.isEmpty() || name.charAt(0) == '.' ? "_" : SUFFIX.matcher(name).replaceFirst(ID);
  }

  /** Returns the words of a text, which must be distinct. */
  static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }
}
