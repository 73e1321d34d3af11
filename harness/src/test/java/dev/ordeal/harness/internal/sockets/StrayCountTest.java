package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrayCountTest {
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
    var calls = new TestCalls("partition"::equals);
    var count = new StrayCount(calls, 0);
    var polls = new ArrayList<Interval>();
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
            nemesis invoke heal {recovery-ms 1}
            """);
    long lookups = 0;
    for (int at = 0; at < events.length(); at++) {
      var time = new Interval(2L * at, 2L * at + 1);
      polls.add(time);
      switch (events.charAt(at)) {
        case 'u' -> count.add(new DirectUse("db", DirectUse.Kind.SHORT, "port 1", time));
        case '?' -> count.addLookups(++lookups, time);
        default -> calls.record(ops.get("()[]<>.H".indexOf(events.charAt(at))), time.start());
      }
    }

    assertThat(count.of(DirectUse.Kind.SHORT, polls, Long.MAX_VALUE).count())
        .as(name)
        .isEqualTo(expected);
  }
}
