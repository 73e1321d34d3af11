package dev.ordeal.checkers.logs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Obligation;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.anomalies.internal.AnomalyTable;
import dev.ordeal.checkers.internal.endings.SuspiciousEndings;
import dev.ordeal.history.History;
import dev.ordeal.history.Op;
import dev.ordeal.history.formats.ImportOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests {@link LogCheckers} on minimal histories, and on files in Jepsen's format. */
class OffsetLogTest {

  /**
   * Checks a sequential history of the key k. {@code send a 3} is acknowledged at offset 3, {@code
   * send a ?} is indeterminate, and {@code send a no} fails. {@code poll 0a 1b} returns two
   * records. A prefix such as {@code 2:} names another consumer than 1.
   */
  private static Verdict judged(String allowed, String operations) {
    var text = new StringBuilder();
    int producer = 100;
    for (String operation : operations.split(";")) {
      String[] words = operation.strip().replaceFirst("^(?!\\d:)", "1:").split("[: ]+", 3);
      String f = words[1];
      String rest = words.length > 2 ? words[2] : "";
      String input = "[k]";
      String result = "nil";
      String type = rest.endsWith("?") ? "info" : rest.endsWith("no") ? "fail" : "ok";
      String process = "p" + words[0];
      switch (f) {
        case "send" -> {
          process = "p" + producer++;
          input = "[[send k %s]]".formatted(rest.split(" ")[0]);
          result = rest.replaceFirst("(\\w+) (\\w+)", "[[send k [$2 $1]]]");
        }
        case "txn" -> {
          process = "p" + producer++;
          input =
              "["
                  + rest.replaceAll("\\b([a-z])(\\d?)\\b", "[send k $1]")
                      .replaceAll(" (\\?|no)$", "")
                  + "]";
          result = "[" + rest.replaceAll("([a-z])(\\d)", "[send k [$2 $1]]") + "]";
        }
        case "poll" -> {
          input = "[[poll]]";
          result = "[[poll {k [%s]}]]".formatted(rest.replaceAll("(\\d+)([a-z]\\w*)", "[$1 $2]"));
        }
        case "seek", "commit" -> input = "{k %s}".formatted(rest.split(" ")[0]);
        case "committed" -> result = "{k %s}".formatted(rest);
        case "kill", "heal" -> {
          process = "nemesis";
          type = "info";
          input = "nil";
        }
        default -> {}
      }
      text.append("%s invoke %s %s\n".formatted(process, f, input));
      text.append("%s %s %s %s\n".formatted(process, type, f, type.equals("ok") ? result : input));
    }
    String name = allowed == null ? "offset-log" : "offset-log-allowing-" + allowed;
    return Checkers.named(name).orElseThrow().check(History.parse(text.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lost-record        | | send a 0; send b 1; send c 2; poll 0a 2c
          lost-record        | | send a 0; send b 1; seek 0; poll 1b
          lost-record        | | send a nil; send b 1; seek 0; poll 1b
          lost-record        | | send a 0; poll 0a; kill; heal; send b 1; 2:seek 0; 2:poll 1b
          lost-record        | skipped-record | send a 0; send b 1; kill; heal; seek 0; poll 1b
          lost-record conflicting-offset | | send a 0; send b 0; poll 0b
          conflicting-offset | | send a ?; send b ?; poll 0a; 2:poll 0b
          duplicate-record   | | send a 0; poll 0a 1a
          reordered-record   | | send a 1; send b 0; poll 0b 1a
          reordered-record   | | txn a1 b0; poll 0b 1a
          skipped-record     | | send a 0; send b 1; send c 2; poll 0a; poll 2c; 2:poll 1b
          skipped-record     | | send a 0; send b 1; 2:poll 0a; seek 0; poll 1b
          skipped-record     | lost-record | send a 0; send b 1; seek 0; poll 1b; 2:poll 0a
          skipped-record     | | send a 0; send b 1; send c 2; subscribe; poll 0a; 2:subscribe; \
          2:poll 2c
          skipped-record     | | send a 0; send b 1; send c 2; subscribe; poll 0a; commit 1; \
          poll no; poll 2c
          rewound-poll       | | send a 0; poll 0a; poll 0a
          rewound-poll       | | send a 0; seek 1; poll 0a
          rewound-poll       | | send a 0; poll 0a; assign; poll 0a
          rewound-poll       | | send a 0; poll 0a; poll no; poll 0a
          reordered-record   | | send a nil; send b nil; poll 0b 1a
          reordered-record   | | send a nil; send b 0; poll 0b 1a
          reordered-record   | | txn a b ?; send c 2; poll 0b 1a 2c
          fractured-commit   | | txn a b ?; send c 3; seek 0; poll 1b 3c
          unrequested-commit | | send a 0; poll 0a; committed 1; commit 1; committed 1
          rewound-poll       | | send a 0; subscribe; poll 0a 0a
          aborted-read       | | send a no; poll 0a
          aborted-read       | | txn a [abort] ?; poll 0a
          fractured-commit   | | txn a b ?; poll 0a; send c 3; 2:seek 0; 2:poll 0a 3c
          thin-air-read      | | send a 0; poll 0a 1z
          future-read        | | poll 0a; send a 0
          lost-commit        | | send a 0; poll 0a; commit 1; committed nil
          lost-commit        | | send a 0; poll 0a; commit 1; commit 2; committed 1
          unrequested-commit | | send a 0; poll 0a; commit 1; committed 2
          """)
  void a_violation_has_a_short_witness(String anomalies, String allowed, String operations) {
    Verdict verdict = judged(allowed, operations);

    assertThat(verdict.counts()).containsOnlyKeys(anomalies.split(" "));
    assertThat(verdict.anomalies())
        .allSatisfy(one -> assertThat(one.witness()).hasSizeLessThanOrEqualTo(8))
        .allSatisfy(one -> assertThat(AnomalyTable.named(one.name())).isPresent());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          | send a 0; send b 7; seek 0; poll; poll 0a; poll 7b
          | send a 0; txn b1 no; send c 3; seek 0; poll 0a 3c
          | send a ?; send b 1; seek 0; poll 1b
          | send a nil; seek 0; poll 4a
          | send a 0; subscribe; poll 0a; assign; poll 0a
          | send a 0; poll 0a; poll ?; 2:poll 0a
          | send a nil; send b nil; seek 0; poll 0a 1b
          | send a 0; poll 0a; commit 1; kill; heal; committed 1; commit 2; committed 2; seek 0; \
          poll 0a
          | send a 0; poll 0a; commit 1; committed nil; committed 1; commit 2; committed 2
          duplicate-record   | send a nil; send b 1; poll 1b 2a
          | send a 0; send b 1; subscribe; poll 0a 1b; poll 0a
          | send a 0; send b 1; send c 2; subscribe; 2:subscribe; poll 0a; 2:poll 1b; poll 2c
          | send a 0; send b 1; send c 2; subscribe; poll 0a; poll no; poll 2c; 2:seek 1; 2:poll 1b
          | send a 0; poll 0a; commit 1; commit 2; committed 1; committed 2
          | send a 0; poll 0a; commit 2; commit 1; committed 1
          | send a 0; poll 0a; commit 2; commit 1; committed 2
          | send a 0; poll 0a; commit 1 no; commit 2; committed 1
          lost-record        | send a 0; send b 1; poll 0a; 2:seek 0; 2:poll 1b
          duplicate-record   | send a 1; poll 0a 1a
          reordered-record   | send a 1; send b 0; poll 0b 1a
          lost-record,conflicting-offset,reordered-record | send a 0; send b 2; poll 0a 2b; \
          send c 1; 2:seek 0; 2:poll 0a 1c
          conflicting-offset,rewound-poll | send a 0; send b 0; poll 0a; poll 0b
          skipped-record     | send a 0; send b 1; seek 0; poll 1b; 2:poll 0a
          rewound-poll       | send a 0; send b 1; send c 2; poll 0a 1b; poll 0a; poll 2c
          aborted-read       | txn a b no; send c 3; poll 0a 3c
          aborted-read       | txn a b ?; poll 0a; send c 3; 2:seek 0; 2:poll 0a 3c
          lost-commit        | send a 0; poll 0a; commit 1; committed nil
          """)
  void legal_behaviour_is_valid(String allowed, String operations) {
    Verdict verdict = judged(allowed, operations);

    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no send was ever acknowledged | send a ?; poll 0a
          no poll returned an acknowledged | send a 0; seek 0; poll
          such as record b of key k     | send a 0; send b 1; seek 0; poll 0a; poll; poll
          such as record a of key k     | send a 0; send b 1; assign; poll 1b
          after the final heal          | send a 0; poll 0a; kill; heal; poll
          whether a commit is lost      | send a 0; poll 0a; commit 1
          such as record b of key k     | txn a b ?; send c 3; seek 0; poll 0a 3c
          committed again before a read | send a 0; poll 0a; commit 1; committed nil; commit 2; \
          committed 2
          committed again before a read | send a 0; poll 0a; commit 1; committed nil; commit 1; \
          committed 1
          after the kill at             | send a 0; commit 1; kill; heal; commit 2; committed 2; \
          seek 0; poll 0a
          is sent twice                 | send a 0; send a 1; poll 0a 1a
          cannot interpret the result   | send a 0; poll a
          """)
  void a_pass_needs_evidence(String reason, String operations) {
    Verdict verdict = judged(null, operations);

    assertThat(verdict.validity()).isEqualTo(Validity.UNKNOWN);
    assertThat(verdict.reason()).contains(reason);
  }

  /** Each row continues the commits of b 1 and a 1. An operation begins with + and ends with -. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UNKNOWN | +1 {a 2}; +kill; -kill; -1; read {a 2 b 1}
          VALID   | +1 {b 2}; +kill; -kill; -1; read {a 1 b 2}
          INVALID | +1 {b 2}; +kill; -kill; -1; read {b 2}
          UNKNOWN | +1 {a 1}; +kill; -kill; -1; read {a 1 b 1}
          UNKNOWN | +1 {a 1}; -1; +kill; -kill; read {a 1 b 1}
          UNKNOWN | +1 {a 2 b 2}; -1; +1 {b 3}; +kill; -kill; -1; read {a 2 b 3}
          UNKNOWN | +1 {a 2}; +2 {b 2}; -1; -2; +1 {a 3}; +kill; -kill; -1; read {a 3 b 2}
          UNKNOWN | +kill; +1 {b 2}; -1; +1 {b 3}; -kill; -1; read {a 1 b 3}
          UNKNOWN | +kill; read {a 1 b 1}; +1 {a 2}; -1; -kill; read {a 2 b 1}
          VALID   | +kill; +1 {b 2}; -1; read {a 1 b 2}; +1 {a 2}; -1; -kill; read {a 2 b 2}
          VALID   | +1 {a 2}; +kill; -kill; -1; +kill; -kill; read {a 2 b 1}
          """)
  void the_latest_commit_before_a_crash_must_be_read_back(Validity expected, String events) {
    var text = new StringBuilder("p0 invoke send [[send a 1]]\np0 ok send [[send a [0 1]]]\n");
    for (String event : ("+1 {b 1}; -1; +1 {a 1}; -1; " + events).split("; ", -1)) {
      text.append(
          event
              .replace("+kill", "nemesis invoke kill")
              .replace("-kill", "nemesis info kill\nnemesis invoke heal\nnemesis info heal")
              .replaceFirst("^\\+(\\d)", "p$1 invoke commit")
              .replaceFirst("^-(\\d)", "p$1 ok commit")
              .replace("read", "p3 invoke committed [a b]\np3 ok committed"));
      text.append('\n');
    }
    text.append("p4 invoke poll [[poll]]\np4 ok poll [[poll {a [[0 1]]}]]\n");

    Verdict verdict = LogCheckers.offsetLog().check(History.parse(text.toString()));

    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(expected);
    if (expected == Validity.UNKNOWN) {
      assertThat(verdict.reason()).contains("may have overwritten the latest one");
    }
  }

  @Test
  void commits_after_the_last_crash_are_not_tested() {
    Verdict verdict = judged(null, "send a 0; kill; heal; seek 0; poll 0a; commit 1; committed 1");

    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
    assertThat(verdict.evidence().obligations())
        .filteredOn(one -> one.status() == Obligation.Status.NOT_APPLICABLE)
        .extracting(Obligation::subject)
        .containsExactly("committed-offsets");
  }

  @Test
  void a_witness_shows_only_the_records_around_a_jump() {
    var all = IntStream.range(0, 500).boxed().toList();
    String sends = all.stream().map(i -> "send v" + i + " " + i).collect(Collectors.joining(";"));
    String polled =
        all.stream().filter(i -> i != 250).map(i -> i + "v" + i).collect(Collectors.joining(" "));

    var lost = judged(null, sends + "; poll " + polled).anomalies().get(0);

    assertThat(lost.because()).contains("v250", "went from offset 249 to 251");
    assertThat(lost.breaks().toString()).contains("[249 v249] [251 v251]").hasSizeLessThan(110);
  }

  @ParameterizedTest
  @EnumSource
  void a_checker_is_found_by_its_name(LogAnomaly allowed) {
    String name = LogCheckers.offsetLog(allowed, LogAnomaly.LOST_RECORD).vocabulary().speaker();

    assertThat(Checkers.named(name).orElseThrow().vocabulary().speaker()).isEqualTo(name);
    assertThat(AnomalyTable.named(allowed.anomalyName())).isPresent();
  }

  @Test
  void an_unknown_anomaly_in_a_name_is_rejected() {
    assertThatThrownBy(() -> Checkers.named("offset-log-allowing-gaps"))
        .hasMessageContainingAll("lost-record", "\"gaps\"");
  }

  @Test
  void an_offset_is_not_mistaken_for_the_value_of_a_failed_send() {
    var history = History.builder();
    var polled = new ArrayList<List<Integer>>();
    for (int value = 0; value < 20; value++) {
      Op send = Op.invoke("send", List.of(List.of("send", "k", value))).withProcess(0);
      var record = List.of(polled.size(), value);
      boolean isSent = value != 5 && polled.add(record);
      history
          .add(send)
          .add(isSent ? send.ok(List.of(List.of("send", "k", record))) : send.fail("no"));
    }
    Op poll = Op.invoke("poll", List.of(List.of("poll"))).withProcess(1);
    history.add(poll).add(poll.ok(List.of(List.of("poll", Map.of("k", polled)))));

    assertThat(SuspiciousEndings.of(history.build())).isEmpty();
  }

  /** Has the kinds of ops and fields that Jepsen's workload records, with numbers as keys. */
  private static final String JEPSEN =
      """
      {:type :invoke, :f :subscribe, :value [7 8], :process 1, :time 1, :unseen {7 {:polled -1, \
      :sent 0}}}
      {:type :ok, :f :subscribe, :value [7 8], :process 1, :time 2, :unseen {7 {:polled -1, \
      :sent 0}}}
      {:type :invoke, :f :send, :value [[:send 7 1] [:send 8 1]], :process 0, :time 3}
      {:type :ok, :f :send, :value [[:send 7 [0 1]] [:send 8 [nil 1]]], :process 0, :time 4}
      {:type :invoke, :f :txn, :value [[:poll] [:send 7 2]], :process 1, :time 5}
      {:type :ok, :f :txn, :value [[:poll {7 [[0 1]]}] [:send 7 [2 2]]], :process 1, :time 6, \
      :rebalance-log [{:type :assigned, :keys [7 8]}]}
      {:type :invoke, :f :txn, :value [[:send 7 3] [:poll]], :process 0, :time 7}
      {:type :info, :f :txn, :value [[:send 7 [4 3]] [:poll]], :process 0, :time 8, :error :timeout}
      {:type :invoke, :f :poll, :value [[:poll]], :process 1, :time 9}
      {:type :fail, :f :poll, :value [[:poll {7 [[2 2]]}]], :process 1, :time 10, \
      :error :rebalance-in-progress}
      {:type :info, :f :kill, :value :one, :process :nemesis, :time 11}
      {:type :info, :f :kill, :value {"n1" :killed}, :process :nemesis, :time 12}
      {:type :info, :f :start, :value :all, :process :nemesis, :time 13}
      {:type :info, :f :start, :value {"n1" :started}, :process :nemesis, :time 14}
      {:type :invoke, :f :crash, :process 1, :time 15}
      {:type :info, :f :crash, :process 1, :time 16}
      {:type :invoke, :f :debug-topic-partitions, :value (7 8), :process 3, :time 17}
      {:type :ok, :f :debug-topic-partitions, :value {:node "n1", :partitions {7 {:leader 1}}}, \
      :process 3, :time 18}
      {:type :invoke, :f :assign, :value (7 8), :seek-to-beginning? true, :process 3, :time 19}
      {:type :ok, :f :assign, :value (7 8), :seek-to-beginning? true, :process 3, :time 20}
      {:type :invoke, :f :poll, :value [[:poll]], :poll-ms 1000, :process 3, :time 21}
      {:type :ok, :f :poll, :value [[:poll {7 [[0 1] [2 2]], 8 [[0 1]]}]], :poll-ms 1000, \
      :process 3, :time 22}
      """;

  /** Maelstrom's keys are strings, and its client commits within a poll. */
  private static final String MAELSTROM =
      """
      {:index 0, :time 1, :type :invoke, :process 0, :f :assign, :value ["9"]}
      {:index 1, :time 2, :type :ok, :process 0, :f :assign, :value ["9"]}
      {:index 2, :time 3, :type :invoke, :process 0, :f :send, :value [[:send "9" 1]]}
      {:index 3, :time 4, :type :ok, :process 0, :f :send, :value [[:send "9" [1000 1]]]}
      {:index 4, :time 5, :type :invoke, :process 0, :f :poll, :value [[:poll]]}
      {:index 5, :time 6, :type :ok, :process 0, :f :poll, :value [[:poll {"9" [[1000 1]]}]]}
      {:index 6, :time 7, :type :invoke, :process 0, :f :poll, :value [[:poll]]}
      {:index 7, :time 8, :type :ok, :process 0, :f :poll, :value [[:poll {}]]}
      """;

  private static Verdict ofFile(String text) throws IOException {
    return Checkers.checkFile(
        new ByteArrayInputStream(text.getBytes(UTF_8)),
        ImportOptions.standard(),
        LogCheckers.offsetLog());
  }

  @Test
  void reads_the_histories_of_jepsen() throws IOException {
    Verdict verdict = ofFile(JEPSEN);
    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);

    String withoutFirst = JEPSEN.replace("[[0 1] [2 2]]", "[[2 2]]");
    assertThat(ofFile(withoutFirst).counts()).containsOnlyKeys("lost-record");
    assertThat(ofFile(withoutFirst.replace("beginning? true", "beginning? false")).validity())
        .isEqualTo(Validity.UNKNOWN);
  }

  @Test
  void the_varying_fields_of_jepsen_need_no_options() throws IOException {
    String round =
        """
        {:type :invoke, :f :assign, :value [%1$d], :process 1, :unseen {9 {:polled %1$d, :sent 7}}}
        {:type :ok, :f :assign, :value [%1$d], :process 1, :unseen {9 {:polled %1$d, :sent 7}}}
        {:type :invoke, :f :send, :value [[:send %1$d %2$d]], :process 0}
        {:type :ok, :f :send, :value [[:send %1$d [%2$d %2$d]]], :process 0, :end-process? %3$b}
        {:type :invoke, :f :poll, :value [[:poll]], :process 1, :poll-ms %1$d}
        {:type :ok, :f :poll, :value [[:poll {%1$d [[%2$d %2$d]]}]], :process 1, :poll-ms %1$d, \
        :error [:consumer-commit "failed"]}
        """;
    var rounds = IntStream.range(0, 50).mapToObj(i -> round.formatted(i % 3, i, i == 49));

    Verdict verdict = ofFile(rounds.collect(Collectors.joining()));

    assertThat(verdict.validity()).as("%s", verdict).isEqualTo(Validity.VALID);
  }

  @Test
  void reads_the_histories_of_maelstrom() throws IOException {
    assertThat(ofFile(MAELSTROM).validity()).isEqualTo(Validity.VALID);
    assertThat(ofFile(MAELSTROM.replace("{}", "{\"9\" [[1000 1]]}")).counts())
        .containsOnlyKeys("rewound-poll");
  }
}
