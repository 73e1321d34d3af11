package dev.ordeal.results.internal.secrets;

import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Prints a command for a message, with only those values that are known to be harmless. */
public final class CommandText {
  /**
   * An option without a value, or a flag of the JVM. A short option may have its value attached.
   */
  private static final Pattern OPTION =
      Pattern.compile(
          "--?(\\w|[a-z]{2,3}|jar)|--[\\w.-]*|-X(X:[+-]\\w+|[a-z]{2}\\d+\\w?|[a-z]+(:[a-z]+)?)");

  /** A subcommand, or the name of a class or a file. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z._/-]*");

  private CommandText() {}

  /** Returns the program, the names of its options, and their harmless values. */
  public static String of(List<String> words) {
    var text = new StringJoiner(" ");
    for (int i = 0; i < words.size(); i++) {
      text.add(i == 0 ? words.getFirst() : shown(words.get(i), words.get(i - 1)));
    }
    // A value of a harmless form is still a credential if its option says so.
    return Secrets.redact(text.toString());
  }

  private static String shown(String word, String previous) {
    int equals = word.indexOf('=');
    if (OPTION.matcher(word).matches() || ValueKinds.isHarmless(word)) {
      return word;
    } else if (equals > 0 && word.substring(0, equals).matches("[\\w.:-]+")) {
      return ValueKinds.isHarmless(word.substring(equals + 1))
          ? word
          : word.substring(0, equals + 1) + Secrets.MASK;
    } else if (word.startsWith("-")) {
      return word.substring(0, 2) + Secrets.MASK;
    }
    boolean mayBeValue = previous.startsWith("-") && !previous.contains("=");
    return !mayBeValue && NAME.matcher(word).matches() ? word : Secrets.MASK;
  }
}
