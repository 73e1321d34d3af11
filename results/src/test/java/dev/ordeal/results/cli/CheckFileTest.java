package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.Checker;
import dev.ordeal.checkers.Checkers;
import dev.ordeal.checkers.Verdict;
import dev.ordeal.checkers.Verdict.Validity;
import dev.ordeal.checkers.transactions.Isolation;
import dev.ordeal.checkers.transactions.IsolationCheckers;
import dev.ordeal.checkers.vocabulary.internal.ImportTraits;
import dev.ordeal.history.formats.HistoryFormat;
import dev.ordeal.history.formats.ImportOptions;
import dev.ordeal.history.formats.internal.Mapping;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a file gets the same verdict in Java as on the command line. */
class CheckFileTest {
  private static final String WRITES = "1,0,invoke,write,1 2,0,ok,write,1 3,0,invoke,write,2 ";
  private static final String TIED = WRITES + "5,0,ok,write,2 5,1,invoke,read, 6,1,ok,read,1";

  @TempDir private Path temp;

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "equal times | linearizable-register | UNKNOWN | " + TIED,
        "a stale read | linearizable-register | INVALID | "
            + WRITES
            + "4,0,ok,write,2 5,1,invoke,read, 6,1,ok,read,1",
        "a fresh read | linearizable-register | VALID | "
            + WRITES
            + "5,0,ok,write,2 5,1,invoke,read, 6,1,ok,read,2",
        "only faults | linearizable-register | UNKNOWN | 1,nemesis,info,kill, 2,nemesis,info,kill,",
        "a session outlasts a timeout | session-guarantees-register | INVALID | "
            + WRITES
            + "4,0,info,write,2 5,0,invoke,read, 6,0,ok,read,nil"
      })
  void both_give_the_same_outcome(String name, String checkerName, Validity expected, String rows)
      throws IOException {
    Path file = file(rows);
    var out = new StringWriter();
    Checker checker = Checkers.named(checkerName).orElseThrow();

    int code =
        new Terminal(out, out).ordeal(List.of("check", file.toString(), "--checker", checkerName));

    assertThat(code)
        .as("%s", out)
        .isEqualTo(List.of(Validity.VALID, Validity.INVALID, Validity.UNKNOWN).indexOf(expected));
    for (Checker one :
        List.of(
            checker,
            Checker.compose(
                "other", any -> Verdict.valid(), name, checker.renaming("get", "read")))) {
      try (var in = Files.newInputStream(file)) {
        assertThat(Checkers.checkFile(in, ImportOptions.standard(), one).validity())
            .isEqualTo(expected);
      }
    }
  }

  @Test
  void reading_alone_lists_the_assumptions() throws IOException {
    try (var in = Files.newInputStream(file(TIED))) {
      assertThat(HistoryFormat.readAny(in, ImportOptions.standard()).notes())
          .anyMatch(note -> note.startsWith("the file was read as if lines with equal times"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void the_isolation_levels_of_sessions_keep_them_in_an_import(Isolation level) {
    assertThat(
            ImportTraits.of(IsolationCheckers.appends(level).vocabulary())
                .contains(Mapping.Trait.SESSIONS))
        .isEqualTo(level.word().matches("session-.*|causal"));
  }

  private Path file(String rows) throws IOException {
    return Files.writeString(
        temp.resolve("history.csv"),
        ("time,process,type,f,value " + rows + " ").replace(' ', '\n'));
  }
}
