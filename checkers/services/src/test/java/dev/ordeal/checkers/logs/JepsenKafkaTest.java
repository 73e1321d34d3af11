package dev.ordeal.checkers.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.history.formats.ImportOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the anomalies of Jepsen's Kafka checker one by one, and other tools' files of logs. */
class JepsenKafkaTest {
  private static final String THREE = "0 ok send x0a; 0 ok send x1b; 0 ok send x2c; ";

  /**
   * Returns a history in Jepsen's format. An operation is a process, an outcome, a function and
   * steps: {@code x3a} sends a to offset 3 of the key x, {@code x_a} gets no offset, and {@code
   * <x3a,x4b>} is a poll. A rebalance of x is {@code !x}. An operation that begins with {@code &}
   * stays in flight until an entry such as {@code 1 end}.
   */
  private static String edn(String operations) {
    var text = new StringBuilder();
    String[] pending = new String[10];
    for (String operation : operations.split(";")) {
      String[] words = (operation.strip().replace("&", "") + "  ").split(" ", 4);
      int process = Integer.parseInt(words[0]);
      if (!words[1].equals("end")) {
        String steps = words[3].replaceAll("!\\w", "");
        String input =
            steps.replaceAll("<.*?>", "[:poll]").replaceAll("(\\w)[\\d_](\\w)", "[:send :$1 :$2]");
        String result =
            steps
                .replaceAll("(?<![<,])\\b(\\w)([\\d_])(\\w)", "[:send :$1 [$2 :$3]]")
                .replaceAll("<(\\w)(?=\\d)", "[:poll {:$1 [,$1")
                .replaceAll(",\\w(\\d)(\\w)", "[$1 :$2]")
                .replace("<>", "[:poll {}]")
                .replace(">", "]}]")
                .replace("_", "nil");
        String fields =
            words[2].equals("rewind") ? ":f :assign, :seek-to-beginning? true" : ":f :" + words[2];
        String log =
            words[3].contains("!")
                ? words[3].replaceAll(".*!(\\w).*", ", :rebalance-log [{:keys [:$1]}]")
                : "";
        String op = "{:process %d, :type :%s, %s, :value [%s]%s}\n";
        text.append(op.formatted(process, "invoke", fields, input, ""));
        pending[process] = op.formatted(process, words[1], fields, result, log);
      }
      text.append(operation.contains("&") ? "" : pending[process]);
    }
    return text.toString();
  }

