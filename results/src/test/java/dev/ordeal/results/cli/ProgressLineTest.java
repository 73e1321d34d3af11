package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ProgressLineTest {
  private final StringWriter out = new StringWriter();

  @Test
  void it_shows_the_reading_and_the_check_and_is_then_erased() throws IOException {
    try (var line = new ProgressLine(new PrintWriter(out))) {
      var in = line.reading(new ByteArrayInputStream(new byte[5_000_000]), 5_000_000);
      assertThat(in.readNBytes(2_000_000)).hasSize(2_000_000);
      line.show();
      line.checking(12_000);
      line.show();
    }
    assertThat(out.toString())
        .matches("\rreading: 2 of 5 MB, \\d+ s\r\rchecking 12,000 events: \\d+ s *\r\r {24,}\r");
  }

  @Test
  void a_short_command_prints_nothing() {
    new ProgressLine(new PrintWriter(out)).close();
    assertThat(out.toString()).isEmpty();
  }
}
