package dev.ordeal.nemesis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Op;
import dev.ordeal.history.internal.Notation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Compares behaviour with a file in {@code src/test/resources/recorded}, which has one line for
 * each case. {@code -Dordeal.golden=write} rewrites the file. The operations behind each digest are
 * written to {@code target/recorded}, so that two revisions can be compared.
 */
final class Recording {
  private final String file;
  private final List<String> lines = new ArrayList<>();
  private final StringBuilder details = new StringBuilder();

  Recording(String name) {
    this.file = name + ".txt";
  }

  void add(String name, Object result) {
    lines.add(name.replaceAll("\\s+", " ") + " => " + result);
  }

  void add(String name, List<Op> ops, Object result) {
    var text = new StringBuilder();
    ops.forEach(op -> text.append(op.time()).append(' ').append(Notation.print(op)).append('\n'));
    var digest = new CRC32();
    digest.update(text.toString().getBytes(UTF_8));
    add(name, ops.size() + " ops " + Long.toHexString(digest.getValue()) + " " + result);
    details.append("# ").append(name).append('\n').append(text);
  }

  void assertUnchanged() throws IOException {
    Files.writeString(Files.createDirectories(Path.of("target/recorded")).resolve(file), details);
    Path expected = Path.of("src/test/resources/recorded", file);
    if ("write".equals(System.getProperty("ordeal.golden"))) {
      Files.writeString(expected, String.join("\n", lines) + "\n");
    }
    List<String> recorded = Files.readAllLines(expected);
    assertThat(lines.stream().filter(line -> !recorded.contains(line)))
        .as("cases that differ from %s; if intended, run with -Dordeal.golden=write", expected)
        .isEmpty();
    assertThat(lines).isEqualTo(recorded);
  }
}
