package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Tests that an import drops nothing silently, and that a witness leads back to its files. */
@Tag("ci")
class ImportRulesTest {
  @TempDir private Path temp;
  private final StringWriter out = new StringWriter();

  /** Checks texts that are separated by a plus sign, with slashes between their lines. */
  private int check(String files, String options) throws IOException {
    var arguments = new ArrayList<>(List.of("check"));
    for (String text : files.split(" +\\+ ")) {
      Path file = temp.resolve("file" + arguments.size());
      arguments.add(Files.writeString(file, text.replaceAll(" +/ ", "\n")).toString());
    }
    arguments.addAll(List.of(options.split(" +")));
    return new Terminal(out, out).ordeal(arguments);
  }

  @ParameterizedTest
  @CsvFileSource(
      resources = "/files/rules.tsv",
      delimiter = '\t',
      quoteCharacter = '`',
      numLinesToSkip = 1)
  void a_history_gets_its_verdict_or_a_question(int exit, String text, String options, String files)
      throws IOException {
    assertThat(check(files, options)).as("%s", out).isEqualTo(exit);
    assertThat(out.toString().replaceAll("\\s+", " ")).contains(text);
  }

  /** Each read of all keys overlaps dozens of writes, which is too much for the search. */
  @Test
  void hard_transactions_are_decided_by_their_dependencies() throws IOException {
    var random = new Random(1);
    var state = new TreeMap<Integer, Integer>();
    var log = new StringJoiner(" / ");
    for (int i = 1; i <= 300; i++) {
      int written = random.nextInt(40);
      String steps = "[\"w\",%d,%d]".formatted(written, i);
      if (i % 10 == 0) {
        steps =
            IntStream.range(0, 40)
                .mapToObj(key -> "[\"r\",%d,%s]".formatted(key, state.get(key)))
                .collect(Collectors.joining(","));
      } else {
        state.put(written, i);
      }
      log.add(
          "{\"process\":%d,\"f\":\"txn\",\"value\":[%s],\"start\":%d,\"end\":%d}"
              .formatted(i, steps, 100 + i - random.nextInt(40), 101 + i + random.nextInt(40)));
    }

    assertThat(check(log.toString(), "--model transaction-store")).as("%s", out).isZero();
    assertThat(out.toString()).contains("dependency-graph");
  }

  @Test
  void a_run_folder_is_read_from_its_most_complete_history() throws IOException {
    var terminal = new Terminal(out, out);
    var command = List.of("check", temp.toString(), "--model", "register");
    Files.writeString(temp.resolve("history.edn"), "");
    Files.writeString(temp.resolve("history.txt"), "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t7\n");
    assertThat(terminal.ordeal(command)).isEqualTo(ExitCode.INVALID);

    Files.writeString(temp.resolve("history.edn"), "[0 :invoke :read nil] [0 :ok :read nil]");
    assertThat(terminal.ordeal(command)).isZero();
    assertThat(out.toString()).startsWith("history.edn is VALID");
  }

  @Test
  void the_clients_of_a_lock_keep_their_identity_through_many_timeouts() throws IOException {
    for (int seed = 0; seed < 4; seed++) {
      var random = new Random(seed);
      var log = new StringBuilder("client,type,op,start,end");
      int owner = -1;
      for (int i = 1; i < 300; i++) {
        int client = random.nextInt(4);
        boolean timesOut = random.nextInt(20) == 0;
        boolean applies = (owner < 0 || owner == client) && (!timesOut || random.nextBoolean());
        log.append(
            " / %d,%s,%s,%d,%d"
                .formatted(
                    client,
                    timesOut ? "info" : applies ? "ok" : "fail",
                    owner == client ? "release" : "acquire",
                    10 * i,
                    10 * i + 5));
        owner = !applies ? owner : owner == client ? -1 : client;
      }
      String options = "--model owner-aware-mutex";
      assertThat(check(log + " / ", options)).as("seed %d: %s", seed, out).isZero();
      assertThat(check(log + " / 8,ok,acquire,9000,9001 / 9,ok,acquire,9002,9003 / ", options))
          .as("seed %d: %s", seed, out)
          .isEqualTo(ExitCode.INVALID);
    }
  }
}