  private static Verdict ofFile(String text, LogAnomaly... allowed) throws IOException {
    return Checkers.checkFile(
        new ByteArrayInputStream(text.getBytes(UTF_8)),
        ImportOptions.standard(),
        LogCheckers.offsetLog(allowed));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          G1a                   | aborted-read       | 0 fail send x_a; 1 fail txn <x0a> y_b
          duplicate             | duplicate-record   | 0 ok send x0a; 1 fail poll <x1a>
          duplicate             | duplicate-record   | 0 info send x0a; 1 ok poll <x1a>
          inconsistent-offsets  | conflicting-offset | 0 info send x_a; 2 info send x_b; \
          1 info poll <x0a>; 3 fail poll <x0b>
          lost-write            | fractured-commit   | 0 info send x0a y0b; 2 ok send y2c; \
          1 ok rewind :x :y; 1 ok poll <x0a> <y2c>
          lost-write            | fractured-commit   | 0 info txn x0a x1b; 2 ok send x3c; \
          1 ok rewind :x; 1 ok poll <x0a,x3c>
          lost-write            | fractured-commit   | 0 info txn x_a x_b; 1 ok rewind :x; \
          1 ok poll <x1b>
          precommitted-read     | precommitted-read  | 0 ok txn x0a <x0a>
          precommitted-read     | precommitted-read  | 0 info txn x_a y_b <x0a>
          G1c                   | circular-information-flow | &0 ok txn x0a <y0b>; \
          1 ok txn y0b <x0a>; 0 end
          G1c                   | circular-information-flow | &0 ok txn x0a <y0b>; \
          &1 ok txn y0b <z0c>; 2 ok txn z0c <x0a>; 0 end; 1 end
          G1c-realtime          | precommitted-read  | &0 ok txn x0a <y0b>; 1 ok poll <x0a>; \
          2 ok send y0b; 0 end
          G1c-realtime          | precommitted-read  | &0 ok txn x0a <y0b>; &3 ok txn y0b <z0c>; \
          1 ok poll <x0a>; 2 ok send z0c; 0 end; 3 end
          poll-skip             | skipped-record     | ... 1 ok poll <x0a>; 1 fail txn <x1b> y_d; \
          1 ok poll <x2c>
          poll-skip             | skipped-record     | ... 1 ok poll <x0a>; 1 ok assign :x :y; \
          1 ok poll <x2c>; 2 ok poll <x1b>
          nonmonotonic-poll     | rewound-poll       | ... 1 ok poll <x0a,x1b>; 1 fail send y_d; \
          1 ok poll <x1b,x2c>
          nonmonotonic-poll     | rewound-poll       | ... 1 ok poll <x0a,x1b>; 1 info poll <x1b>
          int-poll-skip         | skipped-record     | ... 2 ok poll <x0a,x1b>; 1 ok subscribe :x; \
          1 ok poll <x0a> <x2c>
          int-nonmonotonic-poll | rewound-poll       | ... 1 ok subscribe :x; \
          1 ok poll <x0a,x1b> <x1b,x2c>
          int-nonmonotonic-poll | rewound-poll       | ... 1 ok subscribe :x :y; \
          1 fail txn <x0a,x1b> y_d <x1b> !y
          nonmonotonic-send     | reordered-record   | 0 ok send x_a; 0 ok send x_b; \
          1 ok poll <x0b,x1a>
          nonmonotonic-send     | reordered-record   | 0 ok send x1a; 0 info send x0b y0c; \
          1 ok poll <y0c>
          int-nonmonotonic-send | reordered-record   | 0 ok txn x_a x_b; 1 ok poll <x0b,x1a>
          """)
  void what_jepsen_rejects_is_invalid(String ofJepsen, String anomaly, String operations)
      throws IOException {
    Verdict verdict = ofFile(edn(operations.replace("... ", THREE)));

    assertThat(verdict.counts()).as("%s: %s", ofJepsen, verdict).containsOnlyKeys(anomaly);
    assertThat(AnomalyTable.named(anomaly)).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          int-send-skip and G0   | &0 ok txn x0a x2c; 1 ok send x1b; 0 end; 2 ok poll <x0a,x1b,x2c>
          G1c with a ww edge     | &0 ok txn x0a <y0c>; 1 ok txn x1b y0c; 0 end; \
          2 ok poll <x0a,x1b> <y0c>
          a chain of reads       | &0 ok txn x0a <y0b>; 1 ok send y0b; 2 ok poll <x0a> <y0b>; 0 end
          a rebalance            | ... 1 ok subscribe :x; 1 ok poll <x0a,x1b> <x1b,x2c> !x
          a member goes back     | ... 1 ok subscribe :x; 1 ok poll <x0a,x1b>; 1 ok poll <x1b,x2c>
          an abort rewinds       | ... 1 ok poll <x0a>; 1 fail txn <x1b> y_d; 1 ok poll <x1b,x2c>
          a key is assigned anew | ... 1 ok poll <x0a,x1b>; 1 ok assign :y; 1 ok assign :x; \
          1 ok poll <x1b,x2c>
          an uncommitted timeout | 0 info txn x0a y0b; 2 ok send x2c; 1 ok rewind :x :y; \
          1 ok poll <x2c>
          """)
  void what_jepsen_allows_is_valid(String name, String operations) throws IOException {
    Verdict verdict = ofFile(edn(operations.replace("... ", THREE)));

    assertThat(verdict.validity()).as("%s: %s", name, verdict).isEqualTo(Validity.VALID);
  }

