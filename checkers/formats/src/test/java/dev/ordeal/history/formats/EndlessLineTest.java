package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that every history format rejects an endless line early and with a short message. */
@SuppressWarnings("InputStreamSlowMultibyteRead") // The stream is read only up to the limit.
class EndlessLineTest {
  private static final Limits LIMITS = new Limits(1 << 17, 20_000);

  /** An endless stream: a prefix followed by the same text repeated for ever. */
  private static final class Endless extends InputStream {
    private final byte[] begin;
    private final byte[] again;
    private long at;

    Endless(String begin, String again) {
      this.begin = begin.getBytes(UTF_8);
      this.again = again.getBytes(UTF_8);
    }

    @Override
    public int read() {
      long next = at++;
      return next < begin.length
          ? begin[(int) next]
          : again[(int) ((next - begin.length) % again.length)];
    }
  }

  private static void refused(String begin, String again) {
    assertThatThrownBy(() -> HistoryFormat.readAny(new Endless(begin, again), LIMITS))
        .as("%s%s%s...", begin, again, again)
        .isInstanceOf(MalformedHistoryException.class)
        .satisfies(e -> assertThat(e.getMessage()).startsWith("line 1").hasSizeLessThan(600));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:process 0, :type :invoke, :f :write, :value ",
        "[0 :invoke :write ",
        "{\"process\": 0, \"type\": \"invoke\", \"f\": \"write\", \"value\": ",
        "{\"index\":0,\"time\":1,\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":",
        "{:process 0, :type :invoke, :f :put, :key \"x\", :value ",
        "0.001s p0 invoke write ",
        "INFO jepsen.util - 0 :invoke :write ",
        "0\t:invoke\t:write\t",
      })
  void a_value_without_an_end(String begin) {
    refused(begin, "[");
    refused(begin, "{\"a\":");
    refused(begin, "7");
    refused(begin, " ");
    refused(begin + "\"", "x");
  }

  @Test
  void a_collection_without_an_end() {
    refused("[", "[0 :invoke :read] [0 :ok :read 1] ");
    refused("[", "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"},");
    refused("", "{:process 0, :type :info, :f :log} ");
  }
}
