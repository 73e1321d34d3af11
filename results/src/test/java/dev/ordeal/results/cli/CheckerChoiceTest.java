package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.history.History;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every option that selects or configures the checker is honoured or rejected. */
class CheckerChoiceTest {
  private static final String SKEW =
      """
      p0 invoke txn [[r x nil] [append y 1]]
      p1 invoke txn [[r y nil] [append x 1]]
      p0 ok txn [[r x []] [append y 1]]
      p1 ok txn [[r y []] [append x 1]]
      """;

  private static final Map<String, String> HISTORIES =
      Map.of(
          "lists",
          SKEW,
          "zeros",
          SKEW.replace("append", "w").replace("[]", "0"),
          "register",
          "p0 invoke get nil\np0 ok get 0\n",
          "offsets",
          """
          p0 invoke send [[send a 7]]
          p0 ok send [[send a [0 7]]]
          p1 invoke poll [[poll]]
          p1 ok poll [[poll {a [[0 7] [0 7]]}]]
          """,
          "bank",
          """
          p0 invoke open {a 5 b 5}
          p0 ok open nil
          p0 invoke transfer {from a to b amount 1}
          p0 ok transfer nil
          p1 invoke read nil
          p1 ok read {a 5 b 5}
          """);

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lists    | --checker list-append                            | 1 | write-skew
          lists    | --checker list-append --isolation si             | 0 | VALID
          lists    | --checker list-append --isolation serializable   | 1 | write-skew
          lists    | --checker list-append --initial []               | 1 | write-skew
          lists    | --checker list-append --initial [1]              | 3 | lists always start empty
          lists    | --isolation si --initial [1]                     | 2 | lists always start empty
          lists    | --isolation si --initial 0                       | 2 | only to registers
          lists    | --checker list-append-causal --isolation si      | 3 | --isolation
          lists    | --model transaction-store --isolation si         | 3 | --isolation
          lists    | --model transaction-store --checker list-append  | 3 | --checker
          lists    | --initial 0                                      | 3 | specify
          zeros    | --isolation si                                   | 1 | --initial
          zeros    | --isolation si --initial 0                       | 0 | VALID
          zeros    | --isolation si --initial 1                       | 1 | thin-air-read
          zeros    | --isolation serializable --initial 0             | 1 | [r x 0]
          zeros    | --checker multi-register --initial 0             | 1 | write-skew
          zeros    | --checker multi-register --isolation si --initial 0 | 0 | VALID
          zeros    | --checker multi-register-causal --initial 0      | 0 | VALID
          zeros    | --checker isolation-causal --initial 0           | 0 | VALID
          bank     | --checker bank                                   | 1 | INVALID
          bank     | --checker bank --isolation si                    | 2 | no final heal
          bank     | --checker bank --isolation read-committed        | 3 | allows lost updates
          offsets  | --checker log-durable | 2 | --checker offset-log reads
          offsets  | --checker offset-log                             | 1 | rewound-poll
          offsets  | --checker offset-log-allowing-rewound-poll       | 0 | VALID
          offsets  | --checker offset-log-allowing-gaps | 3 | must be one of lost-record
          bank     | --checker bank --initial 0                       | 3 | --initial
          register | --checker linearizable-register --initial 0 --rename get=read | 0 | VALID
          register | --model register --initial 0 --rename get=read --rename a=b | 0 | --rename a=b
          register | --model register --initial 0 --rename get=read --ignore b | 0 | --ignore b
          register | --model register --rename get=read --rename get=write | 3 | twice
          register | --model register --rename get=read --ignore get  | 3 | both
          register | --model register --rename get=                   | 3 | FROM=TO
          register | --checker rate-limit-0-in-100ms                  | 3 | at least 1
          lists    | --isolation si --within 999999999h               | 0 | VALID
          """)
  void an_option_is_honoured_or_rejected(String history, String options, int code, String text)
      throws IOException {
    Path file = Files.writeString(directory.resolve("history.txt"), HISTORIES.get(history));
    var arguments = new ArrayList<>(List.of("check", file.toString()));
    arguments.addAll(List.of(options.split(" ")));
    var out = new StringWriter();
    assertThat(new Terminal(out, out).ordeal(arguments)).as("%s", out).isEqualTo(code);
    assertThat(out.toString().replaceAll("\\s+", " ")).contains(text);
  }

  @Test
  void a_checker_that_ignores_its_deadline_is_abandoned() {
    var released = new Semaphore(0);
    Checker stuck =
        history -> {
          released.acquireUninterruptibly();
          return Verdict.valid();
        };
    try {
      Verdict verdict =
          CheckerRunner.by(
              stuck, History.parse(""), Duration.ofMillis(1), Duration.ZERO, Duration.ZERO);
      assertThat(verdict.validity()).isEqualTo(Verdict.Validity.UNKNOWN);
      assertThat(verdict.reason()).contains("1 ms", "--within");
    } finally {
      released.release();
    }
  }
}