  /** Jepsen allows every skip between the operations of a member, even if no member gets b. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          skipped-record | 1 fail txn <x1b> y_d
          skipped-record | 1 fail poll <x1b> <>
          skipped-record | 1 fail txn <> y_d
          ''             | 1 fail txn <x1b> y_d; 1 ok poll <x1b>
          ''             | 1 fail txn <x1b> y_d; 2 ok subscribe :x; 2 ok poll <x1b>
          ''             | 2 ok subscribe :x; 2 info txn <x1b> y_d
          ''             | 1 fail poll <x1b>
          """)
  void the_group_must_receive_the_records_of_an_aborted_transaction_again(
      String anomaly, String between) throws IOException {
    String member = "1 ok subscribe :x; 1 ok poll <x0a>; " + between + "; 1 ok poll <x2c>; ";

    Verdict verdict = ofFile(edn(THREE + member + "3 ok rewind :x; 3 ok poll <x0a,x1b,x2c>"));

    assertThat(String.join("", verdict.counts().keySet())).isEqualTo(anomaly);
    assertThat(verdict.validity()).as("%s", verdict).isNotEqualTo(Validity.UNKNOWN);
  }

  @Test
  void uncommitted_reads_may_be_allowed() throws IOException {
    String history = edn("0 ok txn x0a <x0a>; 1 ok poll <x0a>");

    assertThat(ofFile(history, LogAnomaly.ABORTED_READ).validity()).isEqualTo(Validity.VALID);
  }

  /** The reader converts a long series of similar ops in another way than the first ones. */
  @Test
  void the_rebalances_of_a_long_history_are_read() throws IOException {
    String round = "; 1 ok poll <x0a,x1b> <x1b,x2c> !x";

    Verdict verdict = ofFile(edn(THREE + "1 ok subscribe :x" + round.repeat(3_000)));

    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void a_text_log_does_not_show_whether_a_member_was_moved() throws IOException {
    String log =
        edn(THREE + "1 ok subscribe :x; 1 ok poll <x0a,x1b> <x1b,x2c>")
            .replaceAll(
                "\\{:process (\\d), :type (\\S+), :f (\\S+), :value (.*)}", "$1\t$2\t$3\t$4");

    assertThat(ofFile(log).reason()).contains("history.edn");
    assertThat(ofFile(log.replace("[[1 :b][2 :c]]", "[[2 :c]]")).validity())
        .isEqualTo(Validity.VALID);
  }

  @Test
  void a_poll_without_a_result_is_not_an_empty_poll() throws IOException {
    String history = edn(THREE + "1 ok poll <x0a>; 1 ok poll <>; 1 ok poll <x2c>");

    assertThat(ofFile(history).counts()).containsOnlyKeys("lost-record");
    assertThat(ofFile(history.replace(":poll {}", ":poll")).reason())
        .contains("no result", "history.txt");
  }

  @Test
  void offsets_may_be_text() throws IOException {
    String history = edn(THREE + "1 ok poll <x0a,x2c>").replaceAll("\\[(\\d) :", "[\"$1\" :");

    assertThat(ofFile(history).counts()).containsOnlyKeys("lost-record");
    assertThat(ofFile(history.replace("\"2\"", "\"2-0\"")).reason()).contains("whole number");
  }

  @Test
  void a_number_that_is_polled_as_text_is_no_anomaly() throws IOException {
    String history =
        edn("0 ok send x0a; 1 ok poll <x0b>").replace(":a", "7").replace(":b", "\"7\"");

    assertThat(ofFile(history).reason()).contains("both as text and as a number");
  }

  /** Each poll returns this many records, in rows with the same times. */
  @ParameterizedTest
  @CsvSource({
    "0 1 2, 1, ''",
    "0 2, 1, lost-record",
    "0 1 1 2, 1, rewound-poll",
    "0 1 2, 2, ''",
    "0 1 2, 3, ''",
    "0 2, 2, lost-record",
    "0 1 2 2, 2, rewound-poll"
  })
  void a_file_may_have_one_row_for_each_record(String polled, int batch, String anomaly)
      throws IOException {
    String row = "%s,%s,orders-0,%s,v%3$s,%d,%d\n";
    String[] offsets = polled.split(" ");
    String sends =
        IntStream.range(0, 3)
            .mapToObj(i -> row.formatted("producer", "send", i, 10 * i, 10 * i + 5))
            .collect(Collectors.joining());
    String polls =
        IntStream.range(0, offsets.length)
            .mapToObj(i ->
                row.formatted(
                    "consumer", "poll", offsets[i], 50 + i / batch * 10, 55 + i / batch * 10))
            .collect(Collectors.joining());
    String empty = "consumer,poll,,,,200,205\n";

    Verdict verdict = ofFile("client,op,key,offset,value,start,end\n" + sends + polls + empty);

    assertThat(String.join("", verdict.counts().keySet())).isEqualTo(anomaly);
    assertThat(verdict.validity()).as("%s", verdict).isNotEqualTo(Validity.UNKNOWN);
  }

  @Test
  void the_hint_for_overlapping_sends_does_not_drop_the_clients() {
    String rows = "client,op,key,offset,value,start,end\np,send,k,0,a,0,5\np,send,k,1,b,1,6\n";

    assertThatThrownBy(() -> ofFile(rows))
        .hasMessageContaining("record concurrent operations with different values")
        .hasMessageNotContaining("--field process=");
  }
}
