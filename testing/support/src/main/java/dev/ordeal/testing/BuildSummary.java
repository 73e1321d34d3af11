package dev.ordeal.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The end of a build's output: the numbers of its tests, and the verdicts of the core trials. */
public final class BuildSummary {
  private BuildSummary() {}

  /** Saves the table of verdicts for the summary. Does nothing outside a Maven build. */
  public static void saveVerdicts(String table) throws IOException {
    String directory = System.getProperty(TestRecorder.DIRECTORY, "");
    if (!directory.isEmpty()) {
      Files.writeString(
          Files.createDirectories(Path.of(directory)).resolve(Records.VERDICTS), table);
    }
  }

  /**
   * Prints the summary, and fails if the build skipped a test that it had to run.
   *
   * @param arguments the directory below which {@link TestRecorder} wrote, and a regular expression
   *     for the reasons for which a test may be skipped
   */
  public static void main(String[] arguments) throws IOException {
    Records records = Records.read(Path.of(arguments[0]));
    System.out.printf("%n%s%n", records.total());
    if (!records.verdicts().isEmpty()) {
      System.out.println();
      records.verdicts().forEach(System.out::println);
    }
    records.requireReasons(Pattern.compile(arguments[1]));
  }
}
