package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Op;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrayCountTest {
  /**
   * Each character is one event: {@code (} and {@code )} of an observer, a use {@code u}, or a
   * lookup {@code ?}.
   */
  @ParameterizedTest
  @CsvSource({
    "uu(), true, 0",
    "(uuu)u(u)u, true, 2",
    "((u)u)u, true, 1",
    "(???)uu, true, 2",
    "(?)u?u?u, true, 0",
    "()?uuu, true, 2",
    "(uuuu)(u), false, 3"
  })
  void calls_and_lookups_explain_direct_uses(String events, boolean hasPauses, long expected) {
    var calls = new TestCalls();
    var count = new StrayCount(calls, 0);
    Op observation = Op.invoke("observe:ids");
    long lookups = 0;
    for (int now = 0; now < events.length(); now++) {
      var time = new Interval(now, now);
      switch (events.charAt(now)) {
        case '(' -> calls.record(observation, now);
        case ')' -> calls.record(observation.ok(), now);
        case '?' -> count.addLookups(++lookups, time);
        default -> count.add(new DirectUse("db", DirectUse.Kind.SHORT, "port 1", time));
      }
    }

    assertThat(count.of(DirectUse.Kind.SHORT, hasPauses, Long.MAX_VALUE).count())
        .isEqualTo(expected);
  }
}
