package dev.ordeal.history.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.history.History;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the files of a Jepsen or Maelstrom run. A message is its logger, a space and its text. */
class JepsenRunTest {
  private static final String SETTINGS =
      "jepsen.core Running test:\n"
          + "{:gen [{:type :invoke, :f :write, :value 9}\n"
          + " {:type :info,\n"
          + " :f :kill} ...]}";
  private static final String START = "jepsen.core Relative time begins now";
  private static final String END = "jepsen.core Run complete, writing";
  private static final String WRITE = "0 :invoke :write 1 / 0 :ok :write 1";
  private static final List<String> NOISE =
      List.of(
          "jepsen.generator.interpreter Process 7 crashed\n"
              + "throw+: {:type :invoke, :f :read,\n"
              + "\tat a.b(c.clj:1)",
          "maelstrom.net :send {:type \"write\", :op :write, :value 7}",
          "maelstrom.process n1 stderr: 4 :ok :read 8",
          "shelf.client op=write process=0 value=7",
          "jepsen.db Installing in /home/andr\u00e9");

  private enum Layout {
    FILE,
    CONSOLE,
    JSON;

    String of(List<String> messages) {
      var log = new StringBuilder();
      for (int at = 0; at < messages.size(); at++) {
        String[] parts = messages.get(at).split(" ", 2);
        // The clock keeps jumping back.
        String time = "2026-01-05 09:00:0" + at % 3 + ",000";
        log.append(
                switch (this) {
                  case FILE ->
                      time + "{GMT}\tINFO\t[jepsen worker 0] " + parts[0] + ": " + parts[1];
                  case CONSOLE -> "INFO [" + time + "] jepsen worker 0 - " + messages.get(at);
                  case JSON ->
                      new Gson()
                          .toJson(
                              Map.of(
                                  "@timestamp",
                                  time,
                                  "logger_name",
                                  parts[0],
                                  "message",
                                  parts[1].replace('\u00e9', 'e')));
                })
            .append('\n');
      }
      return log.toString();
    }
  }

  private static List<String> run(String ops) {
    var messages = new ArrayList<>(List.of(SETTINGS, START));
    for (String op : ops.split(" / ")) {
      messages.add("jepsen.util " + String.join("\t", op.split(" ", 4)));
    }
    messages.add(END);
    return messages;
  }

  private static InputStream bytes(String text) {
    return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
  }

  private static Imported read(String text) throws IOException {
    return HistoryFormat.readAny(bytes(text), ImportOptions.standard());
  }

  private static Verdict check(String text, String checker) throws IOException {
    return Checkers.checkFile(
        bytes(text), ImportOptions.standard(), Checkers.named(checker).orElseThrow());
  }

