package dev.ordeal.results.cli;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that history files from other tools, with their own operation names, formats and encodings,
 * get the right verdict or an error that explains what could not be read.
 */
@Tag("ci")
class ThirdPartyFilesTest {
  private static final Path FILES = Path.of("src/test/resources/files");

  @TempDir private Path temp;

  private final StringWriter out = new StringWriter();
  private final Terminal terminal = new Terminal(out, out);

  /** A sample file, the options to check it with, and the expected exit code and output. */
  record Sample(String file, List<String> options, int exit, String expectedText) {
    static Sample of(String line) {
      String[] fields = line.split("\t", -1);
      return new Sample(
          fields[0], List.of(fields[1].split(" ")), Integer.parseInt(fields[2]), fields[3]);
    }
  }

  static List<Sample> samples() {
    try {
      return Files.readAllLines(FILES.resolve("answers.tsv")).stream()
          .skip(1)
          .map(Sample::of)
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the valid samples that need no option or signature which {@code convert} lacks. */
  static List<Sample> valid() {
    return samples().stream()
        .filter(sample ->
            sample.exit() == 0
                && !sample.options().contains("--initial")
                && !sample.options().contains("--rename"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void a_file_gets_the_intended_verdict_or_is_rejected_with_the_cause(Sample sample) {
    assertThat(check(FILES.resolve(sample.file()), sample.options()))
        .as("%s", out)
        .isEqualTo(sample.exit());
    assertThat(out.toString().replaceAll("\\s+", " ")).contains(sample.expectedText());
    assertThat(out.toString()).doesNotContain("\tat ", "Exception");
  }

  @ParameterizedTest
  @MethodSource("valid")
  void conversion_to_any_format_preserves_the_verdict(Sample sample) {
    for (String format : List.of("edn", "jsonl", "notation")) {
      Path written = temp.resolve("written." + format);
      var convert = new ArrayList<>(List.of("convert", file(sample), "--to", format, "-o"));
      convert.add(written.toString());
      convert.addAll(sample.options().subList(2, sample.options().size()));
      assertThat(terminal.ordeal(convert)).as("%s", out).isZero();
      assertThat(check(written, sample.options().subList(0, 2))).as("%s", out).isZero();
    }
  }

  /** Encodings and whitespace variants that editors and shells produce. */
  enum Saved {
    WITH_A_BYTE_ORDER_MARK(text -> ("\ufeff" + text).getBytes(UTF_8)),
    IN_UTF_16_BY_WINDOWS(text -> ("\ufeff" + text.replace("\n", "\r\n")).getBytes(UTF_16LE)),
    IN_UTF_16_BIG_ENDIAN(text -> ("\ufeff" + text).getBytes(UTF_16BE)),
    IN_UTF_16_WITHOUT_A_MARK(text -> text.getBytes(UTF_16LE)),
    WITH_CARRIAGE_RETURNS(text -> text.replace("\n", "\r\n").getBytes(UTF_8)),
    WITH_BLANK_LINES(text -> ("\n \n" + text.replace("\n", "\n\n\t\n")).getBytes(UTF_8)),
    WITH_BLANKS_AT_THE_ENDS(text -> text.replace("\n", "  \n").getBytes(UTF_8)),
    WITHOUT_A_LAST_LINE_END(text -> text.stripTrailing().getBytes(UTF_8));

    final Function<String, byte[]> bytes;

    Saved(Function<String, byte[]> bytes) {
      this.bytes = bytes;
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_file_means_the_same_however_it_was_saved(Saved saved) throws IOException {
    for (Sample sample : valid()) {
      var convert = new ArrayList<>(List.of("convert", file(sample), "--to", "notation"));
      convert.addAll(sample.options().subList(2, sample.options().size()));
      assertThat(terminal.ordeal(convert)).isZero();
      String intended = withoutLineNumbers();
      String text = Files.readString(FILES.resolve(sample.file()));
      Path file = Files.write(temp.resolve(sample.file()), saved.bytes.apply(text));
      convert.set(1, file.toString());
      assertThat(terminal.ordeal(convert)).as("%s: %s", sample.file(), out).isZero();
      assertThat(withoutLineNumbers()).as(sample.file()).isEqualTo(intended);
    }
  }

  private String withoutLineNumbers() {
    return out.toString().replaceAll("(?m)^.*above the header.*\\R|line [0-9]+", "");
  }

  private static String file(Sample sample) {
    return Objects.requireNonNull(FILES.resolve(sample.file())).toString();
  }

  private int check(Path file, List<String> options) {
    var args = new ArrayList<>(List.of("check", file.toString()));
    args.addAll(options);
    return terminal.ordeal(args);
  }
}
