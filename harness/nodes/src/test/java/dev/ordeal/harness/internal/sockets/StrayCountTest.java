package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StrayCountTest {
  private final List<Interval> polls = new ArrayList<>();

  /**
   * Each character is a poll with one event: a use {@code u}, a lookup {@code ?}, load {@code .},
   * the final heal {@code H}, or an end of an observation {@code ()}, a partition {@code []} or a
   * kill {@code <>}.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "setup, uuu..., 0",
    "no calls, .u.u., 2",
    "an unpooled observer, ...(uu)...(uu)...H(uu), 0",
    "a pooled observer, .(u)(u)(u).H(.), 3",
    "a fallback under a link fault, .[uuu]., 3",
    "a probe of a link fault, .[?u].[??].u., 1",
    "another fault, ....<uuu>...., 0",
    "clients that look the node up, .?u?u?uu., 1",
    "extrapolation, ..(uuu)u...(u)...H(u), 2",
    "calls without pauses, .(uuuu)(uuu)H(u), 3",
    "the same with several connections each, .(uuuu)(uuu)H(uuuu), 0"
  })
  void calls_and_lookups_explain_direct_uses(String name, String events, long expected) {
    assertThat(replay(events, 1).of(DirectUse.Kind.SHORT, polls, Long.MAX_VALUE).count())
        .as(name)
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "..(uu)..(uuuuu)..(u)..H(u)",
        "..(u)..(u)..(u)..H(.)(.)",
        "..[?u?u]..<uuuuu>..",
        ".?u?u[?u]?u(u)?u?u.H(u)",
        "uuuu....(.)"
      })
  void the_own_connections_of_the_test_never_count_however_coarse_the_polls(String events) {
    for (int width = 1; width <= events.length(); width++) {
      assertThat(replay(events, width).lowerBound().count()).as("width %d", width).isZero();
    }
  }

  /** The setup and the final heal border on the load, and count as calls. */
  @ParameterizedTest
  @CsvSource({"uuuu.(uu).(uuu).[?u]H(uuu), 0", ".uuuu(u)uuuu(u)H(u), 6", ".uuuu(.)uuuu(.)H(.), 4"})
  void the_excess_of_connections_needs_no_times(String events, long expected) {
    assertThat(replay(events, events.length()).excess().count()).isEqualTo(expected);
  }

  @Test
  void a_bypass_is_counted_or_ambiguous_however_coarse_the_polls() {
    var events = ".uuuuuuuu(u)".repeat(4) + "H(u)";
    assertThat(replay(events, 3).lowerBound().recurs()).isTrue();
    for (int width = 1; width <= events.length(); width++) {
      var count = replay(events, width);
      assertThat(
              count.lowerBound().recurs() || (count.isAmbiguous(polls) && count.excess().recurs()))
          .as("width %d", width)
          .isTrue();
    }
  }

  @Test
  void a_query_for_the_leader_explains_all_its_connections() {
    var queries = new ArrayList<Interval>();
    var calls = new TestCalls(any -> false, () -> queries);
    calls.record(History.parse("p1 invoke add").get(0), 0);
    var count = new StrayCount(calls, 0);
    for (long time = 1; time < 100; time++) {
      polls.add(new Interval(time, time + 1));
    }
    for (int connection = 0; connection < 3; connection++) {
      count.add(new DirectUse("db", DirectUse.Kind.SHORT, "port 1", new Interval(50, 51)));
    }
    assertThat(count.of(DirectUse.Kind.SHORT, polls, Long.MAX_VALUE).recurs()).isTrue();
    queries.add(new Interval(49, 52));
    assertThat(count.of(DirectUse.Kind.SHORT, polls, Long.MAX_VALUE).count()).isZero();
  }

  /**
   * Replays events, of which each poll covers {@code width}. Wide polls overlap, as real ones do.
   */
  private StrayCount replay(String events, int width) {
    polls.clear();
    var calls = new TestCalls("partition"::equals);
    var count = new StrayCount(calls, 0);
    var ops =
        History.parse(
            """
            p0 invoke observe:ids
            p0 ok observe:ids
            nemesis invoke partition
            nemesis info partition
            nemesis invoke kill
            nemesis info kill
            p1 invoke add
            nemesis invoke heal {clients [] recovery-ms 1}
            """);
    long lookups = 0;
    for (int at = 0; at < events.length(); at++) {
      long start = 2L * (at - at % width);
      var time = new Interval(start - width / 2, start + 2L * width - 1);
      polls.add(time);
      if (at == events.indexOf('.')) {
        count.beginLoad();
      } else if (at == events.indexOf('H')) {
        count.endLoad();
      }
      switch (events.charAt(at)) {
        case 'u' -> count.add(new DirectUse("db", DirectUse.Kind.SHORT, "port 1", time));
        case '?' -> count.addLookups(++lookups, time);
        default -> calls.record(ops.get("()[]<>.H".indexOf(events.charAt(at))), 2L * at);
      }
    }

    return count;
  }
}
