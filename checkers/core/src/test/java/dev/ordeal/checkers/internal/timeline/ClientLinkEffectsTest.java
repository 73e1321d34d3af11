package dev.ordeal.checkers.internal.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.History;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a fault on the clients' links counts only if it affected their operations. */
class ClientLinkEffectsTest {
  @Test
  void a_reset_of_idle_connections_counts() {
    var history =
        History.parse(
            """
            1s nemesis invoke reset
            1s nemesis info reset {clients {n1 [clients]}, bit true}
            2s nemesis invoke heal-reset
            2s nemesis info heal-reset
            3s nemesis invoke heal {clients [n1], recovery-ms 1000}
            3s nemesis info heal
            """);

    assertThat(FaultTimeline.of(history, Map.of("reset", "heal-reset")).faults())
        .singleElement()
        .matches(AppliedFault::isConfirmed);
  }

  /**
   * A write takes 50 ms without faults. The fault lasts from 1 s to 2 s, and its probe confirms it.
   * The clients use the nodes n1 and n2. Two writes begin at 1.1 s: the first succeeds at the given
   * time, and the second ends as given.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slow|n1 n2|latency "100 ms"|1.150|1.150 ok|false
          slow|n1 n2|latency "100 ms"|1.250|1.250 ok|true
          slow|n1 n2|latency "100 ms"|1.150|1.900 ok|false
          slow|n1|latency "100 ms"|1.150|1.250 ok|true
          slow|n1|latency "100 ms"|1.150|1.150 ok|false
          slow|n1|latency "40 ms"|1.150|1.150 ok|false
          slow|n1|latency "900 ms"|1.150|1.200 fail ! timeout|true
          slow|n1 n2|latency "200 ms", jitter "200 ms"|1.150|1.300 ok|true
          slow|n1 n2|latency "100 ms", traffic none|1.150|1.150 ok|true
          partition|n1 n2|cut blackhole|1.150|1.150 ok|false
          partition|n1 n2|cut blackhole|1.150|1.900 info ! timeout|false
          partition|n1 n2|cut blackhole|2.000|2.000 ok|true
          partition|n1|cut refuse|1.150|1.150 ok|true
          reset|n1 n2|id a|1.150|1.150 ok|false
          """)
  void the_operations_must_show_it(
      String kind, String nodes, String parameters, String first, String second, boolean counts) {
    var history =
        History.parse(
            """
            0.100s p0 invoke write
            0.150s p0 ok write
            1.000s nemesis invoke %1$s
            1.000s nemesis info %1$s {"clients->some" {%2$s [clients]}, %3$s, bit true}
            1.100s p0 invoke write
            1.100s p1 invoke write
            %4$ss p0 ok write
            %5$s
            2.000s nemesis invoke heal-%1$s
            2.000s nemesis info heal-%1$s
            3.000s nemesis invoke heal {clients [n1 n2], recovery-ms 1000}
            3.000s nemesis info heal
            """
                .formatted(
                    kind,
                    nodes.replace(" ", " [clients], "),
                    parameters,
                    first,
                    second.replaceFirst(" (\\w+)", "s p1 $1 write")));

    assertThat(FaultTimeline.of(history, Map.of(kind, "heal-" + kind)).faults())
        .extracting(AppliedFault::isConfirmed)
        .containsExactly(counts);
  }
}
