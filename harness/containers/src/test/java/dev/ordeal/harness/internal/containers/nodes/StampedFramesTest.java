package dev.ordeal.harness.internal.containers.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StampedFramesTest {
  private static String raw(StampedFrames frames, String stream) {
    var text = new StringBuilder();
    for (byte one : stream.getBytes(UTF_8)) {
      text.append(new String(frames.takeRaw(new byte[] {one}), UTF_8));
    }
    return text + new String(frames.rest(), UTF_8);
  }

  @Test
  void a_restart_continues_the_unfinished_line_of_a_raw_stream() {
    String one = "2026-01-01T00:00:01.000000000Z ";
    String two = "2026-01-01T00:00:02.000000000Z ";
    String own = "2027-01-01T00:00:00.000000000Z ";
    String first = one + "a long " + one + "line\r\n" + two + own + "unfinished";
    String second = first + "2026-01-01T00:00:03.000000000Z panic\r\n";
    var frames = new StampedFrames(Instant.EPOCH);

    assertThat(raw(frames, first)).isEqualTo("a long line\n" + own + "unfinished\n");
    frames = frames.next();
    assertThat(raw(frames, second)).isEqualTo("panic\n");
    assertThat(raw(frames.next(), second)).isEmpty();
  }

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
