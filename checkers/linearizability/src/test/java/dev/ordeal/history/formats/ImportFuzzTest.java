package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.RandomHistories;
import dev.ordeal.testing.TextFuzzer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A damaged file in any format is read or rejected: no other exception, and no hang. */
class ImportFuzzTest {

  @Test
  void damaged_files_are_read_or_rejected() {
    fuzz(500);
  }

  static void fuzz(int seeds) {
    int rejected =
        TextFuzzer.run(
            seeds, ImportFuzzTest::sample, ImportFuzzTest::read, MalformedHistoryException.class);
    assertThat(rejected).isBetween(seeds / 10, seeds - seeds / 20);
  }

  private static String sample(long seed) {
    var random = new Random(seed * 0x9E3779B97F4A7C15L);
    if (random.nextInt(4) > 0) {
      return String.join(
          "", new Rendering(random).files(MetamorphicImportTest.store(random, false)).values());
    }
    History history = new RandomHistories(seed).history(10);
    return random.nextBoolean() ? JepsenEdn.print(history) : history.toString();
  }

  private static void read(String text) {
    try {
      var in = new ByteArrayInputStream(text.getBytes(UTF_8));
      // Each value must be readable too.
      History history = HistoryFormat.readAny(in, ImportOptions.standard()).history();
      assertThat(history.stream().toList()).hasSize(history.size());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
