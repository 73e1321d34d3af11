package dev.ordeal.harness.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenConnectionsTest {
  private static List<SocketReport> open(int count, Interval since) {
    var address = new InetSocketAddress(8080);
    return Collections.nCopies(
        count, new SocketReport(true, false, address, address, 1, since, since));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one connection beside an observer in memory, 0, 0, 0, 1, true, true",
    "one connection beside an unpooled observer, 0, 0, 1, 1, true, true",
    "one connection beside a pooled observer, 0, 1, 1, 2, true, true",
    "a pooled observer with its own address, 0, 1, 0, 1, false, false",
    "two observers that share a client, 0, 1, 2, 2, false, false",
    "an observer of an earlier run, 1, 0, 1, 1, false, false",
    "an older pool that is trusted, 10, 0, 0, 10, true, false",
    "an older pool that is not, 10, 0, 0, 10, false, true"
  })
  void only_connections_beyond_those_of_the_test_are_a_surplus(
      String name,
      int earlier,
      int ofTest,
      int lookups,
      int underLoad,
      boolean trusts,
      boolean isSurplus) {
    var start = new Interval(0, 0);
    var before = new ArrayList<>(open(earlier, TimeWaitTable.EARLIER));
    before.addAll(open(ofTest, start));
    var connections = new OpenConnections(before, lookups);

    for (int second = 0; second < 10; second++) {
      long now = Duration.ofSeconds(second).toNanos();
      var all = new ArrayList<>(open(underLoad, start));
      all.addAll(open(3, new Interval(now, now)));
      connections.add(all, now);
    }

    assertThat(connections.surplusPort(trusts).isPresent()).as(name).isEqualTo(isSurplus);
  }
}
