package dev.ordeal.systems.mutants;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A unified diff whose hunks are located by content rather than by line number, so that it still
 * applies after unrelated changes to the file.
 *
 * @param hunks the hunks, keyed by the file name in the diff
 */
record Patch(Map<String, List<Hunk>> hunks) {
  private static final String FILE = "+++ b/";

  /** The text before and after a change, including context lines. */
  record Hunk(String before, String after) {}

  /** Parses a diff. Lines before the first file header are ignored. */
  static Patch parse(List<String> lines) {
    var hunks = new LinkedHashMap<String, List<Hunk>>();
    String file = "";
    for (int at = 0; at < lines.size(); at++) {
      if (lines.get(at).startsWith(FILE)) {
        file = lines.get(at).substring(FILE.length());
      } else if (lines.get(at).startsWith("@@")) {
        hunks.computeIfAbsent(file, any -> new ArrayList<>()).add(hunk(lines, at + 1));
      }
    }
    return new Patch(hunks);
  }

  private static Hunk hunk(List<String> lines, int from) {
    var before = new StringBuilder();
    var after = new StringBuilder();
    for (String line : lines.subList(from, lines.size())) {
      char kind = line.isEmpty() ? ' ' : line.charAt(0);
      if (kind == '@' || line.startsWith("--- a/") || line.startsWith("diff ")) {
        break;
      }
      String text = (line.isEmpty() ? "" : line.substring(1)) + "\n";
      before.append(kind == '+' ? "" : text);
      after.append(kind == '-' ? "" : text);
    }
    return new Hunk(before.toString(), after.toString());
  }

  /**
   * Returns the patched text of a file.
   *
   * @throws IllegalStateException if the lines to replace do not occur exactly once
   */
  String apply(String file, String text) {
    String patched = text;
    for (Hunk hunk : hunks.getOrDefault(file, List.of())) {
      int at = patched.indexOf(hunk.before);
      if (at < 0 || patched.indexOf(hunk.before, at + 1) >= 0) {
        throw new IllegalStateException(
            file
                + (at < 0 ? " has no such lines" : " has these lines twice")
                + ":\n"
                + hunk.before);
      }
      patched =
          patched.substring(0, at) + hunk.after + patched.substring(at + hunk.before.length());
    }
    return patched;
  }
}
