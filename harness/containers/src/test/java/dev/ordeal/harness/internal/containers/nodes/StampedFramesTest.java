package dev.ordeal.harness.internal.containers.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StampedFramesTest {
  @Test
  void the_rest_of_a_long_line_belongs_to_its_first_frame() {
    var frames = new StampedFrames(Instant.parse("2026-01-01T00:00:01Z"));

    var text =
        Stream.of(
                "2026-01-01T00:00:01.000000000Z an old ",
                "line of two frames\n",
                "2026-01-01T00:00:01.000000001Z a new ",
                "line of two frames\n")
            .map(frame -> new String(frames.take(frame.getBytes(UTF_8)), UTF_8));

    assertThat(String.join("", text.toList())).isEqualTo("a new line of two frames\n");
    assertThat(frames.last()).isEqualTo("2026-01-01T00:00:01.000000001Z");
  }
}
