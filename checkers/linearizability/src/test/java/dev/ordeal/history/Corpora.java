package dev.ordeal.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Locates the histories with known verdicts: Ordeal's own, and those of other projects. */
public final class Corpora {
  /** The directory of the histories that were written for the module whose tests run. */
  public static final Path OWN = Path.of("src/test/resources/corpora");

  private static final String PROPERTY = "ordeal.corpora";
  private static final String VERDICTS = "VERDICTS.tsv";

  private Corpora() {}

  /** Skips a test class unless {@code -Dordeal.corpora} is set. */
  @Target(ElementType.TYPE)
  @Retention(RetentionPolicy.RUNTIME)
  @EnabledIfSystemProperty(
      named = PROPERTY,
      matches = ".+",
      disabledReason = "needs third-party histories: pass -Dordeal.corpora=DIR")
  public @interface ThirdParty {}

  /**
   * Returns the directory that {@code -Dordeal.corpora} names. A relative path starts at the root
   * of the repository, where the build is started.
   */
  public static Path thirdParty() {
    Path root = Path.of("").toAbsolutePath().getParent().getParent();
    Path directory = root.resolve(System.getProperty(PROPERTY)).normalize();
    assertThat(directory.resolve(VERDICTS))
        .as("-D%s must name a directory with the layout that checkers/README.md gives", PROPERTY)
        .isRegularFile();
    return directory;
  }

  /** Returns the column names of a directory's {@code VERDICTS.tsv}. */
  public static List<String> columns(Path directory) throws IOException {
    return table(directory).get(0);
  }

  /** Returns the rows of a directory's {@code VERDICTS.tsv}, without the header. */
  public static List<List<String>> rows(Path directory) throws IOException {
    return table(directory).stream().skip(1).toList();
  }

  private static List<List<String>> table(Path directory) throws IOException {
    return Files.readAllLines(directory.resolve(VERDICTS)).stream()
        .map(line -> List.of(line.split("\t", -1)))
        .toList();
  }
}
