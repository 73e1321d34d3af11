package dev.ordeal.harness.internal.nodes;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.results.internal.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactedLogTest {
  /** Each character of a credential is {@code #}, so that any part of it is recognised. */
  private static final String SECRET = "#".repeat(40);

  @TempDir private Path folder;

  private void print(String text) throws IOException {
    Files.writeString(folder.resolve("raw"), text, CREATE, APPEND);
  }

  private String stored() throws IOException {
    return Files.readString(folder.resolve("stored"));
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void no_part_of_a_credential_is_stored_however_the_output_is_divided(long seed)
      throws IOException {
    Secrets.rememberValue(SECRET);
    var random = new SplittableRandom(seed);
    var output = new StringBuilder();
    while (output.length() < 2_500_000) {
      output.repeat('x', 1 + random.nextInt(1 << random.nextInt(14))).append(SECRET);
      output.append(random.nextInt(4) == 0 ? "\n" : " ");
    }
    var log = new RedactedLog(folder.resolve("raw"), folder.resolve("stored"));
    for (int from = 0, to; from < output.length(); from = to) {
      to = Math.min(output.length(), from + 1 + random.nextInt(1 << random.nextInt(10, 22)));
      print(output.substring(from, to));
      log.update(false);
      assertThat(stored().indexOf('#')).isEqualTo(-1);
    }
    log.update(true);
    assertThat(stored().equals(output.toString().replace('#', '*'))).isTrue();
  }

  @Test
  void a_token_that_becomes_known_after_it_was_logged_is_overwritten() throws IOException {
    var log = new RedactedLog(folder.resolve("raw"), folder.resolve("stored"));
    print("issued late-7\n");
    log.update(false);
    Secrets.rememberValue("late-7");
    log.update(false);
    assertThat(stored()).isEqualTo("issued ******\n");
  }
}
