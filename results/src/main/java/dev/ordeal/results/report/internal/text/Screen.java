package dev.ordeal.results.report.internal.text;

import dev.ordeal.results.internal.environment.ShellSyntax;
import dev.ordeal.results.report.internal.Shell;
import dev.ordeal.results.report.internal.ValueText;
import java.util.ArrayList;
import java.util.List;

/** Builds console text that is at most 110 columns wide. */
public final class Screen {
  public static final int COLUMNS = 110;
  private static final String INDENT = "  ";

  /**
   * The length limit for a command, which may come from an untrusted run. It is that of Linux for
   * one argument, because a scenario that was not shrunk can have hundreds of steps.
   */
  private static final int COMMAND = 128 * 1024;

  private static final int CAUSE_LINES = 60;
  private static final int UNLIMITED = 100_000;

  private final List<String> lines = new ArrayList<>();

  /** Adds a line without escaping it. The caller guarantees that it is safe. */
  public Screen line(String text) {
    return line(text, "");
  }

  /** Adds a line, and an ending that is never cut off. */
  public Screen line(String text, String ending) {
    lines.add(ValueText.cut(text, COLUMNS) + ending);
    return this;
  }

  /** Adds untrusted text under a label: escaped, wrapped and limited to {@code most} lines. */
  public Screen paragraph(String label, String text, int most) {
    if (text.isBlank()) {
      return this;
    }
    var wrapped = new ArrayList<String>();
    text.strip()
        .lines()
        .limit(most + 1L)
        .forEach(line -> wrap(wrapped, line, label.length(), most));
    for (int i = 0; i < Math.min(most, wrapped.size()); i++) {
      String end = i == most - 1 && wrapped.size() > most ? " ..." : "";
      line(INDENT + (i == 0 ? label : " ".repeat(label.length())) + wrapped.get(i) + end);
    }
    return this;
  }

  /**
   * Adds a text that explains a failure. It is wrapped and never cut to fit the screen. Only a dump
   * with very many or very long lines loses its middle.
   */
  public Screen cause(String label, String text) {
    var all = new ArrayList<>(text.strip().lines().map(ValueText::explanation).toList());
    if (all.size() > CAUSE_LINES) {
      var middle = all.subList(CAUSE_LINES / 2, all.size() - CAUSE_LINES / 2);
      int left = middle.size();
      middle.clear();
      middle.add("... " + left + " more lines ...");
    }
    return paragraph(label, String.join("\n", all), UNLIMITED);
  }

  private static void wrap(List<String> wrapped, String text, int labelWidth, int most) {
    int width = COLUMNS - INDENT.length() - labelWidth - " ...".length();
    String rest = ValueText.message(text.strip(), (most + 1) * width);
    while (rest.length() > width) {
      int space = beforeNumber(rest, rest.lastIndexOf(' ', width));
      int end = space <= 0 ? width : space;
      wrapped.add(rest.substring(0, end));
      rest = rest.substring(end).strip();
    }
    wrapped.add(rest);
  }

  /** Moves a line break so that a number stays with the word that follows it. */
  private static int beforeNumber(String text, int space) {
    boolean isAfterNumber = space > 0 && Character.isDigit(text.charAt(space - 1));
    int before = isAfterNumber ? text.lastIndexOf(' ', space - 1) : -1;
    return before > 0 ? before : space;
  }

  /**
   * Adds a command that can be pasted into a shell. A long one continues after a backslash. It is
   * never cut, nor broken within quotes, even if a line becomes wider than the screen.
   */
  public Screen command(String label, String command) {
    return command(label, command, ShellSyntax.local());
  }

  /** Adds a command for the given shells. It stays on one line if they cannot continue a line. */
  public Screen command(String label, String command, ShellSyntax syntax) {
    var continuation = syntax.continuation().orElse("");
    int width =
        continuation.isEmpty()
            ? Integer.MAX_VALUE
            : COLUMNS - INDENT.length() - label.length() - continuation.length();
    String before = INDENT + label;
    var line = new StringBuilder();
    for (String word : Shell.words(ValueText.escape(command, COMMAND))) {
      if (!line.isEmpty() && line.length() + 1 + word.length() > width) {
        lines.add(before + line + continuation);
        before = " ".repeat(INDENT.length() + label.length());
        line.setLength(0);
      }
      line.append(line.isEmpty() ? "" : " ").append(word);
    }
    if (!line.isEmpty()) {
      lines.add(before + line);
    }
    return this;
  }

  /** Adds untrusted text under a label, escaped and wrapped, however long it is. */
  public Screen lines(String label, String text) {
    return paragraph(label, text, UNLIMITED);
  }

  /** Adds texts to be copied, such as code or paths. Each is escaped, and keeps its one line. */
  public Screen verbatim(String label, List<String> texts) {
    for (int i = 0; i < texts.size(); i++) {
      lines.add(
          INDENT
              + (i == 0 ? label : " ".repeat(label.length()))
              + ValueText.escape(texts.get(i), COMMAND));
    }
    return this;
  }

  /** Adds the lines of another screen as they are. */
  public Screen add(Screen other) {
    lines.addAll(other.lines);
    return this;
  }

  public Screen all(List<String> more) {
    more.forEach(this::line);
    return this;
  }

  public int height() {
    return lines.size();
  }

  public String text() {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
