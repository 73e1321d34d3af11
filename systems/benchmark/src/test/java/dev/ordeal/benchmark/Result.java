package dev.ordeal.benchmark;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/**
 * One line of the results file.
 *
 * @param codes the anomalies of an invalid run, or else the findings
 * @param causeMatches whether the run is invalid for the published cause
 * @param seconds the time from the start of the load to the verdict
 * @param experiments the number of experiments with each status, such as "30 passed, 2 failed"
 */
record Result(
    Key key,
    String outcome,
    String codes,
    boolean causeMatches,
    double seconds,
    String folder,
    String experiments) {
  private static final String HEADER =
      "case\tvariant\tplan\tseed\toutcome\tcodes\tcause\tseconds\tfolder\texperiments";

  record Key(String name, String variant, String plan, long seed) {}

  boolean isInvalid() {
    return outcome.equals("invalid");
  }

  /** Returns whether the run has a verdict. Other runs are repeated when the benchmark resumes. */
  boolean isFinished() {
    return !outcome.endsWith("-failure");
  }

  String line() {
    return String.join(
        "\t",
        key.name,
        key.variant,
        key.plan,
        "" + key.seed,
        outcome,
        codes.isEmpty() ? "-" : codes,
        causeMatches ? "yes" : "no",
        String.format(Locale.ROOT, "%.1f", seconds),
        folder,
        experiments.isEmpty() ? "-" : experiments);
  }

  void appendTo(Path file) throws IOException {
    synchronized (Result.class) {
      String header = Files.exists(file) ? "" : HEADER + "\n";
      Files.writeString(file, header + line() + "\n", CREATE, APPEND);
    }
  }

  /** Returns the last result of each run in the file, which need not exist. */
  static List<Result> read(Path file) throws IOException {
    var results = new LinkedHashMap<Key, Result>();
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      String[] cells = line.split("\t");
      if (cells.length != HEADER.split("\t").length) {
        throw new IOException(file + " has a line that is no result; delete it: " + line);
      }
      if (!line.equals(HEADER)) {
        var key = new Key(cells[0], cells[1], cells[2], Long.parseLong(cells[3]));
        double seconds = Double.parseDouble(cells[7]);
        results.put(
            key,
            new Result(
                key, cells[4], cells[5], cells[6].equals("yes"), seconds, cells[8], cells[9]));
      }
    }
    return List.copyOf(results.values());
  }
}
