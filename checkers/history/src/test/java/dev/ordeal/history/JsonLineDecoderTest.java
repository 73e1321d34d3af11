package dev.ordeal.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.JsonLines.TornLine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests that the fast {@link JsonLineDecoder} either returns the same op as the strict JSON reader
 * or declines the line.
 */
class JsonLineDecoderTest {
  private static final String SIGNIFICANT = "0123456789-+.eE\"\\{}[],: ntf\u0007";

  private final JsonLineDecoder decoder = new JsonLineDecoder();

  private Optional<Op> decoded(byte[] line) {
    return decoder.op(line, line.length);
  }

  /** Reads a line with the strict JSON reader; returns empty if the line is rejected. */
  private static Optional<Op> strictly(byte[] line) throws IOException {
    // A leading space is valid JSON, but makes the line bypass the fast decoder.
    var spaced = new byte[line.length + 1];
    spaced[0] = ' ';
    System.arraycopy(line, 0, spaced, 1, line.length);
    try {
      var in = new ByteArrayInputStream(spaced);
      History history = JsonLines.read(in, Limits.standard(), TornLine.REFUSE).history();
      return history.stream().findFirst();
    } catch (MalformedHistoryException refused) {
      return Optional.empty();
    }
  }

  private static byte[] line(Op op) {
    byte[] line = JsonLines.encode(op).getBytes(UTF_8);
    return Arrays.copyOf(line, line.length - 1);
  }

  @Test
  void it_decodes_most_lines_itself() {
    var text = "{\"index\":0,\"time\":5,\"process\":3,\"type\":\"invoke\",\"f\":\"txn\"";
    String value = ",\"value\":[[\"r\",\"k2\",null],{\"a\":-7,\"b\":true,\"c\":[],\"d\":{}}]}";
    assertThat(decoded((text + value).getBytes(UTF_8)))
        .hasValueSatisfying(op -> assertThat(JsonLines.encode(op)).isEqualTo(text + value + "\n"));
    assertThat(decoded((text + " }").getBytes(UTF_8))).isEmpty();
  }

  @Test
  void a_line_that_was_changed_anywhere_is_read_as_json_or_not_at_all() throws IOException {
    int own = 0;
    for (long seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      History history = new RandomHistories(seed).history(4);
      byte[] line = line(history.get(0));
      for (int change = 0; change < 20; change++) {
        byte[] changed = line.clone();
        int at = random.nextInt(line.length);
        changed[at] = (byte) SIGNIFICANT.charAt(random.nextInt(SIGNIFICANT.length()));
        Optional<Op> decoded = decoded(changed);
        if (decoded.isPresent() && isPlaced(decoded.get())) {
          own++;
          assertThat(strictly(changed))
              .as("seed %d: %s", seed, new String(changed, UTF_8))
              .isEqualTo(decoded);
        }
      }
    }
    assertThat(own).isPositive();
  }

  /** Returns whether an op can be the first of a history. */
  private static boolean isPlaced(Op op) {
    return op.index() == 0 && op.time() >= 0 && op.process() >= Op.NEMESIS;
  }
}
