package dev.ordeal.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The output of a module's unit tests or trials: their numbers, and why any were skipped. */
public final class ModuleSummary {
  private ModuleSummary() {}

  /**
   * Prints the summary, unless no test was selected.
   *
   * @param arguments the directory that {@link TestRecorder} wrote to, the root of the build, the
   *     module's directory, and the kind of tests
   */
  public static void main(String[] arguments) throws IOException {
    Path module = Path.of(arguments[1]).toRealPath().relativize(Path.of(arguments[2]).toRealPath());
    var lines = lines(Records.read(Path.of(arguments[0])), module + ": " + arguments[3]);
    if (!lines.isEmpty()) {
      System.out.println(String.join(System.lineSeparator(), lines));
    }
  }

  static List<String> lines(Records records, String title) {
    var lines = new ArrayList<String>();
    if (!records.isEmpty()) {
      lines.add(records.counts(title));
      lines.addAll(records.reasons());
    }
    if (records.hasFailure()) {
      // A failed build does not reach its summary.
      lines.addAll(records.verdicts());
    }
    return lines;
  }
}
