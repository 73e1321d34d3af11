package dev.ordeal.results.report.internal;

import java.util.ArrayList;
import java.util.List;

/** Splits commands for a POSIX shell. */
public final class Shell {
  private Shell() {}

  /** Splits a command into words, keeping their quotes. A quoted part is never split. */
  public static List<String> words(String command) {
    var words = new ArrayList<String>();
    var word = new StringBuilder();
    char quote = 0;
    for (int i = 0; i < command.length(); i++) {
      char c = command.charAt(i);
      if (c == ' ' && quote == 0) {
        add(words, word);
        continue;
      }
      word.append(c);
      if (c == '\\' && quote != '\'' && i + 1 < command.length()) {
        word.append(command.charAt(++i));
      } else if (c == quote) {
        quote = 0;
      } else if (quote == 0 && (c == '\'' || c == '"')) {
        quote = c;
      }
    }
    add(words, word);
    return words;
  }

  private static void add(List<String> words, StringBuilder word) {
    if (!word.isEmpty()) {
      words.add(word.toString());
      word.setLength(0);
    }
  }
}
