package dev.ordeal.harness.internal.run.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checkers.internal.facts.ClientRequests;
import dev.ordeal.checkers.internal.facts.ClientRequests.Tally;
import dev.ordeal.harness.internal.supervision.RequestTimes;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the matching against simulated clients, of which it is known where they send. */
class RequestMatchingTest {
  private static final long MS = 1_000_000;
  private static final long ORIGIN = 7_000 * MS;
  private static final long END = 10_000 * MS;
  private static final int SEEDS = 30;

  private static final History TWO_WRITES =
      History.parse(
          """
          1.000s p0 invoke write
          1.000s p1 invoke write
          1.010s p0 ok write
          1.010s p1 ok write
          """);

  /** Each of three clients has a handshake and a periodic health check on the proxied link. */
  @ParameterizedTest
  @CsvSource({
    // Least and most latency, period of the health check, most time to send a request (0: bypass)
    "1, 2, 100, 0",
    "1, 300, 100, 0",
    "200, 200, 100, 0",
    "200, 200, 5, 0",
    "20, 20, 60, 0",
    "1, 2, 1, 0",
    "1, 2, 100, 1",
    "1, 300, 100, 1",
    "200, 200, 100, 1",
    "15, 20, 100, 15"
  })
  void only_operations_that_use_the_proxy_match(int least, int most, int period, int toSend) {
    boolean isUsed = toSend > 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var random = new Random(seed);
      var ops = new TreeMap<Long, String>();
      var requests = new ArrayList<Long>();
      for (int process = 0; process < 3; process++) {
        long now = random.nextLong(50 * MS);
        for (long check = now + 1; check < END; check += period * MS + random.nextLong(MS)) {
          requests.add(ORIGIN + check);
        }
        for (; now < END; now += 1 + random.nextLong(100 * MS)) {
          ops.put(now, "p" + process + " invoke write");
          if (isUsed) {
            requests.add(ORIGIN + now + random.nextLong(toSend * MS));
          }
          now += random.nextLong(least * MS, most * MS + 1);
          ops.put(now, "p" + process + " ok write");
        }
      }
      var text = new StringBuilder();
      ops.forEach(
          (time, op) -> text.append(String.format(Locale.ROOT, "%.9fs %s\n", time / 1e9, op)));
      var times = new RequestTimes(requests.stream().sorted().toList(), Long.MAX_VALUE, 0);

      ClientRequests found = RequestMatching.of(History.parse(text.toString()), ORIGIN, times);

      assertThat(found.showUse()).as("seed %d: %s", seed, found).isEqualTo(isUsed);
    }
  }

  private static List<Tally> match(long until, long error, Long... requests) {
    var sorted = Stream.of(requests).map(time -> time * MS).toList();
    var times = new RequestTimes(sorted, until * MS, error * MS);
    return RequestMatching.of(TWO_WRITES, 0, times).functions();
  }

  @Test
  void a_request_matches_only_one_operation() {
    assertThat(match(2_000, 0, 1_001L)).containsExactly(new Tally("write", 1, 0, 0, 0));
  }

  @Test
  void a_request_after_the_completion_matches_only_within_the_error_of_the_clock() {
    assertThat(match(2_000, 0, 1_012L)).containsExactly(new Tally("write", 0, 0, 0, 2));
    assertThat(match(2_000, 2, 1_012L)).containsExactly(new Tally("write", 1, 0, 0, 0));
  }

  @Test
  void operations_after_the_end_of_the_recording_are_not_counted() {
    assertThat(match(900, 0, 900L)).isEmpty();
  }
}
