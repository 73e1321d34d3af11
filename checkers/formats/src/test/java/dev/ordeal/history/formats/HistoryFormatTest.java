package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.History;
import dev.ordeal.history.JsonLines.Limits;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.formats.internal.readers.FormatGuess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HistoryFormatTest {
  private static final History HISTORY =
      History.parse("p0 invoke get key x value nil\np0 ok get key x value \"\"");

  private static History readAny(byte[] bytes) {
    try {
      return HistoryFormat.readAny(new ByteArrayInputStream(bytes), Limits.standard());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"JEPSEN_LOG", "CSV"},
      mode = EnumSource.Mode.EXCLUDE)
  void the_format_of_a_written_history_is_detected(HistoryFormat format) throws IOException {
    var out = new ByteArrayOutputStream();
    format.write(HISTORY, out);
    assertThat(readAny(out.toByteArray())).isEqualTo(HISTORY);
    assertThat(format.isWritten()).isTrue();
    assertThat(HistoryFormat.named(format.word())).contains(format);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"index\":0,\"time\":5} | JSON_LINES",
        "`{ \n \"time\":5}` | JSON_LINES",
        "`# a comment\n\n0.5s p3 invoke read` | NOTATION",
        "nemesis invoke cut n1 | NOTATION",
        "`; a comment\n[{:process 0}]` | EDN",
        "{:process 0, :type :invoke, :f :read, :value nil} | EDN",
        "{:process 0, :type :invoke, :f :put, :key | EDN",
        "{:key 1, :f :put, :type :invoke, :process 1} | EDN",
        "[0 :invoke :read nil] | EDN",
        "({:process 0}) | EDN",
        "#jepsen.history.Op{:process 0} | EDN",
        "#_x {:process 0} | EDN",
        "[main] INFO jepsen.cli - Test options | JEPSEN_LOG",
        "[2018-02-05 14:41:15,102] jepsen worker 0 - jepsen.util 0 :invoke :read nil | JEPSEN_LOG",
        "[jepsen worker 0] jepsen.util: 0 :invoke :read nil | JEPSEN_LOG",
        "[0 :INFO :read nil] | EDN",
        "`INFO jepsen.core - x\nINFO  jepsen.util - 0\t:invoke\t:read\tnil` | JEPSEN_LOG",
      })
  void a_format_is_detected_from_the_start_of_the_text(String head, HistoryFormat format) {
    assertThat(new FormatGuess(head, ImportOptions.standard()).format()).contains(format);
    assertThat(new FormatGuess("\ufeff \n" + head, ImportOptions.standard()).format())
        .contains(format);
  }

  @Test
  void an_unknown_format_is_rejected_with_the_formats_tried() {
    for (String text : new String[] {"", "hello", "<html>", "\u0000\u0001", "# only a comment"}) {
      assertThatThrownBy(() -> readAny(text.getBytes(UTF_8)))
          .isInstanceOf(MalformedHistoryException.class)
          .hasMessageContaining("the supported formats are jsonl (")
          .hasMessageContaining("notation (")
          .hasMessageContaining("edn (")
          .hasMessageContaining("jepsen-log (")
          .hasMessageContaining("porcupine-kv (");
    }
  }

  @Test
  void reading_is_bounded_in_every_format() {
    var text = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read}";
    var in = new ByteArrayInputStream(text.getBytes(UTF_8));
    assertThatThrownBy(() -> HistoryFormat.readAny(in, new Limits(1000, 1)))
        .hasMessageContaining("line 2: the history exceeds the limit of 1 ops");
    var again = new ByteArrayInputStream(text.getBytes(UTF_8));
    assertThatThrownBy(() -> HistoryFormat.EDN.read(again, new Limits(20, 10)))
        .hasMessageContaining("line 1: a value exceeds the limit of 20 bytes");
  }

  @ParameterizedTest
  @EnumSource(names = "CSV", mode = EnumSource.Mode.EXCLUDE)
  void invalid_utf8_is_rejected(HistoryFormat format) {
    var in = new ByteArrayInputStream(new byte[] {'"', (byte) 0xff, '"'});
    assertThatThrownBy(() -> format.read(in, Limits.standard()))
        .isInstanceOf(MalformedHistoryException.class)
        .hasMessageContaining("not UTF-8");
  }

  @Test
  void a_jepsen_log_is_only_read() {
    assertThat(HistoryFormat.JEPSEN_LOG.isWritten()).isFalse();
    assertThatThrownBy(() -> HistoryFormat.JEPSEN_LOG.write(HISTORY, new ByteArrayOutputStream()))
        .hasMessageContaining("write edn");
  }
}