  @ParameterizedTest
  @EnumSource
  void other_messages_and_the_clock_do_not_change_the_ops(Layout layout) throws IOException {
    var expected = History.parse("p0 invoke write 1\np0 ok write 1\np1 invoke read\np1 ok read 2");
    var random = new Random(1);
    for (int round = 0; round < 50; round++) {
      var messages = run(WRITE + " / 1 :invoke :read nil / 1 :ok :read 2");
      NOISE.forEach(one -> messages.add(1 + random.nextInt(messages.size()), one));
      Imported imported = read(layout.of(messages));
      assertThat(imported.history().stream().map(op -> op.withTime(0)))
          .isEqualTo(expected.stream().map(op -> op.withTime(0)).toList());
      assertThat(imported.notes()).noneMatch(note -> note.contains("lacks"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void a_log_says_what_it_lacks(Layout layout) throws IOException {
    assertThatThrownBy(() -> read(layout.of(List.of(SETTINGS, "jepsen.core Test crashed!"))))
        .hasMessageContaining("the log has no ops (the test crashed in line");
    assertThat(read(layout.of(run(WRITE).subList(0, 4))).notes())
        .anyMatch(note -> note.contains("lacks the end"));
    assertThatThrownBy(() -> read(layout.of(run("0 :invoke :read nil / 0 :ok :read #{1 2 ...}"))))
        .hasMessageContaining("lacks the items");
    assertThatThrownBy(() -> read(layout.of(run(WRITE)).repeat(2)))
        .hasMessageContaining("second run");
  }

  @Test
  void only_the_value_of_a_client_must_be_readable() throws IOException {
    String ops =
        ":nemesis :info :kill #error {\n"
            + " :cause 1} / 0 :invoke :write \"[a ...]\" / 0 :fail :write nil\t[:abort caf\u00e9"
            + " 1st] / 0 :invoke :write :a / 0 :info :write :a";
    History history = read(Layout.FILE.of(run(ops))).history();
    assertThat(history.get(1).value()).isEqualTo("[a ...]");
    assertThat(history.get(2).error()).isEqualTo(List.of("abort", "caf? 1st"));
    assertThat(history.get(4).error()).isNull();
    assertThatThrownBy(() -> read(Layout.FILE.of(run("0 :invoke :write \"\u00e9\""))))
        .hasMessageContaining("not UTF-8");
  }

  @Test
  void a_part_of_a_log_never_has_the_opposite_verdict() throws IOException {
    var late =
        run(
            "0 :invoke :add 1 / 0 :ok :add 1 / 1 :invoke :read nil / 1 :ok :read [] / 1 :invoke"
                + " :read nil / 1 :ok :read [1]");
    assertThat(validity(late, "set-durable")).isEqualTo(Validity.VALID);
    assertThat(validity(late.subList(0, 6), "set-durable")).isEqualTo(Validity.UNKNOWN);
    assertThat(validity(late.subList(4, 9), "set-durable")).isEqualTo(Validity.UNKNOWN);
    String model = "linearizable-grow-only-set";
    assertThat(validity(late.subList(0, 4), model)).isEqualTo(Validity.UNKNOWN);
    assertThat(validity(late.subList(0, 6), model)).isEqualTo(Validity.INVALID);
  }

  private static Validity validity(List<String> messages, String checker) throws IOException {
    return check(Layout.FILE.of(messages), checker).validity();
  }

  @Test
  void each_read_of_a_closing_round_decides() throws IOException {
    String add = "0s p0 invoke add 1\n1s p0 ok add 1\n";
    var cases =
        Map.of(
            "2s p0 invoke read\n3s p1 invoke read\n4s p0 ok read 0\n5s p1 ok read 1",
            Validity.INVALID,
            "20s p0 invoke read\n21s p0 ok read 0\n22s p1 invoke read\n23s p1 ok read 1",
            Validity.INVALID,
            "p0 invoke read\np0 ok read 0\np1 invoke read\np1 ok read 1",
            Validity.UNKNOWN,
            "2s p0 invoke read\n3s p0 ok read 0\n20s p0 invoke read\n21s p0 fail read",
            Validity.UNKNOWN,
            "20s p0 invoke read\n21s p0 ok read 0\n22s p1 invoke read\n23s p1 fail read",
            Validity.INVALID,
            "2s p0 invoke read\n3s p0 ok read 0\n22s p1 invoke read\n23s p1 ok read 1",
            Validity.VALID);
    for (var one : cases.entrySet()) {
      assertThat(check(add + one.getKey(), "counter-durable").validity())
          .as(one.getKey())
          .isEqualTo(one.getValue());
    }
  }

  @Test
  void an_op_may_follow_its_relative_time() throws IOException {
    assertThat(read("INFO jepsen.util: [ 1200 ] 0\t:invoke\t:read\tnil\n").history()).hasSize(1);
  }

  @Test
  void an_error_is_the_same_without_its_quotes() throws IOException {
    String failed = "0\t:invoke\t:read\tnil\n0\t:fail\t:read\tnil\t";
    assertThat(read(failed + "[:unknown no such key]").history())
        .isEqualTo(read(failed + "[:unknown \"no such key\"]").history());
  }

  @Test
  void the_functions_of_the_tools_need_no_renaming() throws IOException {
    String set = "0 :invoke :broadcast 1\n0 :ok :broadcast 1\n0 :invoke :read nil\n0 :ok :read ";
    assertThat(check(set + "[1]", "set-durable").validity()).isEqualTo(Validity.VALID);
    assertThat(check(set + "[]", "set-durable").validity()).isEqualTo(Validity.INVALID);
    String txn =
        "0 :invoke :write [[:w 1 2]]\n"
            + "0 :ok :write [[:w 1 2]]\n"
            + "0 :invoke :read [[:r 1 nil]]\n"
            + "0 :ok :read ";
    String level = "isolation-strict-serializable";
    assertThat(check(txn + "[[:r 1 2]]", level).validity()).isEqualTo(Validity.VALID);
    assertThat(check(txn + "[[:r 1 nil]]", level).validity()).isEqualTo(Validity.INVALID);
  }
}
