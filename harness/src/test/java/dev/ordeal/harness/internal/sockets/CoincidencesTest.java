package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoincidencesTest {
  private static final Link LINK = new Link("app", "db");

  /** Each word is a poll, half a margin after the previous one. In "!", a proxy connected. */
  @ParameterizedTest
  @CsvSource({
    ". . app+db . ., 1",
    ". . app db . ., 1",
    ". . app+db . . . app+db . ., 2",
    ". . app . db . ., 0",
    ". . db . ., 0",
    ". . app+db ! . ., 0",
    ". . ! . app+db . ., 0",
    ". . ! . . app+db . . !, 1"
  })
  void new_sockets_at_both_ends_count_unless_something_else_connects(String polls, long expected) {
    long now = 0;
    var coincidences = new Coincidences(now);
    for (String poll : polls.split(" ", -1)) {
      now += Coincidences.MARGIN / 2;
      coincidences.add(now, Set.of(LINK), Set.of(poll.split("\\+")), poll.equals("!"));
    }

    assertThat(coincidences.count(LINK)).isEqualTo(expected);
  }
}
