package dev.ordeal.results.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the {@code check} command reports faults recorded by another tool's nemesis. */
class ForeignFaultsTest {
  private static final String FAULT_FREE =
      """
      {:process 0, :type :invoke, :f :write, :value 1, :time 1000000000}
      {:process 0, :type :ok, :f :write, :value 1, :time 1010000000}
      """;

  @TempDir private Path temp;

  private final StringWriter out = new StringWriter();
  private final Terminal terminal = new Terminal(out, out);

  @Test
  void a_system_that_never_responds_after_a_kill_is_inconclusive() throws IOException {
    assertThat(check(sample("killed-for-good.edn"), "register")).isEqualTo(2);
    assertThat(out.toString())
        .contains(
            "missing:     No operation succeeded after kill (2.000s, never healed), so the run")
        .contains(
            "hint:        heal the fault, and keep the clients running until an operation succeeds")
        .contains("faults:      kill: since 2.000s, never healed, not probed");
  }

  @Test
  void a_partition_is_listed_with_its_time() throws IOException {
    assertThat(check(sample("start-partition.edn"), "register")).isZero();
    assertThat(out.toString())
        .contains("faults:      start-partition: 2.000s to 5.100s, not probed")
        .doesNotContain("note:", "0 confirmed");
  }

  @Test
  void a_function_that_never_succeeded_is_noted_beside_the_verdict() throws IOException {
    assertThat(check(sample("never-ok.edn"), "cas-register")).isZero();
    assertThat(out.toString())
        .contains("note:        The function cas never succeeded (2 attempted); ")
        .contains("most frequent error (2 times): no-leader.")
        .contains("faults:      none");
  }

  @Test
  void a_stall_under_a_fault_is_valid_and_noted_in_the_first_lines() throws IOException {
    String history =
        FAULT_FREE
            + nemesis(":crash", 2)
            + read(3, ":fail", "nil")
            + nemesis(":recover", 4)
            + read(5, ":ok", "1");
    assertThat(check(history, "register")).isZero();
    assertThat(out.toString().lines().limit(4))
        .anyMatch(line -> line.contains("No operation succeeded during the crash fault (2.0"));
  }

  @ParameterizedTest
  @CsvSource({
    "kill [alpha];kill [beta];start [alpha], 2",
    "kill alpha;kill beta;start alpha, 2",
    "kill [beta];start [alpha], 2",
    "kill alpha;kill beta;start alpha;start beta, 1",
    "kill alpha;kill beta;start all, 1",
    "kill one;start [alpha], 1",
    "kill alpha;start started, 1",
    "kill n1;start n1;partition nil;kill n1;heal nil, 2",
    "kill n1;partition nil;start n1;heal nil, 1",
    "kill n1;partition nil;heal nil, 1",
    "crash n1;restart n1;start nil;stop nil;start nil, 2",
    "crash n1;restart n1;start nil;stop nil, 1",
    "crash n1;start [isolated];restart n1;stop nil;start [isolated], 2",
    "start-partition nil;stop-partition nil;stop n1;start n1;stop n1, 2",
    "start-partition nil;stop-partition nil;stop n1;start n1, 1",
    "crash n1;start nil;restart n1, 2",
    "crash n1;start nil;restart n1;stop nil, 1",
    "crash n1;restart n1;start all, 1",
    "kill n1;start n1;stop n1;start n1, 1",
    "kill n1;start n1;stop n1, 2"
  })
  void an_element_is_lost_only_if_each_fault_was_healed_where_it_struck(String faults, int code)
      throws IOException {
    var history = new StringBuilder("p0 invoke add 1\np0 ok add 1\n");
    for (String fault : faults.split(";")) {
      history.append("nemesis invoke %1$s\nnemesis info %1$s\n".formatted(fault));
    }
    history.append("p1 invoke read\np1 ok read []\n");
    Path file = Files.writeString(temp.resolve("history.txt"), history);
    assertThat(terminal.ordeal(List.of("check", file.toString(), "--checker", "set-durable")))
        .as("%s", out)
        .isEqualTo(code);
  }

  @Test
  void a_fault_is_shown_from_its_start_if_an_operation_ran_during_its_injection()
      throws IOException {
    String history =
        """
        0.6s nemesis invoke start-partition
        1.0s p0 invoke write 1
        1.1s p0 ok write 1
        2.1s nemesis info start-partition
        3.0s p1 invoke read
        3.1s p1 ok read nil
        """;
    assertThat(check(history, "register")).isEqualTo(1);
    assertThat(out.toString())
        .containsSubsequence("0.600s  nemesis invoke", "1.000s  p0", "2.100s  nemesis info");
  }

  private static String read(int second, String type, String value) {
    String op = "{:process 1, :type %s, :f :read, :value %s, :time %d0%d0000000}%n";
    return op.formatted(":invoke", "nil", second, 0) + op.formatted(type, value, second, 1);
  }

  private static String nemesis(String f, int second) {
    String op = "{:process :nemesis, :type :info, :f %s, :value nil, :time %d%d00000000}%n";
    return op.formatted(f, second, 0) + op.formatted(f, second, 1);
  }

  private static String sample(String name) throws IOException {
    try (var in = ForeignFaultsTest.class.getResourceAsStream("/foreign/" + name)) {
      return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8);
    }
  }

  private int check(String history, String model) throws IOException {
    Path file = Files.writeString(temp.resolve("history.edn"), history);
    return terminal.ordeal(List.of("check", file.toString(), "--model", model));
  }
}
