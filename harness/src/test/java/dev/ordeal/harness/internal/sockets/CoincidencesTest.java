package dev.ordeal.harness.internal.sockets;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.cluster.Grudge.Link;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoincidencesTest {
  private static final Link LINK = new Link("app", "db");
  private static final String BOTH = ". . app+db . .";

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
    assertThat(count(polls, Set.of(), Set.of())).isEqualTo(expected);
  }

  @Test
  void a_tcp_socket_that_stays_open_does_not_count() {
    assertThat(count(BOTH, Set.of(), Set.of(key("db")))).isZero();
    assertThat(count(BOTH, Set.of(), Set.of(key("app")))).isOne();
  }

  @Test
  void the_socket_of_a_receiver_that_starts_or_is_refused_does_not_count() {
    assertThat(count(BOTH, Set.of("db"), Set.of())).isZero();
    assertThat(count(BOTH, Set.of("app"), Set.of())).isOne();
  }

  private static long key(String node) {
    return node.hashCode();
  }

  private static long count(String polls, Set<String> unsettled, Set<Long> openTcp) {
    long now = 0;
    var coincidences = new Coincidences(now, unsettled::contains);
    for (String poll : polls.split(" ", -1)) {
      now += Coincidences.MARGIN / 2;
      var opened =
          Stream.of(poll.split("\\+")).collect(toMap(node -> node, node -> Set.of(key(node))));
      coincidences.add(now, Set.of(LINK), opened, poll.equals("!"), () -> openTcp);
    }
    return coincidences.count(LINK);
  }
}
