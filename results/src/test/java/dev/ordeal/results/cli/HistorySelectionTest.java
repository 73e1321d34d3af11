package dev.ordeal.results.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import dev.ordeal.results.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code ordeal history} selects by key and by time. */
class HistorySelectionTest extends StoreCommands {
  @BeforeEach
  void storeRun() {
    Samples.store(
        store(),
        "run",
        History.parse(
            """
            1.0s p0 invoke write [1 2]
            1.5s p1 invoke read [2 nil]
            2.0s p0 ok write [1 2]
            2.5s p2 invoke txn [[r 1 nil] [append 3 2]]
            3.0s p1 ok read [2 1]
            4.0s nemesis invoke kill a
            5.0s nemesis info kill a
            6.0s p3 invoke transfer from a to b amount 1
            6.1s p3 fail transfer "no"
            7.0s p4 invoke read [a b c]
            7.1s p4 ok read a 1 b 2 c 3
            8.0s p5 invoke put key c value a
            8.1s p5 ok put done
            8.2s p6 invoke get c
            8.3s p6 ok get a
            9.0s p7 invoke book seat 1
            9.1s p7 ok book true
            """));
  }

  @ParameterizedTest
  @CsvSource({
    "--key 1, 0 0 2",
    "--key 2, 1 1",
    "--key 2 --key 3, 1 2 1",
    "--key a, 3 3 4 4",
    "--key c, 4 4 5 5 6 6",
    "--key seat=1, 7 7",
    "--process nemesis, -1 -1",
    "--process p3, 3 3",
    "--process 3, 3 3",
    "--from 0 --to 1200ms, 0 0",
    "--from 3s --to 4.5s, 1 2 1 -1 -1",
    "--from 9.05s, 2 7 7",
    "--key c --from 8s --f get, 6 6"
  })
  void an_invocation_and_its_completion_are_selected_together(String options, String processes) {
    ordeal(("history run " + options).split(" "));
    assertThat(err.toString()).isEmpty();
    assertThat(History.parse(out.toString()).stream().map(op -> "" + op.process()))
        .containsExactly(processes.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "--key z, the first keys are 1",
    "--process me, such as p3 or nemesis",
    "--from 5, is not a time",
    "--from 2s --to 1s, must not be later",
    "--from 1m, after the end of the history"
  })
  void a_wrong_selection_is_explained(String options, String message) {
    assertThat(ordeal(("history run " + options).split(" "))).isEqualTo(3);
    assertThat(err.toString()).contains(message).hasLineCount(1);
  }
}
