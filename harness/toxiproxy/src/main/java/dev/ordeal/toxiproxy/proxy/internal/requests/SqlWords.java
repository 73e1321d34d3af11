package dev.ordeal.toxiproxy.proxy.internal.requests;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Splits SQL into lower-case words and parentheses, without strings, comments and qualifiers. */
final class SqlWords {
  private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[A-Za-z_]\\w*)?\\$");

  private static final Set<String> BEFORE_NAMES = Set.of("as", "with", "recursive", ":");

  private final String sql;
  private final boolean isMysql;
  private final List<Words> statements = new ArrayList<>();
  private List<String> words = new ArrayList<>();
  private List<String> applied = new ArrayList<>();

  /** The previous token and the one before it, with operators, but without comments. */
  private String last = "";

  private String beforeLast = "";

  /**
   * One statement.
   *
   * @param applied the words that a parenthesis follows, except aliases and types: its functions,
   *     some keywords, and the table of an INSERT
   */
  record Words(List<String> all, List<String> applied) {}

  private SqlWords(String sql, boolean isMysql) {
    this.sql = sql;
    this.isMysql = isMysql;
  }

  /** Returns the words of each statement that has any. */
  static List<Words> of(String sql, boolean isMysql) {
    var scanner = new SqlWords(sql, isMysql);
    for (int at = 0; at < sql.length(); ) {
      at = scanner.token(at);
    }
    scanner.endStatement();
    return scanner.statements;
  }

  /** Reads the token at an index, and returns its end. */
  private int token(int at) {
    char first = sql.charAt(at);
    int end = at + 1;
    if (isOfWord(first)) {
      while (end < sql.length() && (isOfWord(sql.charAt(end)) || sql.charAt(end) == '$')) {
        end++;
      }
      add(at, end, end);
    } else if (first == '\'' || (first == '"' && isMysql)) {
      end = endOfString(at);
      remember("'");
    } else if (first == '"' || first == '`') {
      end = after(String.valueOf(first), end);
      add(at + 1, end - 1, end);
    } else if (sql.startsWith("--", at) || (first == '#' && isMysql)) {
      end = after("\n", end);
    } else if (sql.startsWith("/*", at)) {
      end = after("*/", at + 2);
    } else if (first == '$' && !isMysql) {
      var quote = DOLLAR_QUOTE.matcher(sql).region(at, sql.length());
      end = quote.lookingAt() ? after(quote.group(), quote.end()) : end;
    } else if (first == '(' || first == ')') {
      if (first == '(' && isLastAWord() && !BEFORE_NAMES.contains(beforeLast)) {
        applied.add(last);
      }
      words.add(String.valueOf(first));
      remember(String.valueOf(first));
    } else if (first == ';') {
      endStatement();
    } else if (!Character.isWhitespace(first)) {
      remember(String.valueOf(first));
    }
    return end;
  }

  private boolean isLastAWord() {
    return !last.isEmpty() && isOfWord(last.charAt(0));
  }

  private void remember(String token) {
    beforeLast = last;
    last = token;
  }

  private static boolean isOfWord(char one) {
    return one == '_' || one > 127 || Character.isLetterOrDigit(one);
  }

  private void add(int from, int to, int next) {
    if (from < to && !sql.startsWith(".", next)) {
      remember(sql.substring(from, to).toLowerCase(Locale.ROOT));
      words.add(last);
    }
  }

  private int after(String closing, int from) {
    int at = sql.indexOf(closing, from);
    return at < 0 ? sql.length() : at + closing.length();
  }

  private int endOfString(int start) {
    boolean hasEscapes = isMysql || sql.regionMatches(true, start - 1, "e", 0, 1);
    char quote = sql.charAt(start);
    for (int at = start + 1; at < sql.length(); at++) {
      boolean isDoubled = at + 1 < sql.length() && sql.charAt(at + 1) == quote;
      if (sql.charAt(at) == quote && !isDoubled) {
        return at + 1;
      } else if (sql.charAt(at) == quote || (hasEscapes && sql.charAt(at) == '\\')) {
        at++;
      }
    }
    return sql.length();
  }

  private void endStatement() {
    if (!words.isEmpty()) {
      statements.add(new Words(words, applied));
      words = new ArrayList<>();
      applied = new ArrayList<>();
      last = "";
    }
  }
}
