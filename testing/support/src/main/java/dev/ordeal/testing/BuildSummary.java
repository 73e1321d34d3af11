package dev.ordeal.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The end of a build's output: the skipped tests, and the verdicts of the reference systems. */
public final class BuildSummary {
  private static final String VERDICTS = "verdicts.txt";

  private BuildSummary() {}

  /** Saves the table of verdicts for the summary. Does nothing outside a Maven build. */
  public static void saveVerdicts(String table) throws IOException {
    String directory = System.getProperty(SkipRecorder.DIRECTORY, "");
    if (!directory.isEmpty()) {
      Files.writeString(Files.createDirectories(Path.of(directory)).resolve(VERDICTS), table);
    }
  }

  /**
   * Prints the summary, and fails if the build skipped a test that it had to run.
   *
   * @param arguments the directory that {@link SkipRecorder} wrote to, and a regular expression for
   *     the reasons for which a test may be skipped
   */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    SkipSummary skips = SkipSummary.read(directory);
    System.out.println(skips.text());
    if (Files.exists(directory.resolve(VERDICTS))) {
      System.out.printf("%n%s%n", Files.readString(directory.resolve(VERDICTS)));
    }
    skips.requireReasons(Pattern.compile(arguments[1]));
  }
}
